"""Gathers calls into jobs, and gives their futures the results."""

import functools
import itertools
import sys
import threading
import time
from collections.abc import Iterable
from concurrent.futures import Future
from typing import Any

from .budget import Budget, con_text
from .call import Call
from .display import bar_class
from .errors import Caller, CannotTravel, ConunError, TaskFailed
from .options import JobOptions
from .parcel import Parcel
from .remote.calls import call
from .run import Choices, Run
from .sharing import Sharing
from .trial import Trial

# A job starts when no call has come for the first time, or its first call has waited for the second.
QUIET_SECONDS = 0.2
GATHERING_SECONDS = 5
MAX_CALLS_PER_JOB = 100_000
# Each has a command, which may need a gigabyte. With a budget there is one, because a job gets all that is left.
MAX_JOBS_AT_ONCE = 4
CHANGED = "An argument has changed since its call was submitted, and the task gets the new value: submit a copy."
# Packing changes the warning filters of the process for moments, which two threads must not do at once.
_packing = threading.Lock()


class Dispatcher:
    """Its threads live while there are calls, and the interpreter waits for them before it exits."""

    def __init__(self, options: JobOptions, caller: Caller, stops_at_failure: bool = False) -> None:
        if any(one.partition("=")[0] in ("--budget", "--network") for one in options.flags):
            raise TypeError("Give budget= and network= as arguments of their own.")
        if options.seed == "index":
            raise ValueError('seed="index" is only for conun.map: every job would draw the same numbers.')
        bar_class()
        self._options, self._caller, self._stops_at_failure = options, caller, stops_at_failure
        self._budget = None if options.budget is None else Budget(options.budget, options.network_flags)
        self._state = threading.Condition()
        self._waiting: list[Call] = []
        self._unfinished: set[Future[Any]] = set()
        self._threads: set[threading.Thread] = set()
        self._runs: list[Run] = []
        self._jobs: list[str] = []
        self._first_at = self._last_at = 0.0
        self._taken = 0
        self._is_gathering = self._is_closed = False
        self.replaced: dict[Future[Any], Any] = {}

    @property
    def jobs(self) -> list[str]:
        with self._state:
            return [*self._jobs, *[run.job for run in self._runs if run.job]]

    def submit(self, calls: list[Call]) -> None:
        if Trial.is_child:
            raise ConunError("A task cannot start a job of its own.")
        with self._state:
            if self._is_closed:
                raise RuntimeError("cannot schedule new futures after shutdown")
            self._last_at = time.monotonic()
            if not self._waiting:
                self._first_at = self._last_at
            self._waiting += calls
            for one in calls:
                self._unfinished.add(one.future)
                one.future.add_done_callback(self._forget)
            self._start_thread()

    def cancel(self) -> None:
        with self._state:
            futures = list(self._unfinished)
        for future in futures:
            future.cancel()

    def close(self) -> None:
        with self._state:
            self._is_closed = True
            self._state.notify_all()

    def join(self) -> None:
        with self._state:
            self._state.wait_for(lambda: self._threads <= {threading.current_thread()})

    def _forget(self, future: Future[Any]) -> None:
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
        while taken := self._gather():
            first, calls = taken
            try:
                calls[0].context.run(self._run, dict(enumerate(calls, first)))
            except BaseException as error:
                for one in calls:
                    one.fail(error)

    def _gather(self) -> tuple[int, list[Call]] | None:
        """The next job's calls, and the number of the first. With None the thread has ended."""
        with self._state:
            while self._waiting and not self._is_closed:
                self._is_gathering = True
                due = min(self._last_at + QUIET_SECONDS, self._first_at + GATHERING_SECONDS)
                if due <= time.monotonic():
                    break
                self._state.wait(due - time.monotonic())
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
            return self._taken - len(calls), calls

    def _run(self, numbered: dict[int, Call]) -> None:
        def is_wanted() -> bool:
            return not all(one.future.done() for one in numbered.values())

        options = self._options
        granted = self._budget.grant(is_wanted) if self._budget and is_wanted() else 0
        with _packing:
            sharing = Sharing()
            numbered = {number: one for number, one in numbered.items() if is_sendable(one, sharing)}
            calls = list(numbered.values())
            if not calls:
                return
            parts = [one.parts for one in calls]
            common = sharing.common()
            parcel = Parcel(call, parts, options.files, options.seed, common, list(numbered), options.is_native)
            if any(one.has_changed() for one in calls):
                self._caller.warn(CHANGED)
            options.warn_of(parcel, self._caller)
            budget = ["--budget", con_text(granted), "--yes"] if self._budget else []
            choices = Choices(
                [*options.map_flags, *budget, "--allow-failures"],
                ordered=False,
                raises=False,
                progress=options.progress,
                trial_seconds=options.trial_seconds if may_fork({one.thread for one in calls}) else 0,
                stops_at_failure=self._stops_at_failure,
            )
            run = Run(parcel, choices, self._caller, functools.partial(self._replace, calls))
            command = run.start()
        assert command
        with self._state:
            self._runs.append(run)
        held: dict[int, Any] = {}
        try:
            for result in run.results(command):
                if result is None and not is_wanted():
                    break
                if result is None:
                    command.wait()
                elif calls[result[0]].waits_for_checks and not isinstance(result[1], TaskFailed):
                    held[result[0]] = result[1]
                else:
                    deliver(calls[result[0]], result[1])
            for index, value in held.items():
                deliver(calls[index], run.replaced.get(index, value))
        except TaskFailed as failure:
            for one in calls:
                deliver(one, failure)
        finally:
            for _ in run.ending(command):
                command.wait()
            if self._budget and run.job:
                self._budget.charge(run.job, granted, run.cost)
            with self._state:
                self._runs.remove(run)
                self._jobs += filter(None, [run.job])

    def _replace(self, calls: list[Call], index: int, value: Any) -> str | None:
        """Says where the correct value is, unless the wrong one was never delivered."""
        if not calls[index].future.done():
            return None
        self.replaced[calls[index].future] = value
        return "`executor.replaced` has the correct one, by its future"


def is_sendable(one: Call, sharing: Sharing) -> bool:
    """A call that cannot be sent fails alone."""
    try:
        if not one.future.done():
            sharing.add(one.parts)
    except CannotTravel as error:
        one.fail(error)
    return not one.future.done()


def deliver(one: Call, value: Any) -> None:
    if not isinstance(value, TaskFailed):
        one.succeed(value)
    elif value.original is None:
        one.fail(value)
    else:
        value.original.__cause__ = value
        one.fail(value.original)


def may_fork(submitters: Iterable[int]) -> bool:
    """A fork can block the whole process if another thread is inside numpy's threaded routines."""
    frames = sys._current_frames()
    running = [frames[one] for one in submitters if one in frames and one != threading.get_ident()]
    waiting = "threading", "selectors", "joblib.parallel"
    return "numpy" not in sys.modules or all(frame.f_globals.get("__name__") in waiting for frame in running)
