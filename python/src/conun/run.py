"""A map while it runs: makes results of the command's events. It never waits, so both kinds of loop can use it."""

import base64
import collections
import dataclasses
import sys
import threading
import warnings
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from .arrivals import Answer, Arrivals
from .command import Command
from .decoding import Decoder
from .display import Display
from .errors import Caller, ConunError, ResultDiffers, ResultReplaced, TaskFailed
from .messages import Messenger
from .modules import module_of, own_modules
from .parcel import TRIAL_INPUTS, Parcel
from .placing import Origin
from .receiving import answer_of, as_text, error_of, is_unreturnable, log_without
from .trial import Trial
from .verdict import describe_difference, obstacle_in
from .written_files import WrittenFiles, require_no_files


@dataclasses.dataclass(frozen=True)
class Choices:
    flags: list[str]
    ordered: bool
    raises: bool
    display: Display
    # 0 for no local trial.
    trial_seconds: float = 0
    # Whether a task that fails in the sandbox on this machine is raised before the job is posted.
    stops_at: Callable[[TaskFailed], bool] | None = None
    allow_pickle: bool = False
    # Whether it is safe to fork now, for a repetition of the local trial.
    may_fork: Callable[[], bool] = lambda: True
    # The options that identify the program of a parcel, once that is written into a folder.
    key_flags: Callable[[Path], list[str]] = lambda _: []


@dataclasses.dataclass(frozen=True)
class Posted:
    """A job that another process has posted."""

    job: str
    tasks: int


@dataclasses.dataclass(frozen=True)
class Cost:
    """In wei. most: what the job may cost in the end; None if that is not known."""

    spent: int
    most: int | None

    @staticmethod
    def of(event: dict[str, Any]) -> Cost:
        return Cost(int(event["spent"]), int(event["most"]) if "most" in event else None)


class Run:
    """on_replaced: for an executor. It gets a given result's correction, and returns a warning's advice, or None."""

    def __init__(
        self,
        work: Parcel | Posted,
        choices: Choices,
        caller: Caller,
        on_replaced: Callable[[int, Any], str | None] | None = None,
        origin_of: Callable[[int], Origin | None] | None = None,
    ) -> None:
        self._work, self._choices, self._caller, self._on_replaced = work, choices, caller, on_replaced
        self._display = choices.display
        self._arrivals = Arrivals(choices.ordered)
        self._trial: Trial | None = None
        # Its repetition with another rounding, which begins only if a result differs.
        self._repetition: Trial | None = None
        # The results of the command's own trial, until they are compared.
        self._tried: dict[int, Answer] | None = None
        # If the job is posted before that trial ends: the results that the comparison still needs.
        self._awaited: set[int] | None = None
        # How many results have been compared while others were awaited.
        self._compared = 0
        self._command: Command | None = None
        self._error: ConunError | None = None
        self._is_stopped = False
        # Whether all results are checked, and the command only closes the job.
        self._is_complete = False
        # Whether it then also stays for a dispute, which a silent worker may prolong for hours.
        self._is_disputing = False
        # Whether a trusted lab's rules apply, under which no result waits for checks or for the chain.
        self._is_trusted = False
        # Whether the command takes further tasks.
        self.appends = False
        # Of such a command: its further jobs, and the tasks that get no result, until the reader takes them.
        self._later_jobs: list[str] = []
        self.unserved: collections.deque[tuple[int, ConunError]] = collections.deque()
        self.is_detached = False
        self.job: str | None = None
        if isinstance(work, Posted):
            self.job, self.total = work.job, work.tasks
            self._decoder = Decoder({"__main__", *own_modules()}, {}, {"__main__"})
        else:
            self.total, self._decoder = len(work.inputs), work.decoder
        named = set() if isinstance(work, Posted) else work.folders.texts
        self._files = WrittenFiles(named, origin_of, self._display.note)
        self._messenger = Messenger(self._decoder, caller)
        self.cost: Cost | None = None
        self.status = ""
        self.guarantee: str | None = None
        self.evidence: str | None = None
        self.assurance: str | None = None
        # The standard error of tasks that failed in a container.
        self._logs: dict[int, str] = {}
        # The pieces of large results that are still arriving.
        self._pieces: dict[int, list[bytes]] = {}
        self.replaced: dict[int, Any] = {}

    @property
    def is_started(self) -> bool:
        return self._command is not None

    @property
    def jobs(self) -> list[str]:
        return [self.job, *self._later_jobs] if self.job else []

    @property
    def owns_job(self) -> bool:
        """Whether the job ends with this run."""
        return isinstance(self._work, Parcel) and not self.is_detached

    def start(self, may_post_early: bool = True) -> Command | None:
        """None where there is nothing to do. may_post_early: False if this process will not wait for results."""
        if self.is_detached:
            raise ConunError(f'This job was detached: read its results with conun.attach("{self.job}").')
        if self._command:
            raise ConunError(
                "These results have been read, and another loop would run the tasks again: keep them in a list."
            )
        if Trial.is_child:
            raise ConunError("A task cannot start a map of its own.")
        if self.total and not self._is_stopped:
            self._files.begin(is_new_job=isinstance(self._work, Parcel))
            self._command = Command(lambda folder: self._arguments(folder, may_post_early))
            if isinstance(self._work, Parcel) and self._choices.trial_seconds:
                self._trial = Trial(self._work, self._choices.trial_seconds, self._command.wake)
            self._progress = self._display.begin(self.total)
        return self._command

    def _arguments(self, folder: Path, may_post_early: bool) -> list[str]:
        choices = self._choices
        if isinstance(self._work, Posted):
            return ["get", self._work.job, self._files.flag, *choices.flags]
        waits = choices.trial_seconds and (self._caller.is_strict or not may_post_early)
        review = "--review" if waits else "--post-early"
        is_reviewed = choices.trial_seconds or choices.stops_at
        has_comparer = any(one.partition("=")[0] == "--compare" for one in choices.flags)
        written = self._work.write(folder, choices.allow_pickle, has_sections=not has_comparer)
        key = choices.key_flags(folder)
        return ["map", *written, *key, self._files.flag, *choices.flags, *([review] if is_reviewed else [])]

    def append(self, command: Command, inputs: list[bytes]) -> None:
        """Adds tasks, whose indexes begin at the `total` so far."""
        command.send(*({"stdinBase64": base64.b64encode(stdin).decode()} for stdin in inputs))
        self.total += len(inputs)
        self._progress.total += len(inputs)
        self._display.resume(self._progress)

    def withdraw(self, command: Command, index: int) -> None:
        command.send({"cancel": index})
        self._expect_no_result(index)

    def _expect_no_result(self, index: int) -> None:
        if self._awaited:
            self._awaited.discard(index)

    def pause_display(self) -> None:
        """Until the next task is appended."""
        self._display.pause(self._progress)

    def stop(self) -> None:
        """Ends the command, which cancels a job that this run owns."""
        self._is_stopped = True
        is_recording = self._is_trusted and not self.appends and self._arrivals.given == self.total
        if self._command and not self.is_detached and not self._is_complete and not is_recording:
            self._command.cancel()
        for trial in filter(None, (self._trial, self._repetition)):
            trial.stop()

    def detach(self) -> None:
        """Ends the command and leaves its job running. The job must be posted."""
        if not self.is_detached:
            self.is_detached = True
            if self._tried is not None and not self._is_stopped:
                self._display.note("the comparison run could not compare results: the job was detached first")
            if self._command:
                self._command.interrupt()
        self.stop()

    def posting(self, command: Command) -> Iterator[None]:
        """Ends when the job is posted. Yields where the command has to be waited for."""
        while True:
            is_over = command.is_over
            self._advance(command)
            if self.job:
                return
            if is_over or self._is_stopped:
                raise self.failure()
            yield None

    def results(self, command: Command) -> Iterator[tuple[int, Any] | None]:
        """With their indexes; None where the command has to be waited for. Ends after the last checks."""
        is_checked = False
        while (self._arrivals.given < self.total or not is_checked) and not self._is_stopped:
            is_over = command.is_over
            self._advance(command)
            is_checked = is_over or self._is_complete
            # Results that have arrived may descend from the forged segment, or be the disputed ones.
            if self._error and self._error.code in ("SEGMENT_FORGED", "RESULTS_UNVERIFIED"):
                raise self.failure()
            # The comparison ends before the first result, also if the command has failed after some.
            is_comparing = self._tried is not None and not (is_over and len(self._arrivals) == 0)
            # `zip` never asks for more than the last one, which so waits for the last checks.
            is_last = self._arrivals.given == self.total - 1
            is_held = is_comparing or (is_last and not is_checked and not self._is_trusted)
            if not is_held and (taken := self._arrivals.take()):
                index, answer = taken
                value, messages = answer_of(index, *answer, self._decoder)
                self._display.make_room()
                value = self._files.place(index, value, messages)
                try:
                    self._messenger.show(messages)
                except Warning as warning:
                    value = TaskFailed(index, f"{type(warning).__name__}: {warning}")
                    value.original = warning
                log = self._logs.pop(index, "")
                if isinstance(value, TaskFailed) and (rest := log_without(log, value)):
                    value.add_note(f"Its standard error:\n{rest}")
                if isinstance(value, TaskFailed):
                    self._display.count_failure()
                    if self._choices.raises:
                        raise value
                if is_last and self.replaced and not self._on_replaced:
                    self.replaced[index] = value
                    raise self._replacement()
                yield index, value
            elif is_checked and not is_comparing and (self.appends or self._arrivals.given == self.total):
                if self.replaced and not self._on_replaced:
                    raise self._replacement()
                return
            elif is_over and not is_comparing:
                raise self.failure()
            elif is_over or not command.is_over:
                self._display.show(self._progress, len(self._arrivals))
                yield None

    def _replacement(self) -> ResultReplaced:
        """A list cannot take a value back, so a map that has given a wrong one must not end as a success."""
        remedy = f'`results.replaced` has the right values by index, and conun.attach("{self.job}") gives all of them'
        return ResultReplaced(f"The loop has given results that a later check found wrong: {remedy}.")

    def ending(self, command: Command, leaves_disputes: bool = False) -> Iterator[None]:
        """Cancels what still runs; the command does that also where nobody waits for it.

        leaves_disputes: to a thread, for which the interpreter waits at its exit.
        """
        self.stop()
        if sys.is_finalizing():
            return
        try:
            self._display.resume(self._progress)
            if leaves_disputes and self._is_disputing:
                threading.Thread(target=self._await_disputes, args=[command], daemon=False).start()
            else:
                yield from self._until_exit(command)
            self._display.show(self._progress, len(self._arrivals))
        finally:
            self._display.end(self._progress)

    def _until_exit(self, command: Command) -> Iterator[None]:
        while not command.is_over:
            yield None
            self._hear(command)
        if self._error and self._error.code not in ("INTERRUPTED", "DETACHED"):
            self._display.note(f"warning: {self._error}")

    def _await_disputes(self, command: Command) -> None:
        known = dict(self.replaced)
        for _ in self._until_exit(command):
            command.wait()
        if self.replaced.keys() - known.keys():
            raise self._replacement()

    def _advance(self, command: Command) -> None:
        """Takes the command's events, and compares the two trials as soon as that is possible."""
        self._hear(command)
        trial, tried = self._trial, self._tried
        if tried is None or trial is None or not trial.is_over:
            return
        if self._awaited:
            # A task may take hours, and there is nothing to compare it with if the local call did not end.
            self._awaited &= set() if command.is_over else trial.reports.keys()
        is_repeating = self._repetition and not self._repetition.is_over
        if (self._awaited and self._compared == len(tried)) or is_repeating or self._is_stopped:
            return
        try:
            self._review(trial, tried)
        except ResultDiffers:
            if self._repetition or not self._choices.may_fork():
                raise
            assert isinstance(self._work, Parcel)
            self._repetition = Trial(self._work, self._choices.trial_seconds, command.wake, rounds_up=True)
            return
        self._compared = len(tried)
        if self._awaited:
            return
        self._tried = None
        if self._awaited is None:
            command.post()

    def _review(self, trial: Trial, tried: dict[int, Answer]) -> None:
        """Raises a certain difference, which keeps the job from being posted, or cancels it.

        Warns of any other, once no result is awaited.
        """
        assert isinstance(self._work, Parcel)
        obstacle = None if 0 in trial.reports else trial.obstacle
        if 0 not in tried and not obstacle:
            obstacle = "no task ran to its end in the sandbox on this machine"
        differences = []
        for index in sorted(tried.keys() & trial.reports.keys()):
            result, _ = answer_of(index, *tried[index], self._trial_decoder)
            repeated = self._repetition.reports.get(index) if self._repetition else None
            if difference := describe_difference(trial.reports[index], result, self._work, repeated):
                if obstacle := obstacle_in(trial.reports[index], self._work):
                    break
                if difference.is_certain:
                    raise ResultDiffers(difference.text)
                differences.append(difference.text)
        if self._awaited:
            return
        if differences:
            self._display.make_room()
            self._caller.warn(differences[0])
        if obstacle:
            self._display.note(f"the comparison run could not compare results: {obstacle}")

    @property
    def _trial_decoder(self) -> Decoder:
        """Until the job is posted, results come from this machine or from the pool that the caller has named."""
        if self.job:
            return self._decoder
        return dataclasses.replace(self._decoder, allow_pickle=self._choices.allow_pickle)

    def _trust(self, is_own_pool_job: bool) -> None:
        """Goes by the job on the chain, whatever options were given."""
        if self._choices.allow_pickle:
            if not is_own_pool_job:
                raise ConunError(f"allow_pickle=True is only for your own jobs in a pool, and {self.job} is none.")
            self._decoder = dataclasses.replace(self._decoder, allow_pickle=True)

    def failure(self) -> ConunError:
        error, self._error = self._error, None
        job = f" `conun job cancel {self.job}` ends its job." if self.job else ""
        return error or ConunError(f"The command `conun` exited before all results arrived.{job}")

    def _hear(self, command: Command) -> None:
        for event in command.events():
            self.guarantee = event.get("guarantee", self.guarantee)
            self.evidence = event.get("evidence", self.evidence)
            self.assurance = event.get("assuranceText", self.assurance)
            match event:
                case {"event": "result", "index": index, "outcome": outcome, "stdoutBase64": output}:
                    if "log" in event:
                        self._logs[index] = as_text(event["log"])
                    pieces = self._pieces.pop(index, [])
                    printed = b"".join(pieces) if "pieces" in event else base64.b64decode(output)
                    self._arrived(index, outcome, printed, self._files.add(index, event.get("files")))
                case {"event": "piece", "index": index, "number": number, "stdoutBase64": piece}:
                    self._pieces.setdefault(index, [])[number:] = [base64.b64decode(piece)]
                case {"event": "trial", "results": results}:
                    if self._choices.raises:
                        require_no_files(event)
                    self._tried_here(command, results, event.get("running"))
                case {"event": "attached", "imports": paths}:
                    self._decoder.importable.update(module_of(Path(path)) for path in paths)
                    self._trust(bool(event.get("pool") and event.get("ours")))
                case {"event": "sent", "files": files}:
                    self._files.sent = files
                case {"event": "cost"}:
                    self.cost = Cost.of(event)
                case {"event": "posted", "jobId": job}:
                    self.job = job
                    self.appends = bool(event.get("appends"))
                    self._is_trusted = self.appends or bool(event.get("trusted"))
                    if isinstance(self._work, Parcel) and not self._is_stopped:
                        self._work.require_same_files()
                    self._trust(bool(event.get("pool")))
                    self._display.posted(self._progress, job)
                case {"event": "appended", "jobId": job}:
                    self._later_jobs.append(job)
                case {"event": "failed", "index": index, "error": error}:
                    self.unserved.append((index, error_of(error)))
                    self._expect_no_result(index)
                case {"event": "progress", "text": text}:
                    self._is_complete |= event.get("complete", False)
                    self._is_disputing |= event.get("disputing", False)
                    self.status = as_text(text)
                    self._display.progress(self._progress, self.status)
                case {"event": "done", "evidence": _} if self.cost:
                    self._display.completed(self._progress, self.jobs, len(self._arrivals), self.cost.spent, event)
                case {"note": text}:
                    self._display.command_note(self._progress, text, event.get("kind"))
                case {"ok": False, "code": _}:
                    self._error = error_of(event)
                    # The job may have been posted although the command failed before it could say so.
                    self.job = self.job or event.get("details", {}).get("jobId")

    def _tried_here(self, command: Command, results: list[dict[str, Any]], running: list[int] | None) -> None:
        tried = {one["index"]: (one["outcome"], base64.b64decode(one["stdoutBase64"])) for one in results}
        self._check_before_posting(tried)
        if self._trial:
            self._tried = tried
        # Without a result to compare, posting does not wait for the local trial.
        missing = set(range(min(self.total, TRIAL_INPUTS))) - tried.keys()
        if missing.intersection(running or ()) or not tried or not self._trial:
            self._awaited = missing
            command.post()

    def _check_before_posting(self, tried: dict[int, Answer]) -> None:
        """Raises the failure that keeps the job from being posted."""
        failures = []
        for index, answer in sorted(tried.items()):
            result, messages = answer_of(index, *answer, self._trial_decoder)
            self._messenger.warn_of_losses(messages)
            if isinstance(result, TaskFailed):
                failures.append(result)
        stops_at = self._choices.stops_at
        # The other calls of an executor may be of other functions, and must not fail with these.
        enough = min(2, self.total) if self._choices.raises else self.total
        is_futile = sum(map(is_unreturnable, failures)) == len(tried) >= enough
        for failure in failures if stops_at or self._choices.raises else ():
            if is_futile or (stops_at and stops_at(failure)):
                failure.add_note("It failed in the sandbox on this machine; no budget was used.")
                raise failure

    def _arrived(self, index: int, outcome: str, output: bytes, has_other_files: bool) -> None:
        if self._tried is not None and self._awaited and index in self._awaited:
            self._awaited.remove(index)
            self._tried[index] = outcome, output
        if self._arrivals.add(index, (outcome, output)) or has_other_files:
            self.replaced[index] = self._files.place(index, *answer_of(index, outcome, output, self._decoder))
            if self._on_replaced and (advice := self._on_replaced(index, self.replaced[index])):
                words = f"The result of input {index} in job {self.job} was wrong: {advice}."
                warnings.warn(words, ResultReplaced, stacklevel=1)
