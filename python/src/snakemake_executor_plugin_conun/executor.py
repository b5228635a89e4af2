"""Runs each job or group of Snakemake as a CONUN task. A group may need several in turn."""

import functools
import random
import shutil
import tempfile
import threading
from collections.abc import AsyncIterator, Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from snakemake_interface_common.exceptions import WorkflowError
from snakemake_interface_executor_plugins.executors.base import SubmittedJobInfo
from snakemake_interface_executor_plugins.executors.remote import RemoteExecutor

from conun.errors import ConunError
from conun.placing import Placer

from .evaluation import evaluate_next_task
from .group_ids import plan_as_local_run, rules_with_group_id
from .links import restore_links
from .machines import Machine, limit_threads
from .optional_files import unsent_candidates
from .pickling import pickled_call
from .refusals import require_runnable, require_usable_settings
from .resources import with_resource_names
from .results import (
    RESULT,
    declared_by,
    internal_files,
    members_of,
    remove_files,
    take_incomplete,
    take_logs,
    take_outputs,
)
from .sent_files import describe_unsent, listed
from .session import Request, RequestFailed, Session, SessionEnded
from .settings import ExecutorSettings
from .stopped import sort_stopped
from .task import Task, write_task
from .undeclared import FOLDER, RECEIVED, take_undeclared
from .variables import withheld_variables


class Executor(RemoteExecutor):  # type: ignore[misc]
    def __init__(self, workflow: Any, logger: Any) -> None:
        """Refusals come first: the base class starts a thread, which nothing would end after an error."""
        self._settings: ExecutorSettings = workflow.executor_settings or ExecutorSettings()
        require_usable_settings(workflow, self._settings)
        if rules := rules_with_group_id(workflow):
            logger.warning(f"Rule {rules[0].name} uses `groupid`, so `group:` has no effect, as in a local run.")
            workflow.async_run(plan_as_local_run(workflow, rules))
        jobs = [job for job in workflow.dag.needrun_jobs() if not job.is_local]
        for job in jobs:
            require_runnable(job)
        for rule in {job.rule for job in jobs if job.is_run}:
            pickled_call(rule, {})
        if jobs and (names := withheld_variables(workflow, self._settings.private)):
            advice = "Set a search path with `shell.prefix`, and send a secret with --conun-private."
            logger.warning(f"Jobs do not get the Snakefile's value of {', '.join(names)}. {advice}")
        # Jobs of one rule get the same warnings.
        self._warn = functools.cache(logger.warning)
        self._placer = Placer(logger.info)
        try:
            self._session = Session(warn=self._warn, on_failure=self._end_run)
        except ConunError as error:
            raise WorkflowError(str(error)) from error
        self._needs_check = threading.Event()
        super().__init__(workflow, logger)

    def __post_init__(self) -> None:
        self._threads = ThreadPoolExecutor(self.workflow.resource_settings.nodes)
        self._is_cancelled = False
        self._machines: list[Machine] = []
        # The flags of pinned lists that could not be installed.
        self._failed_images: set[str] = set()
        # Rules, each with the subjects that it has been warned of.
        self._warned: set[tuple[str, str]] = set()
        # The rules whose optional files have been looked for.
        self._searched: set[Any] = set()
        # The Snakefile's functions need not be thread-safe.
        self._evaluating = threading.Lock()

    def _wait_thread(self) -> None:
        """A run without jobs is never shut down, and a status check would fail while Python exits."""
        self._needs_check.wait()
        super()._wait_thread()

    async def sleep(self) -> None:
        """The next status check comes when a job has ended, or at the shutdown. This thread has no other work."""
        self._needs_check.wait()
        self._needs_check.clear()

    def _end_run(self, reason: str) -> None:
        # A scheduler that is already shutting down would not show the reason.
        self.logger.error(reason)
        self.workflow.scheduler.executor_error_callback(WorkflowError("CONUN runs no further jobs of this workflow."))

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
            task, later = self._next_task(job, members_of(job), internal)
            self.printjob(job)
        except Exception as error:
            self.logger.error(f"Job {job.jobid} ({job.name}) failed: {error}")
            self.report_job_error(info)
            return
        info.aux = {"internal": internal, "run": self._threads.submit(self._run, info, task, later, internal)}
        self.report_job_submission(info)
        info.aux["run"].add_done_callback(lambda _: self._needs_check.set())

    def _next_task(self, job: Any, pending: list[Any], internal: set[Any]) -> tuple[Task, list[Any]]:
        """With the group's jobs that are left for later tasks."""
        folder = Path(tempfile.mkdtemp(dir=self.tmpdir))
        with self._evaluating:
            jobs = evaluate_next_task(pending)
            if not self._machines and any(one.threads > 1 for one in jobs):
                self._machines = self._session.machines(self._settings.pool)
                limit_threads(self.workflow, self._machines)
                jobs = evaluate_next_task(pending)
            later = [one for one in pending if one not in jobs]
            declared = declared_by(jobs, internal - {path for one in later for path in one.input})
            task = write_task(job, jobs, declared, self._settings, self._machines, folder)
        if task.sent.named:
            self._warn_once(job, "named", f"also gets {listed(task.sent.named)}, which its rule names.")
        if task.sent.too_large:
            advice = "If it reads more of that than its inputs, add it to the rule's `input:`."
            self._warn_once(job, "large", f"names {listed(task.sent.too_large)}, which has too much to send. {advice}")
        self._warn_of_optional_files(job, task)
        return task, later

    def _warn_of_optional_files(self, job: Any, task: Task) -> None:
        """The search is slow, so only a rule's first job gets it."""
        rules = {one.rule for one in task.jobs}
        if rules <= self._searched:
            return
        self._searched |= rules
        if files := unsent_candidates(task.jobs, task.steps, task.sent.paths):
            advice = "If it looks for one of them, add that to the rule's `input:` or to --conun-files."
            self._warn_once(job, "optional", f"computes file names, and does not get {listed(files)}. {advice}")

    def _warn_once(self, job: Any, subject: str, text: str) -> None:
        """For each rule, although the files in the text differ between its jobs."""
        if (job.name, subject) not in self._warned:
            self._warned.add((job.name, subject))
            self.logger.warning(f"Job {job.jobid} ({job.name}) {text}")

    def _run(self, info: Any, task: Task, later: list[Any], internal: set[Any]) -> None:
        share = self._settings.check
        checks = [] if share is None else [f"--check={int(random.SystemRandom().random() < share)}"]
        try:
            self._run_task(info, task, checks)
            while later:
                task, later = self._next_task(info.job, later, internal)
                self._run_task(info, task, checks)
        finally:
            remove_files(internal)

    def _run_task(self, info: Any, task: Task, checks: list[str]) -> None:
        result = task.folder / "results" / RESULT
        ignored = f"logs/*,{FOLDER}/*,{RECEIVED}"
        receiving = [f"--out={result.parent}", *checks, f"--compare-ignore={ignored}"]

        def on_posted(job_id: str, number: int | None) -> None:
            info.external_jobid = job_id
            part = "" if number is None else f"task {number} of "
            self.logger.info(f"Job {info.job.jobid} ({info.job.name}) is {part}CONUN job {job_id}.")

        try:
            self._run_in_first_image(info.job, task, receiving, on_posted)
            take_outputs(result, task.declared, self._placer)
            restore_links(result, task.declared, task.lasting)
            if problem := take_undeclared(result, task.expected, self._placer):
                raise WorkflowError(problem)
        except RequestFailed as error:
            if error.code != "TASKS_FAILED":
                raise
            sort_stopped(result, task)
            if self.workflow.execution_settings.keep_incomplete:
                take_incomplete(result, task.declared, self._placer)
            problem = take_undeclared(result, task.expected, self._placer)
            message = f"{error}{describe_unsent(task.jobs, task.sent.paths)}"
            raise WorkflowError(f"{message}\n{problem}" if problem else message) from error
        finally:
            take_logs(result, task.declared, self._placer)
            shutil.rmtree(task.folder, ignore_errors=True)

    def _run_in_first_image(
        self, job: Any, task: Task, receiving: list[str], on_posted: Callable[[str, int | None], None]
    ) -> None:
        """Like Snakemake, it falls back from a pinned list to the environment file."""
        *pinned, last = task.images
        for image in set(pinned) - self._failed_images:
            try:
                return self._session.run([image, *receiving, *task.arguments], Request(job, on_posted))
            except RequestFailed as error:
                if error.code != "IMAGE_BUILD_FAILED":
                    raise
                self._failed_images.add(image)
                self._warn(f"Rule {job.name} gets other versions than its pin file lists. {error}")
        return self._session.run([last, *receiving, *task.arguments], Request(job, on_posted))

    async def check_active_jobs(self, active_jobs: list[Any]) -> AsyncIterator[Any]:
        for info in active_jobs:
            run = info.aux["run"]
            if not run.done() or self._is_cancelled or isinstance(run.exception(), SessionEnded):
                yield info
                continue
            try:
                run.result()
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
        """The session cancels all jobs. The list lacks those whose status is being checked."""
        self._is_cancelled = True
        self._session.close()
        self._threads.shutdown()

    def shutdown(self) -> None:
        self.cancel_jobs([])
        # The checks end when they see this, so it must be set before they wake.
        self.wait = False
        self._needs_check.set()
        super().shutdown()
