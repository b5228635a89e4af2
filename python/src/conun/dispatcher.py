"""Gathers calls into jobs, and gives their futures the results."""

import functools
import itertools
import sys
import threading
import time
import weakref
from collections.abc import Iterable, Mapping
from concurrent.futures import Future
from concurrent.futures.process import BrokenProcessPool
from typing import Any

from .budget import Budget, con_text
from .call import Call, CallFuture, uncaught_interrupt
from .call_parcel import CallParcel, Streams
from .capturing import Captured, Capturer
from .command import Command
from .display import Display
from .errors import Caller, CannotTravel, ConunError, TaskFailed
from .initializer import Initializer, is_initializer_failure, report_broken
from .options import JobOptions
from .run import Choices, Run
from .trial import Trial

# A job starts when no call has come for the first time, or its first call has waited for the second.
QUIET_SECONDS = 0.2
GATHERING_SECONDS = 5
POLL_SECONDS = 0.02
# Captures that each take longer than the first time get a note, once they have taken the second together.
SLOW_CAPTURE_SECONDS, SLOW_TOTAL_SECONDS = 0.02, 10
SLOW = (
    "submitting is slow, because each call's data is checked for changes. "
    "Give large data to an initializer, or all inputs as a list to executor.map or Parallel"
)
MAX_CALLS_PER_JOB = 100_000
# Each has a command, which may need a gigabyte. With a budget there is one, because a job gets all that is left.
MAX_JOBS_AT_ONCE = 4
# Capturing and packing change the warning filters of the process for moments, which two threads must not do at once.
_packing = threading.RLock()


class Dispatcher:
    """Its threads live while there are calls, and the interpreter waits for them before it exits."""

    def __init__(
        self,
        options: JobOptions,
        caller: Caller,
        initializer: Initializer | None = None,
        stops_at_failure: bool = False,
    ) -> None:
        if any(one.partition("=")[0] in ("--budget", "--network") for one in options.flags):
            raise TypeError("Give budget= and network= as arguments of their own.")
        if options.seed == "index":
            raise ValueError('seed="index" is only for conun.map: every job would draw the same numbers.')
        self._display = Display(options.progress, options.flags)
        # joblib never closes its backend.
        weakref.finalize(self, self._display.close)
        self._options, self._caller, self._stops_at_failure = options, caller, stops_at_failure
        self._budget = None if options.budget is None else Budget(options.budget, options.network_flags)
        self._capturer = Capturer(initializer, options.is_native)
        self._streams = Streams()
        self._state = threading.Condition()
        self._waiting: list[Call] = []
        self._unfinished: set[CallFuture] = set()
        self._threads: set[threading.Thread] = set()
        self._runs: list[Run] = []
        self._jobs: list[str] = []
        self._first_at = self._last_at = self._slow_seconds = 0.0
        self._taken = self._capturing = 0
        self._last_interrupt: object = None
        self.broken: BrokenProcessPool | None = None
        self._is_gathering = self._is_closed = False
        self.replaced: dict[Future[Any], Any] = {}

    @property
    def jobs(self) -> list[str]:
        with self._state:
            return [*self._jobs, *[run.job for run in self._runs if run.job]]

    def capture(self, call: tuple[Any, ...], is_unchanged: bool = False) -> Captured | CannotTravel:
        """call: a function, its arguments and its keywords. The time that this takes does not end a job's gathering."""
        if Trial.is_child:
            raise ConunError("A task cannot start a job of its own.")
        with self._state:
            self._require_open()
            self._capturing += 1
        started = time.monotonic()
        try:
            with _packing:
                return self._capturer.capture(call, is_unchanged)
        except CannotTravel as error:
            return error
        finally:
            with self._state:
                self._capturing -= 1
                self._last_at = time.monotonic()
                seconds = self._last_at - started
                self._first_at = min(self._first_at + seconds, self._last_at)
                self._slow_seconds += seconds if seconds > SLOW_CAPTURE_SECONDS else 0
            if self._slow_seconds > SLOW_TOTAL_SECONDS:
                self._display.note(SLOW)

    def call_of(self, parts: list[Captured | CannotTravel]) -> Call:
        return Call(parts, CallFuture(self.cancel), self._capturer.edition)

    def submit(self, calls: list[Call]) -> None:
        """A call that cannot be sent fails alone."""
        with self._state:
            self._require_open()
            self._last_at = time.monotonic()
            if not self._waiting:
                self._first_at = self._last_at
            if not self._unfinished:
                self._last_interrupt = getattr(sys, "last_value", None)
            self._waiting += calls
            for one in calls:
                self._unfinished.add(one.future)
                one.future.add_done_callback(self._forget)
            self._start_thread()
        for one in calls:
            if one.error:
                one.future.fail(one.error)

    def _require_open(self) -> None:
        if self.broken:
            raise BrokenProcessPool(*self.broken.args)
        if self._is_closed:
            raise RuntimeError("cannot schedule new futures after shutdown")
        # Python does not wait for a thread that an exit handler starts.
        if threading.current_thread() is threading.main_thread() and not threading.main_thread().is_alive():
            raise RuntimeError("cannot schedule new futures after interpreter shutdown")

    def cancel(self) -> None:
        with self._state:
            futures = list(self._unfinished)
        for future in futures:
            future.cancel()

    def close(self) -> None:
        with self._state:
            self._is_closed = True
            self._state.notify_all()
        self._display.close()

    def join(self) -> None:
        with self._state:
            self._state.wait_for(lambda: self._threads <= {threading.current_thread()})

    def _forget(self, future: Any) -> None:
        with self._state:
            self._unfinished.discard(future)

    def _start_thread(self) -> None:
        limit = 1 if self._budget else MAX_JOBS_AT_ONCE
        if self._waiting and not self._is_gathering and len(self._threads) < limit:
            thread = threading.Thread(target=self._work, name="conun", daemon=False)
            thread.start()
            self._threads.add(thread)
            self._is_gathering = True

    def _work(self) -> None:
        while numbered := self._gather():
            # By the index of their task. Each is dropped when it has its result.
            futures: dict[int, CallFuture] = {}
            try:
                next(iter(numbered.values())).context.run(self._run, numbered, futures)
            except BaseException as error:
                for future in [*futures.values(), *[one.future for one in numbered.values()]]:
                    future.fail(error)

    def _gather(self) -> dict[int, Call] | None:
        """The next job's calls, by their numbers. With None the thread has ended."""
        with self._state:
            while 0 < len(self._waiting) < MAX_CALLS_PER_JOB and not self._is_closed:
                self._is_gathering = True
                due = min(self._last_at + QUIET_SECONDS, self._first_at + GATHERING_SECONDS)
                if due <= time.monotonic() and not self._capturing:
                    break
                self._state.wait(max(due - time.monotonic(), POLL_SECONDS))
            self._is_gathering = False
            if not self._waiting:
                self._threads.discard(threading.current_thread())
                self._state.notify_all()
                return None
            settings = self._waiting[0].settings
            calls = list(itertools.takewhile(lambda one: one.settings == settings, self._waiting[:MAX_CALLS_PER_JOB]))
            del self._waiting[: len(calls)]
            self._taken += len(calls)
            self._start_thread()
            return dict(enumerate(calls, self._taken - len(calls)))

    def _is_wanted(self, futures: Iterable[CallFuture]) -> bool:
        if (interrupt := uncaught_interrupt()) and interrupt is not self._last_interrupt:
            self._last_interrupt = interrupt
            self.cancel()
        return not all(one.done() for one in futures)

    def _start(
        self, numbered: dict[int, Call], futures: dict[int, CallFuture], granted: int
    ) -> tuple[Run, Command] | None:
        """Moves the calls that are still wanted from `numbered` into a job, and their futures into `futures`."""
        options = self._options
        with _packing:
            self._capturer.release()
            calls = {number: one for number, one in numbered.items() if not one.error and not one.future.done()}
            futures.update(enumerate(one.future for one in calls.values()))
            numbered.clear()
            if not calls:
                return None
            tasks = {number: one.parts for number, one in calls.items()}
            parcel = CallParcel(tasks, self._capturer, self._streams, options)
            options.warn_of(parcel, self._caller)
            budget = ["--budget", con_text(granted), "--yes"] if self._budget else []
            choices = Choices(
                [*options.map_flags, *budget, "--allow-failures"],
                ordered=False,
                raises=False,
                display=self._display,
                trial_seconds=options.trial_seconds if may_fork({one.thread for one in calls.values()}) else 0,
                stops_at=self._stops_at,
                allow_pickle=options.allow_pickle,
            )
            on_replaced = functools.partial(self._replace, weakref.WeakValueDictionary(futures))
            run = Run(parcel, choices, self._caller, on_replaced)
            command = run.start()
        assert command
        return run, command

    def _run(self, numbered: dict[int, Call], futures: dict[int, CallFuture]) -> None:
        def is_wanted() -> bool:
            return self._is_wanted(one.future for one in numbered.values())

        granted = self._budget.grant(is_wanted) if is_wanted() and self._budget else 0
        if not (started := self._start(numbered, futures, granted)):
            return
        run, command = started
        with self._state:
            self._runs.append(run)
        held: dict[int, Any] = {}
        try:
            for result in run.results(command):
                if result is None and not self._is_wanted(futures.values()):
                    break
                if result is None:
                    command.wait()
                elif self._waits_for_checks(futures[result[0]], result[1]):
                    held[result[0]] = result[1]
                else:
                    self._deliver(futures.pop(result[0]), result[1])
            for index, value in held.items():
                self._deliver(futures.pop(index), run.replaced.get(index, value))
        except TaskFailed as failure:
            for future in futures.values():
                self._deliver(future, failure)
        finally:
            for _ in run.ending(command):
                command.wait()
            if self._budget and run.job:
                self._budget.charge(run.job, granted, run.cost)
            with self._state:
                self._runs.remove(run)
                self._jobs += filter(None, [run.job])

    def _breaks(self, value: Any) -> bool:
        return self._capturer.initializer is not None and is_initializer_failure(value)

    def _stops_at(self, failure: TaskFailed) -> bool:
        return self._stops_at_failure or self._breaks(failure)

    def _waits_for_checks(self, future: CallFuture, value: Any) -> bool:
        """A worker's claim that the initializer has failed must not end the job before its spot checks."""
        return self._breaks(value) if isinstance(value, TaskFailed) else future.waits_for_checks

    def _deliver(self, future: CallFuture, value: Any) -> None:
        if not isinstance(value, TaskFailed):
            future.succeed(value)
        elif self._breaks(value):
            with self._state:
                self.broken = self.broken or report_broken(value)
                unfinished = list(self._unfinished)
            for one in unfinished:
                one.fail(self.broken)
        elif value.original is None:
            future.fail(value)
        else:
            value.original.__cause__ = value
            future.fail(value.original)

    def _replace(self, futures: Mapping[int, CallFuture], index: int, value: Any) -> str | None:
        """Says where the correct value is, unless the wrong one was never delivered."""
        future = futures.get(index)
        if future and not future.done():
            return None
        # The requester may have dropped the future.
        self.replaced[future or Future()] = value
        return "`executor.replaced` has the correct one, by its future"


def may_fork(submitters: Iterable[int]) -> bool:
    """A fork can block the whole process if another thread is inside numpy's threaded routines."""
    frames = sys._current_frames()
    running = [frames[one] for one in submitters if one in frames and one != threading.get_ident()]
    waiting = "threading", "selectors", "joblib.parallel"
    return "numpy" not in sys.modules or all(frame.f_globals.get("__name__") in waiting for frame in running)
