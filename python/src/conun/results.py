"""What `map` gives."""

import asyncio
import warnings
import weakref
from collections.abc import AsyncGenerator, Callable, Generator
from decimal import Decimal
from typing import Any

from .budget import con_text, wei_of
from .command import ask, lines_of
from .errors import ConunError
from .run import Run


class Results[Result]:
    """Results, for one `for` or `async for`. The job begins with the loop; leaving that early cancels it."""

    def __init__(self, run: Run, shape: Callable[[int, Any], Result], network: list[str], seed: int | None) -> None:
        self._run, self._shape, self._network, self._seed = run, shape, network, seed

    @property
    def job(self) -> str | None:
        """The job's id, once it is posted."""
        return self._run.job

    @property
    def seed(self) -> int:
        """Pass it as `seed=` to draw the same random numbers again."""
        if self._seed is None:
            raise ConunError("Only the process that posted a job knows its seed.")
        return self._seed

    @property
    def status(self) -> str:
        """The latest line of progress. For long tasks it includes their checkpoints and the cost so far."""
        return self._run.status

    @property
    def guarantee(self) -> str | None:
        """What stands behind the results, once the job is posted: see docs/guides/verification.md."""
        return self._run.guarantee

    @property
    def evidence(self) -> str | None:
        """How much was checked, once the last result is there, such as "19 of 128 tasks recomputed locally"."""
        return self._run.evidence

    @property
    def assurance(self) -> str | None:
        """What those checks rule out, and how many drawn audits were answered."""
        return self._run.assurance

    @property
    def replaced(self) -> dict[int, Any]:
        """By the input's index, the right results that a loop lacks after `ResultReplaced`."""
        return self._run.replaced

    def indexed(self) -> Results[tuple[int, Result]]:
        """The same results, each behind the index of its input."""
        return Results(self._run, lambda index, value: (index, self._shape(index, value)), self._network, self._seed)

    def cancel(self, *, now: bool = False) -> None:
        """Ends the loop, from any thread; what nobody has begun is refunded.

        now: workers also abandon the running tasks, which are refunded too. It returns when they have.
        """
        if now and self.job:
            # Otherwise two commands would cancel the job at once.
            self._run.detach()
        self._run.stop()
        if self.job and not self._run.owns_job:
            answer = ask("cancel", self.job, "--yes", *(["--now"] if now else []), *self._network)
            if unstopped := answer.get("unstopped"):
                warnings.warn(f"Workers have not stopped {unstopped} of the tasks of job {self.job}.", stacklevel=2)

    def detach(self) -> str:
        """Leaves the job running without this process, and returns its id for `conun.attach`.

        Before a loop, it posts the job first. Within a loop, or from another thread, it ends the loop.
        """
        if not self.job and not self._run.is_started and (command := self._run.start(may_post_early=False)):
            try:
                for _ in self._run.posting(command):
                    command.wait()
                self._run.detach()
            finally:
                for _ in self._run.ending(command):
                    command.wait()
        job = self._posted()
        self._run.detach()
        return job

    def top_up(self, amount: float | Decimal) -> None:
        """Adds CON to the job's budget. Long tasks that have used it up continue from their checkpoints."""
        ask("fund", self._posted(), con_text(wei_of(amount)), "--yes", *self._network)

    def logs(self, index: int | None = None, *, follow: bool = False) -> Generator[dict[str, Any]]:
        """The standard error, time and peak memory of native tasks, as `conun job logs --output json` gives them.

        index: only the task of this input. follow: goes on until the job ends.
        """
        task = [] if index is None else [str(index)]
        return lines_of("logs", self._posted(), *task, *(["--follow"] if follow else []), *self._network)

    def _posted(self) -> str:
        if not self.job:
            raise ConunError("No job has been posted.")
        return self.job

    def __len__(self) -> int:
        return self._run.total

    def __repr__(self) -> str:
        return f"<{len(self)} results of {f'job {self.job}' if self.job else 'a job that a loop or list() begins'}>"

    def __iter__(self) -> Generator[Result]:
        if command := self._run.start():
            try:
                for result in self._run.results(command):
                    if result is None:
                        command.wait()
                    else:
                        yield self._shape(*result)
            finally:
                for _ in self._run.ending(command, leaves_disputes=True):
                    command.wait()

    def __aiter__(self) -> AsyncGenerator[Result]:
        results = self._awaited()
        # After `break` it is closed by the event loop, which may have ended by then.
        weakref.finalize(results, self._run.stop)
        return results

    async def _awaited(self) -> AsyncGenerator[Result]:
        if command := self._run.start():
            try:
                for result in self._run.results(command):
                    if result is None:
                        await asyncio.to_thread(command.wait)
                    else:
                        yield self._shape(*result)
            finally:
                for _ in self._run.ending(command, leaves_disputes=True):
                    await asyncio.to_thread(command.wait)
