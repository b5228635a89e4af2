"""`conun.Executor`."""

import concurrent.futures
import itertools
import os
import time
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from concurrent.futures import Future
from decimal import Decimal
from typing import Any, ParamSpec, TypeVar, Unpack

from .call import Call
from .dispatcher import Dispatcher
from .errors import Caller
from .options import JobOptions, check_function
from .remote.calls import call_chunk
from .request import Request

P = ParamSpec("P")
R = TypeVar("R")


class Executor(concurrent.futures.Executor):
    """Runs calls on other people's machines. Unless `private`, the functions, their data and arguments are public.

    Calls that are submitted close together form one job. budget: the most that all jobs may cost together, in CON.
    The other options are those of `conun.map`.
    """

    def __init__(
        self,
        max_workers: None = None,
        *,
        budget: float | Decimal | None = None,
        network: str | None = None,
        files: str | os.PathLike[str] | None = None,
        progress: bool = True,
        options: Sequence[str] = (),
        seed: int | None = None,
        trial: bool | float = True,
        **request: Unpack[Request],
    ) -> None:
        if max_workers is not None:
            raise TypeError("Leave out max_workers: all free workers take part. To limit the cost, give budget=.")
        job = JobOptions.of(budget, network, files, progress, options, seed, trial, **request)
        self._dispatcher = Dispatcher(job, Caller())

    @property
    def jobs(self) -> list[str]:
        """The ids of the jobs that have been posted so far."""
        return self._dispatcher.jobs

    @property
    def replaced(self) -> dict[Future[Any], Any]:
        """The correct value of each future whose result was found wrong after it was set."""
        return self._dispatcher.replaced

    def submit(self, fn: Callable[P, R], /, *args: P.args, **kwargs: P.kwargs) -> Future[R]:
        """The future can be cancelled until it has its result. A job is cancelled when no future waits for it."""
        check_function(fn, "executor.submit(function, argument)")
        call = Call(fn, args, kwargs)
        self._dispatcher.submit([call])
        return call.future

    def map(
        self, fn: Callable[..., R], *iterables: Iterable[Any], timeout: float | None = None, chunksize: int = 1
    ) -> Iterator[R]:
        """Submits all calls at once. Each task makes `chunksize` of them, and fails as a whole."""
        check_function(fn, "executor.map(function, inputs)")
        if chunksize < 1:
            raise ValueError("chunksize must be >= 1.")
        deadline = None if timeout is None else time.monotonic() + timeout
        inputs = zip(*iterables, strict=False)
        chunks = iter(lambda: tuple(itertools.islice(inputs, chunksize)), ())
        calls = [Call(call_chunk, (fn, chunk), {}) for chunk in chunks]
        self._dispatcher.submit(calls)
        return results_of([call.future for call in reversed(calls)], deadline)

    def shutdown(self, wait: bool = True, *, cancel_futures: bool = False) -> None:
        """cancel_futures: also cancels jobs that are posted; work that has not started is refunded."""
        if cancel_futures:
            self._dispatcher.cancel()
        self._dispatcher.close()
        if wait:
            try:
                self._dispatcher.join()
            except KeyboardInterrupt:
                self._dispatcher.cancel()
                raise

    def __exit__(self, kind: type[BaseException] | None, *_: Any) -> None:
        """An exception cancels the remaining calls: they would cost money."""
        self.shutdown(cancel_futures=kind is not None)


def results_of(stack: list[Future[list[R]]], deadline: float | None) -> Generator[R, None, None]:
    """stack: the first future is last. Those that are left when the loop ends are cancelled."""
    try:
        while stack:
            values = stack[-1].result(None if deadline is None else deadline - time.monotonic())
            stack.pop()
            yield from values
    finally:
        for future in stack:
            future.cancel()
