"""`conun.Executor`."""

import collections
import concurrent.futures
import itertools
import time
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from concurrent.futures import Future
from decimal import Decimal
from typing import Any, Unpack

from .dispatcher import Dispatcher
from .errors import Caller, ResultReplaced
from .files import Files
from .initializer import Initializer
from .iterables import is_passive
from .job_name import name_of
from .options import JobOptions, check_function
from .remote.calls import call_chunk
from .request import Request


class Executor(concurrent.futures.Executor):
    """Runs calls on other people's machines. Unless `private`, the functions, their data and arguments are public.

    Calls that are submitted close together form one job; in a trusted lab, later ones join its task stream at once.
    budget: the most that all jobs may cost together, in CON.
    max_workers, mp_context: accepted as by `ProcessPoolExecutor`, without effect: all free workers take part.
    initializer: called with `initargs` once in each process of a native job, and else before each task.
    max_tasks_per_child: with any number, each task has a new process. Otherwise native calls may share one.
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
        files: Files = None,
        progress: bool = True,
        options: Sequence[str] = (),
        seed: int | None = None,
        trial: bool | float = True,
        allow_pickle: bool = False,
        **request: Unpack[Request],
    ) -> None:
        if max_workers is not None and max_workers <= 0:
            raise ValueError("max_workers must be greater than 0")
        if mp_context is not None and not hasattr(mp_context, "Process") and not isinstance(mp_context, str):
            raise TypeError("The second argument is mp_context, as for ProcessPoolExecutor: give others by name.")
        job = JobOptions.of(budget, network, files, progress, options, seed, trial, allow_pickle, **request)
        job = job.with_tasks_per_child(max_tasks_per_child)
        setup = None if initializer is None else Initializer(initializer, initargs)
        caller = Caller()
        if max_workers == 1:
            caller.warn("max_workers=1 has no effect: calls run at once on all free workers, in separate processes.")
        self._is_native = job.is_native
        self._dispatcher = Dispatcher(job, caller, setup)

    @property
    def jobs(self) -> list[str]:
        """The ids of the jobs that have been posted so far."""
        return self._dispatcher.jobs

    @property
    def replaced(self) -> dict[Future[Any], Any]:
        """The correct value of each future whose result was found wrong after it was set."""
        return self._dispatcher.delivery.replaced

    def submit[**P, R](self, fn: Callable[P, R], /, *args: P.args, **kwargs: P.kwargs) -> Future[R]:
        """The future can be cancelled until it has its result. A job is cancelled when no future waits for it."""
        check_function(fn, "executor.submit(function, argument)", self._is_native)
        call = self._dispatcher.call_of([self._dispatcher.capture((fn, args, kwargs))], name_of(fn))
        self._dispatcher.submit([call])
        return call.future

    def map[R](
        self,
        fn: Callable[..., R],
        *iterables: Iterable[Any],
        timeout: float | None = None,
        chunksize: int = 1,
        buffersize: int | None = None,
    ) -> Iterator[R]:
        """Each task makes `chunksize` calls, and fails as a whole.

        buffersize: submits only so many tasks ahead of the loop, and reads no further inputs. By default, all at once.
        """
        check_function(fn, "executor.map(function, inputs)", self._is_native)
        if chunksize < 1:
            raise ValueError("chunksize must be >= 1.")
        if buffersize is not None and not isinstance(buffersize, int):
            raise TypeError("buffersize must be an integer or None")
        if buffersize is not None and buffersize < 1:
            raise ValueError("buffersize must be None or > 0")
        deadline = None if timeout is None else time.monotonic() + timeout
        inputs = zip(*iterables, strict=False)
        capture, name = self._dispatcher.capture, name_of(fn)
        # With a buffer, the loop's body runs between two tasks, and may change what the function uses.
        if buffersize is None and all(map(is_passive, iterables)):
            chunks = enumerate(batched(inputs, chunksize))
            tasks: Iterator[Any] = ([capture((call_chunk, (fn, chunk), {}), index > 0)] for index, chunk in chunks)
        else:
            tasks = batched((capture((call_chunk, (fn, [one]), {})) for one in inputs), chunksize)

        def submit_next(count: int | None) -> list[Future[list[R]]]:
            calls = [self._dispatcher.call_of(parts, name) for parts in itertools.islice(tasks, count)]
            if calls or count is None:
                self._dispatcher.submit(calls)
            return [call.future for call in calls]

        return results_of(collections.deque(submit_next(buffersize)), lambda: submit_next(1), deadline)

    def shutdown(self, wait: bool = True, *, cancel_futures: bool = False) -> None:
        """After waiting, raises `ResultReplaced` if a future has had a wrong result.

        cancel_futures: also cancels jobs that are posted; work that has not started is refunded.
        """
        self._close(wait, cancel_futures)
        if wait and self.replaced:
            remedy = "`executor.replaced` has the right values, by future"
            raise ResultReplaced(f"Futures have had results that a later check found wrong: {remedy}.")

    def _close(self, wait: bool, cancel_futures: bool) -> None:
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
        """An exception cancels the remaining calls, which would cost money, and no other takes its place."""
        if kind is None:
            self.shutdown()
        else:
            self._close(wait=True, cancel_futures=True)


def batched[R](values: Iterator[R], size: int) -> Iterator[list[R]]:
    return iter(lambda: list(itertools.islice(values, size)), [])


def results_of[R](
    queue: collections.deque[Future[list[R]]], refill: Callable[[], list[Future[list[R]]]], deadline: float | None
) -> Generator[R]:
    """refill: submits the next task, if there is one. Those that are left when the loop ends are cancelled."""
    try:
        while queue:
            queue.extend(refill())
            values = queue[0].result(None if deadline is None else deadline - time.monotonic())
            queue.popleft()
            values.reverse()
            while values:
                yield values.pop()
    finally:
        for future in reversed(queue):
            future.cancel()
