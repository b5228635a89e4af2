"""What `map` gives."""

import asyncio
import weakref
from collections.abc import AsyncGenerator, Callable, Generator
from typing import Any, Generic, TypeVar

from .run import Run

Result = TypeVar("Result", covariant=True)


class Results(Generic[Result]):
    """Results, for one `for` or `async for`. The job begins with the loop; leaving that early cancels it."""

    def __init__(self, run: Run, shape: Callable[[int, Any], Result]) -> None:
        self._run, self._shape = run, shape

    @property
    def job(self) -> str | None:
        """The job's id, once it is posted."""
        return self._run.job

    @property
    def seed(self) -> int:
        """Pass it as `seed=` to draw the same random numbers again."""
        return self._run.choices.seed

    @property
    def replaced(self) -> dict[int, Any]:
        """By the input's index, the right result where the loop has given one that was found wrong since."""
        return self._run.replaced

    def indexed(self) -> "Results[tuple[int, Result]]":
        """The same results, each behind the index of its input."""
        return Results(self._run, lambda index, value: (index, self._shape(index, value)))

    def cancel(self) -> None:
        """Ends the loop, from any thread; what nobody has begun is refunded."""
        self._run.cancel()

    def __len__(self) -> int:
        return self._run.total

    def __repr__(self) -> str:
        return f"<{len(self)} results of {f'job {self.job}' if self.job else 'a job that a loop or list() begins'}>"

    def __iter__(self) -> Generator[Result, None, None]:
        if command := self._run.start():
            try:
                for result in self._run.results(command):
                    if result is None:
                        command.wait()
                    else:
                        yield self._shape(*result)
            finally:
                for _ in self._run.ending(command):
                    command.wait()

    def __aiter__(self) -> AsyncGenerator[Result, None]:
        results = self._awaited()
        # After `break` it is closed by the event loop, which may have ended by then.
        weakref.finalize(results, self.cancel)
        return results

    async def _awaited(self) -> AsyncGenerator[Result, None]:
        if command := self._run.start():
            try:
                for result in self._run.results(command):
                    if result is None:
                        await asyncio.to_thread(command.wait)
                    else:
                        yield self._shape(*result)
            finally:
                for _ in self._run.ending(command):
                    await asyncio.to_thread(command.wait)
