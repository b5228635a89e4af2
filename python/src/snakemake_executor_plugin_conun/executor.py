"""Runs each job or group of Snakemake as a CONUN job of one task."""

import functools
import random
import shutil
import tempfile
from collections.abc import AsyncIterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from snakemake_interface_common.exceptions import WorkflowError
from snakemake_interface_executor_plugins.executors.base import SubmittedJobInfo
from snakemake_interface_executor_plugins.executors.remote import RemoteExecutor

from conun.errors import ConunError

from .commands import RESULT, Commands
from .pickling import pickled_call
from .refusals import require_runnable, require_usable_settings
from .resources import with_resource_names
from .results import Declared, declared_by, members_of, take_logs, take_outputs
from .settings import ExecutorSettings
from .task import write_task


class Executor(RemoteExecutor):  # type: ignore[misc]
    def __post_init__(self) -> None:
        self._settings: ExecutorSettings = self.executor_settings or ExecutorSettings()
        require_usable_settings(self.workflow, self._settings)
        jobs = [job for job in self.dag.needrun_jobs() if not job.is_local]
        for job in jobs:
            require_runnable(job)
        for rule in {job.rule for job in jobs if job.is_run}:
            pickled_call(rule, {})
        try:
            # Jobs of one rule get the same warnings.
            self._commands = Commands(warn=functools.cache(self.logger.warning))
        except ConunError as error:
            raise WorkflowError(str(error)) from error
        self._threads = ThreadPoolExecutor(self.workflow.resource_settings.nodes)
        # A status check only looks at this process's threads.
        self.next_seconds_between_status_checks = 0.2

    def run_job(self, job: Any) -> None:
        info = SubmittedJobInfo(job)
        folder = Path(tempfile.mkdtemp(dir=self.tmpdir))
        declared = declared_by(job)
        for member in members_of(job):
            # A checkpoint can add jobs.
            require_runnable(member)
            self.workflow.async_run(member.check_protected_output())
        try:
            self.workflow.async_run(job.remove_existing_output())
            arguments = write_task(job, declared, self._settings, folder)
        except Exception as error:
            self.report_job_error(info, msg=f"{error}\n")
            return
        info.aux = {"declared": declared, "run": self._threads.submit(self._run, info, arguments, declared, folder)}
        self.report_job_submission(info)

    def _run(self, info: Any, arguments: list[str], declared: Declared, folder: Path) -> None:
        result = folder / "results" / RESULT
        is_checked = random.SystemRandom().random() < self._settings.check
        try:
            info.external_jobid = self._commands.post(arguments)
            self.logger.info(f"Job {info.job.jobid} ({info.job.name}) is CONUN job {info.external_jobid}.")
            self._commands.fetch(info.external_jobid, result.parent, is_checked)
            take_outputs(result, declared)
        finally:
            take_logs(result, declared)
            shutil.rmtree(folder, ignore_errors=True)

    async def check_active_jobs(self, active_jobs: list[Any]) -> AsyncIterator[Any]:
        for info in active_jobs:
            if not info.aux["run"].done() or self._commands.stopping.is_set():
                yield info
                continue
            try:
                info.aux["run"].result()
                await self._finish(info.job, info.aux["declared"])
            except Exception as error:
                # Snakemake drops the message of a group's error.
                self.logger.error(f"Job {info.job.jobid} ({info.job.name}) failed: {with_resource_names(str(error))}")
                self.report_job_error(info)
            else:
                self.report_job_success(info)

    async def _finish(self, job: Any, declared: Declared) -> None:
        """Without a shared file system, Snakemake leaves ensure(), protected() and time stamps to the executor."""
        for member in members_of(job):
            internal = [path for path in member.output if path not in declared.outputs.values()]
            await self.dag.handle_log(member)
            await self.dag.check_and_touch_output(member, ignore_missing_output=internal, check_output_mtime=False)
            self.dag.handle_protected(member)

    def cancel_jobs(self, active_jobs: list[Any]) -> None:
        """Each thread cancels its own job. The list lacks the jobs whose status is being checked."""
        self._commands.stopping.set()
        self._threads.shutdown()

    def shutdown(self) -> None:
        self.cancel_jobs([])
        super().shutdown()
