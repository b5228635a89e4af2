"""A map while it runs: makes results of the command's events. It never waits, so both kinds of loop can use it."""

import base64
import dataclasses
import sys
import warnings
from collections.abc import Iterator
from typing import Any

from .arrivals import Answer, Arrivals
from .command import Command
from .display import Display
from .errors import Caller, ConunError, ResultReplaced, TaskFailed
from .parcel import TRIAL_INPUTS, Parcel
from .receiving import answer_of, error_of
from .trial import Trial
from .verdict import describe_difference, obstacle_in


@dataclasses.dataclass(frozen=True)
class Choices:
    flags: list[str]
    ordered: bool
    raises: bool
    progress: bool
    seed: int
    # 0 for no local trial.
    trial_seconds: float


class Run:
    def __init__(self, parcel: Parcel, choices: Choices, caller: Caller) -> None:
        self._parcel, self.choices, self._caller = parcel, choices, caller
        self._arrivals = Arrivals(choices.ordered)
        self._trial: Trial | None = None
        # The results of the command's own trial, until they are compared.
        self._tried: dict[int, Answer] | None = None
        # If the job is posted before that trial ends: the results that the comparison still needs.
        self._awaited: set[int] | None = None
        self._command: Command | None = None
        self._error: ConunError | None = None
        self._is_cancelled = False
        self.total = len(parcel.inputs)
        self.job: str | None = None
        self.replaced: dict[int, Any] = {}

    def start(self) -> Command | None:
        """None where there is nothing to do."""
        if self._command:
            raise ConunError("These results have been read, and another loop would pay again: keep them in a list.")
        if Trial.is_child:
            raise ConunError("A task cannot start a map of its own.")
        if self.total and not self._is_cancelled:
            seconds = self.choices.trial_seconds
            review = "--review" if self._caller.is_strict else "--post-early"
            self._command = Command(self._parcel, [*self.choices.flags, *([review] if seconds else [])])
            if seconds:
                self._trial = Trial(self._parcel, seconds, self._command.wake)
            self._display = Display(self.total, self.choices.progress)
        return self._command

    def cancel(self) -> None:
        self._is_cancelled = True
        if self._command:
            self._command.cancel()
        if self._trial:
            self._trial.stop()

    def results(self, command: Command) -> Iterator[tuple[int, Any] | None]:
        """With their indexes; None where the command has to be waited for."""
        while self._arrivals.given < self.total and not self._is_cancelled:
            is_over = command.is_over
            self._hear(command)
            if self._tried is not None and self._trial and self._trial.is_over and not self._awaited:
                self._review(self._trial, self._tried)
                self._tried = None
                if self._awaited is None:
                    command.post()
            # The warning comes before the first result, unless the command has failed.
            is_comparing = self._tried is not None and not (is_over and (self._error or self._awaited != set()))
            # `zip` never asks for more than the last one, which so waits for the last checks.
            is_held = is_comparing or (self._arrivals.given == self.total - 1 and not is_over)
            if not is_held and (taken := self._arrivals.take()):
                index, answer = taken
                value, printed = answer_of(index, *answer, self._parcel.decoder)
                self._display.make_room()
                sys.stdout.write(printed)
                if self.choices.raises and isinstance(value, TaskFailed):
                    raise value
                yield index, value
            elif is_over and not is_comparing:
                raise self._failure()
            elif is_over or not command.is_over:
                self._display.show(len(self._arrivals))
                yield None

    def ending(self, command: Command) -> Iterator[None]:
        """Cancels what still runs; the command does that also where nobody waits for it."""
        self.cancel()
        if sys.is_finalizing():
            return
        try:
            while not command.is_over:
                yield None
                self._hear(command)
            if self._error and self._error.code != "INTERRUPTED":
                self._display.note(f"warning: {self._error}")
            self._display.show(len(self._arrivals))
        finally:
            self._display.close()

    def _review(self, trial: Trial, tried: dict[int, Answer]) -> None:
        """Warns of the first difference. If the requester has made that an error, nothing is posted."""
        obstacle = None if 0 in trial.reports else trial.obstacle
        if 0 not in tried:
            obstacle = "no task ran to its end in the sandbox on this machine"
        for index in sorted(tried.keys() & trial.reports.keys()):
            result, _ = answer_of(index, *tried[index], self._parcel.decoder)
            if difference := describe_difference(trial.reports[index], result, self._parcel):
                obstacle = obstacle_in(trial.reports[index], self._parcel)
                if obstacle is None:
                    self._display.make_room()
                    self._caller.warn(difference)
                break
        if obstacle:
            self._display.note(f"the local trial could not compare results: {obstacle}")

    def _failure(self) -> ConunError:
        error, self._error = self._error, None
        job = f" `conun job cancel {self.job}` ends its job." if self.job else ""
        return error or ConunError(f"The command `conun` exited before all results arrived.{job}")

    def _hear(self, command: Command) -> None:
        for event in command.events():
            match event:
                case {"event": "result", "index": index, "outcome": outcome, "stdoutBase64": output}:
                    self._arrived(index, outcome, base64.b64decode(output))
                case {"event": "trial", "results": results}:
                    self._tried = {
                        one["index"]: (one["outcome"], base64.b64decode(one["stdoutBase64"])) for one in results
                    }
                    if "running" in event:
                        self._awaited = set(range(TRIAL_INPUTS)).intersection(event["running"])
                        command.post()
                case {"event": "posted", "jobId": job}:
                    self.job = job
                    self._display.note(f"job {job}")
                case {"event": "progress", "text": text}:
                    self._display.standing = text
                case {"note": text}:
                    self._display.note(text)
                case {"ok": False, "code": _}:
                    self._error = error_of(event)

    def _arrived(self, index: int, outcome: str, output: bytes) -> None:
        if self._tried is not None and self._awaited and index in self._awaited:
            self._awaited.remove(index)
            self._tried[index] = outcome, output
        if self._arrivals.add(index, (outcome, output)):
            self.replaced[index], _ = answer_of(index, outcome, output, self._parcel.decoder)
            words = f"The result of input {index} in job {self.job} was wrong: take `results.replaced[{index}]`."
            warnings.warn(words, ResultReplaced, stacklevel=1)
