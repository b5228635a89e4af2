"""Runs each job or group of Snakemake as a CONUN job of one task. A group may need several in turn."""

import functools
import random
import shutil
import tempfile
import threading
from collections.abc import AsyncIterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple

from snakemake_interface_common.exceptions import WorkflowError
from snakemake_interface_executor_plugins.executors.base import SubmittedJobInfo
from snakemake_interface_executor_plugins.executors.remote import RemoteExecutor

from conun.errors import ConunError

from .commands import RESULT, Commands
from .evaluation import evaluate_next_task
from .pickling import pickled_call
from .refusals import require_runnable, require_usable_settings
from .resources import with_resource_names
from .results import Declared, declared_by, internal_files, members_of, remove_files, take_logs, take_outputs
from .settings import ExecutorSettings
from .task import write_task


class Task(NamedTuple):
    # Of `conun job map`.
    arguments: list[str]
    declared: Declared
    folder: Path
    # The group's jobs that are left for later tasks.
    later: list[Any]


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
        # The Snakefile's functions need not be thread-safe.
        self._evaluating = threading.Lock()
        # A status check only looks at this process's threads.
        self.next_seconds_between_status_checks = 0.2

    def run_job_pre(self, job: Any) -> None:
        """`run_job` prints the job, once its values are up to date."""

    def run_job(self, job: Any) -> None:
        info = SubmittedJobInfo(job)
        internal = internal_files(job)
        for member in members_of(job):
            # A checkpoint can add jobs.
            require_runnable(member)
            self.workflow.async_run(member.check_protected_output())
        try:
            self.workflow.async_run(job.remove_existing_output())
            task = self._next_task(job, members_of(job), internal)
            self.printjob(job)
        except Exception as error:
            self.logger.error(f"Job {job.jobid} ({job.name}) failed: {error}")
            self.report_job_error(info)
            return
        info.aux = {"internal": internal, "run": self._threads.submit(self._run, info, task, internal)}
        self.report_job_submission(info)

    def _next_task(self, job: Any, pending: list[Any], internal: set[Any]) -> Task:
        folder = Path(tempfile.mkdtemp(dir=self.tmpdir))
        with self._evaluating:
            jobs = evaluate_next_task(pending)
            later = [one for one in pending if one not in jobs]
            declared = declared_by(jobs, internal - {path for one in later for path in one.input})
            return Task(write_task(job, jobs, declared, self._settings, folder), declared, folder, later)

    def _run(self, info: Any, task: Task, internal: set[Any]) -> None:
        is_checked = random.SystemRandom().random() < self._settings.check
        try:
            self._run_task(info, task, is_checked)
            while task.later:
                task = self._next_task(info.job, task.later, internal)
                self._run_task(info, task, is_checked)
        finally:
            remove_files(internal)

    def _run_task(self, info: Any, task: Task, is_checked: bool) -> None:
        result = task.folder / "results" / RESULT
        try:
            info.external_jobid = self._commands.post(task.arguments)
            self.logger.info(f"Job {info.job.jobid} ({info.job.name}) is CONUN job {info.external_jobid}.")
            self._commands.fetch(info.external_jobid, result.parent, is_checked)
            take_outputs(result, task.declared)
        finally:
            take_logs(result, task.declared)
            shutil.rmtree(task.folder, ignore_errors=True)

    async def check_active_jobs(self, active_jobs: list[Any]) -> AsyncIterator[Any]:
        for info in active_jobs:
            if not info.aux["run"].done() or self._commands.stopping.is_set():
                yield info
                continue
            try:
                info.aux["run"].result()
                await self._finish(info.job, info.aux["internal"])
            except Exception as error:
                # Snakemake drops the message of a group's error.
                self.logger.error(f"Job {info.job.jobid} ({info.job.name}) failed: {with_resource_names(str(error))}")
                self.report_job_error(info)
            else:
                self.report_job_success(info)

    async def _finish(self, job: Any, internal: set[Any]) -> None:
        """Without a shared file system, Snakemake leaves ensure(), protected() and time stamps to the executor."""
        for member in members_of(job):
            absent = [path for path in member.output if path in internal]
            await self.dag.handle_log(member)
            await self.dag.check_and_touch_output(member, ignore_missing_output=absent, check_output_mtime=False)
            self.dag.handle_protected(member)

    def cancel_jobs(self, active_jobs: list[Any]) -> None:
        """Each thread cancels its own job. The list lacks the jobs whose status is being checked."""
        self._commands.stopping.set()
        self._threads.shutdown()

    def shutdown(self) -> None:
        self.cancel_jobs([])
        super().shutdown()
