"""The joblib backend `conun`: each call of `Parallel` is one job, or joins a trusted lab's task stream."""

import contextlib
import functools
import inspect
import math
import multiprocessing
import sys
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from typing import Any

import joblib
from joblib.parallel import (
    FallbackToBackend,
    ParallelBackendBase,
    SequentialBackend,
    ThreadingBackend,
    get_active_backend,
)

from .call import Call
from .capturing import Captured
from .dispatcher import Dispatcher
from .errors import Caller, CannotTravel, ConunError, TaskFailed
from .gathering import MAX_CALLS_PER_JOB
from .initializer import Initializer
from .iterables import is_passive
from .job_name import name_of
from .options import JobOptions
from .remote.calls import call_batch, call_in_time, fit_and_score, require_sklearn, timed_fit_and_score
from .sending import Reference
from .sklearn_loops import why_local

# The n_jobs of a `Parallel` that has none.
UNSET_JOBS = 2**16
# Filters for the warnings of other packages would make tasks import those.
WARNING_PACKAGES = "builtins", "numpy", "scipy", "sklearn"
# What `Parallel` passes to every backend, beside the caller's further keywords.
JOBLIB_OPTIONS = "context", "max_nbytes", "mmap_mode", "require", "temp_folder", "verbose"
# Without one of these, a job could reach other machines or cost more.
RESTRICTIONS = "private", "pool", "budget", "network", "options", "relay"
# With one of these options, the caller has chosen the limit of a task in the sandbox.
STEP_LIMITS = {"--seconds", "--steps", "--segment-seconds", "--segment-steps"}
MAX_SECONDS = 604_800


class Backend(ParallelBackendBase):  # type: ignore[misc]
    """options: those of `conun.Executor`. The budget covers all loops of one `parallel_config` or `Parallel`."""

    default_n_jobs = UNSET_JOBS
    supports_retrieve_callback = True

    def __init__(self, nesting_level: int | None = None, **options: Any) -> None:
        if not hasattr(ParallelBackendBase, "submit"):
            raise ConunError(f"The backend needs joblib 1.5 or newer, and this is {joblib.__version__}.")
        super().__init__(nesting_level=nesting_level)
        # joblib makes a new backend wherever one is named, also within a `parallel_config` that has options.
        outer, _ = get_active_backend(prefer=None, require=None)
        outer_options = outer._options if isinstance(outer, Backend) else {}
        self._options: dict[str, Any] = options or outer_options
        require_restrictions(outer_options, self._options)
        self._dispatcher: Dispatcher = (
            outer._dispatcher if outer_options and not options else dispatcher_of(Caller(), **options)
        )
        # The calls of a loop that is still being read.
        self._collected: list[Call] | None = None
        self._function_name = ""
        self._limit_flags: list[str] = []

    def effective_n_jobs(self, n_jobs: int | None) -> int:
        """Libraries split their data into so many parts, so it is as for local processes; but 1 would run locally."""
        if n_jobs == 0:
            raise ValueError("n_jobs == 0 in Parallel has no meaning")
        return 1 if n_jobs is None else n_jobs if n_jobs > 0 else max(2, int(joblib.cpu_count()) + 1 + n_jobs)

    def configure(self, n_jobs: int = 1, parallel: Any = None, prefer: str | None = None, **keywords: Any) -> int:
        module, function = calling_place()
        given = self._options | keywords
        if reason := why_local(
            module,
            function,
            prefer == "threads",
            n_jobs != UNSET_JOBS,
            bool(given.get("allow_pickle")),
            bool(given.get("native")),
        ):
            if n_jobs != 1:
                note_local(f"{module}.{function}", reason)
            local = SequentialBackend if n_jobs == UNSET_JOBS else ThreadingBackend
            raise FallbackToBackend(local(nesting_level=self.nesting_level))
        options = {name: one for name, one in keywords.items() if name not in JOBLIB_OPTIONS}
        if self._options | options != self._options:
            if self._options:
                raise TypeError(
                    f"Give {'=, '.join(options)}= to the enclosing parallel_config, with its other options."
                )
            # Other loops may share this backend.
            raise FallbackToBackend(Backend(self.nesting_level, **options))
        # With joblib's default, every few calls would be a job of their own.
        parallel.pre_dispatch = MAX_CALLS_PER_JOB
        self.parallel = parallel
        return self.effective_n_jobs(n_jobs)

    def start_call(self) -> None:
        self._collected = self._collected or []
        sklearn = sys.modules.get("sklearn")
        self._run_batch: Any = functools.partial(
            call_batch, sklearn and Reference(require_sklearn, (sklearn.__version__,))
        )
        self._limit_time(self.parallel)
        # joblib reads many calls before it submits the first, and the loop may change their objects in between.
        self.parallel.dispatch_one_batch = functools.partial(self._dispatch_captured, self.parallel)

    def _limit_time(self, parallel: Any) -> None:
        """Has the tasks enforce `timeout`. joblib's own clock would also count the job's start and its queue."""
        if parallel.timeout is not None:
            parallel.task_timeout, parallel.timeout = parallel.timeout, None
        seconds, options = getattr(parallel, "task_timeout", math.inf), self._dispatcher.options
        self._limit_flags = []
        if seconds > MAX_SECONDS:
            return
        if options.is_native:
            self._run_batch = functools.partial(call_in_time, seconds, self._run_batch)
        elif STEP_LIMITS.isdisjoint(one.partition("=")[0] for one in options.flags):
            self._limit_flags = [f"--seconds={max(1, math.ceil(seconds))}"]

    def _dispatch_captured(self, parallel: Any, calls: Iterator[tuple[Any, ...]]) -> Any:
        items = map(self._capture, calls) if parallel._backend is self else calls
        return type(parallel).dispatch_one_batch(parallel, items)

    def _capture(self, call: tuple[Any, ...]) -> Captured:
        self._function_name = name_of(call[0])
        # The first call of a loop is always compared.
        is_unchanged = self.parallel.n_dispatched_tasks > 0 and self._collected is not None
        is_unchanged &= is_passive(self.parallel._original_iterator)
        captured = self._dispatcher.capture((self._run_batch, ([adapted(self._options, *call)],), {}), is_unchanged)
        if isinstance(captured, CannotTravel):
            raise captured
        return captured

    def submit(self, func: Any, callback: Callable[[Future[Any]], None]) -> Future[Any]:
        call = self._dispatcher.call_of(func.items, self._function_name, self._limit_flags)
        call.future.waits_for_checks = not self.parallel.return_generator
        call.future.add_done_callback(callback)
        if self._collected is None:
            self._dispatcher.submit([call])
        else:
            self._collected.append(call)
        return call.future

    @contextlib.contextmanager
    def retrieval_context(self) -> Iterator[None]:
        calls, self._collected = self._collected or [], None
        if not self.parallel._aborting:
            self._dispatcher.submit([call for call in calls if not call.future.done()])
        yield

    def retrieve_result_callback(self, out: Future[Any]) -> Any:
        failure = out.exception()
        if self._limit_flags and isinstance(failure, TaskFailed) and "trap: outOfSteps" in str(failure):
            raise multiprocessing.TimeoutError("A call took longer than `timeout` in the sandbox.") from failure
        return out.result()

    def abort_everything(self, ensure_ready: bool = True) -> None:
        self._collected = None
        self._dispatcher.cancel()


def dispatcher_of(
    caller: Caller,
    /,
    initializer: Any = None,
    initargs: Any = (),
    max_tasks_per_child: int | None = None,
    **options: Any,
) -> Dispatcher:
    setup = None if initializer is None else Initializer(initializer, initargs)
    job = JobOptions.of(**options).with_tasks_per_child(max_tasks_per_child)
    return Dispatcher(job, caller, setup, stops_at_failure=True)


def require_restrictions(outer: dict[str, Any], inner: dict[str, Any]) -> None:
    """The options of an inner `parallel_config` replace those of the outer one, which must not lift a restriction."""
    for name in RESTRICTIONS:
        is_set = outer.get(name) is not None if name in ("budget", "relay") else outer.get(name)
        if is_set and name not in inner:
            raise TypeError(f"These options replace those of the enclosing parallel_config: give {name}= here too.")


@functools.cache
def note_local(place: str, reason: str) -> None:
    """Once for each loop."""
    print(f"conun: the loop in {place} runs on this machine, because {reason}", file=sys.stderr)


def calling_place() -> tuple[str, str]:
    """The module and the function that have called `Parallel`."""
    frame = inspect.currentframe()
    while frame and frame.f_globals.get("__name__") in (__name__, "joblib.parallel", "sklearn.utils.parallel"):
        frame = frame.f_back
    return (str(frame.f_globals.get("__name__")), frame.f_code.co_name) if frame else ("", "")


def adapted(
    options: dict[str, Any], function: Any, arguments: tuple[Any, ...], named: dict[str, Any]
) -> tuple[Any, ...]:
    """A call as tasks get it. Only those of scikit-learn change."""
    if type(function).__module__ != "sklearn.utils.parallel":
        return function, arguments, named
    filters = getattr(function, "warning_filters", [])
    function.warning_filters = [one for one in filters if is_sent(one[2])]
    if getattr(function, "__name__", None) != "_fit_and_score":
        return function, arguments, named
    if named.get("return_estimator") and not options.get("allow_pickle"):
        raise CannotTravel("Only a pool with allow_pickle=True can return fitted models: leave out return_estimator.")
    if getattr(named.get("callback_ctx"), "_callbacks", None):
        raise CannotTravel("Callbacks of a search cannot run on workers: remove them, or search locally.")
    # These only serve callbacks, and hold an object for every fit of the search.
    unused = {name: None for name in ("caller", "callback_ctx") if name in named}
    return timed_fit_and_score if options.get("native") else fit_and_score, (function, *arguments), named | unused


def is_sent(category: Any) -> bool:
    kinds = category if isinstance(category, tuple) else [category]
    return all(kind.__module__.partition(".")[0] in WARNING_PACKAGES for kind in kinds)
