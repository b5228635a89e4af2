"""`conun.Executor`."""

import concurrent.futures
import itertools
import operator
import os
import time
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from concurrent.futures import Future
from decimal import Decimal
from typing import Any, ParamSpec, TypeVar, Unpack

from .dispatcher import Dispatcher
from .errors import Caller
from .initializer import Initializer
from .iterables import is_passive
from .options import JobOptions, check_function
from .remote.calls import call_chunk
from .request import Request

P = ParamSpec("P")
R = TypeVar("R")


class Executor(concurrent.futures.Executor):
    """Runs calls on other people's machines. Unless `private`, the functions, their data and arguments are public.

    Calls that are submitted close together form one job. budget: the most that all jobs may cost together, in CON.
    max_workers, mp_context: accepted as by `ProcessPoolExecutor`, without effect: all free workers take part.
    initializer: called with `initargs` once in each process of a native job, and else before each task.
    max_tasks_per_child: with any number, each task has a new process.
    The other options are those of `conun.map`.
    """

    def __init__(
        self,
        max_workers: int | None = None,
        mp_context: object = None,
        initializer: Callable[..., object] | None = None,
        initargs: Iterable[Any] = (),
        *,
        max_tasks_per_child: int | None = None,
        budget: float | Decimal | None = None,
        network: str | None = None,
        files: str | os.PathLike[str] | None = None,
        progress: bool = True,
        options: Sequence[str] = (),
        seed: int | None = None,
        trial: bool | float = True,
        allow_pickle: bool = False,
        **request: Unpack[Request],
    ) -> None:
        if max_workers is not None and max_workers <= 0:
            raise ValueError("max_workers must be greater than 0")
        if max_tasks_per_child is not None and operator.index(max_tasks_per_child) <= 0:
            raise ValueError("max_tasks_per_child must be >= 1")
        if mp_context is not None and not hasattr(mp_context, "Process") and not isinstance(mp_context, str):
            raise TypeError("The second argument is mp_context, as for ProcessPoolExecutor: give others by name.")
        job = JobOptions.of(budget, network, files, progress, options, seed, trial, allow_pickle, **request)
        setup = None if initializer is None else Initializer(initializer, initargs, max_tasks_per_child is None)
        caller = Caller()
        if max_workers == 1:
            caller.warn("max_workers=1 has no effect: calls run at once on all free workers, and share no state.")
        self._dispatcher = Dispatcher(job, caller, setup)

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
        call = self._dispatcher.call_of([self._dispatcher.capture((fn, args, kwargs))])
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
        capture = self._dispatcher.capture
        if all(map(is_passive, iterables)):
            chunks = enumerate(batched(inputs, chunksize))
            tasks: Iterable[Any] = ([capture((call_chunk, (fn, chunk), {}), index > 0)] for index, chunk in chunks)
        else:
            tasks = batched((capture((call_chunk, (fn, [one]), {})) for one in inputs), chunksize)
        calls = [self._dispatcher.call_of(parts) for parts in tasks]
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


def batched(values: Iterator[R], size: int) -> Iterator[list[R]]:
    return iter(lambda: list(itertools.islice(values, size)), [])


def results_of(stack: list[Future[list[R]]], deadline: float | None) -> Generator[R, None, None]:
    """stack: the first future is last. Those that are left when the loop ends are cancelled."""
    try:
        while stack:
            values = stack[-1].result(None if deadline is None else deadline - time.monotonic())
            stack.pop()
            values.reverse()
            while values:
                yield values.pop()
    finally:
        for future in stack:
            future.cancel()
