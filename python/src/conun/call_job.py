"""Runs calls in one command: as a job, and in a trusted lab as a task stream that takes further calls."""

import collections
import dataclasses
import functools
import sys
import threading
import weakref
from collections.abc import Callable, Hashable, Iterable, Mapping
from typing import Any

from .appending import Appender
from .budget import Budget, con_text
from .call import Call, CallFuture
from .call_stream import CallStream
from .command import Command
from .delivery import Delivery
from .display import Display
from .errors import TaskFailed
from .job_name import name_flags
from .packer import Packer, packing
from .placing import Origin
from .program_key import program_key_flags
from .run import Choices, Run


@dataclasses.dataclass
class Shared:
    """What the commands of one executor have in common."""

    packer: Packer
    delivery: Delivery
    display: Display
    budget: Budget | None
    stream_id: str
    # Whether calls wait for a command to end.
    needs_room: bool = False
    # Whether no further call will come.
    is_drained: bool = False


class CallJob:
    """Its thread calls on_open when `stream` takes calls, and on_end when the command has ended."""

    def __init__(
        self, calls: list[Call], shared: Shared, on_open: Callable[[], None], on_end: Callable[[CallJob], None]
    ) -> None:
        self._calls, self._shared, self._on_open, self._on_end = calls, shared, on_open, on_end
        # By the index of their task. Each is dropped when it has its result.
        self._futures: dict[int, CallFuture] = {}
        self._correctable: weakref.WeakValueDictionary[int, CallFuture] = weakref.WeakValueDictionary()
        # The indexes of a stream's futures that have ended.
        self._ended: collections.deque[int] = collections.deque()
        self._appender: Appender | None = None
        # The code of the first calls, once their job has opened a stream.
        self._compared_code: frozenset[Hashable] = frozenset()
        self._run: Run | None = None
        self.stream: CallStream | None = None
        self.thread = threading.Thread(target=calls[0].context.run, args=[self._work], name="conun", daemon=False)

    @property
    def jobs(self) -> list[str]:
        return self._run.jobs if self._run else []

    def _work(self) -> None:
        budget = self._shared.budget
        try:
            granted = budget.grant(self._is_wanted) if self._is_wanted() and budget else 0
            if started := self._start(granted):
                self._follow(*started, granted)
        except BaseException as error:
            futures = [*self._futures.values(), *[one.future for one in self._calls]]
            for future in futures:
                future.fail(error)
            if not futures:
                self._shared.display.note(f"warning: {error}")
        finally:
            self._on_end(self)

    def _is_wanted(self) -> bool:
        self._shared.delivery.cancel_if_interrupted()
        return any(one.is_wanted for one in self._calls) or not all(one.done() for one in self._futures.values())

    def _start(self, granted: int) -> tuple[Run, Command] | None:
        """None if no call is wanted any more."""
        shared, packer, options = self._shared, self._shared.packer, self._shared.packer.options
        with packing:
            calls = [one for one in self._calls if one.is_wanted]
            self._futures.update(enumerate(one.future for one in calls))
            self._correctable.update(self._futures)
            self._calls.clear()
            if not calls:
                return None
            parcel = packer.parcel(calls)
            warnings = options.warn_of(parcel, packer.caller)
            self._appender = Appender(packer, parcel, calls, warnings)
            budget = ["--budget", con_text(granted), "--yes"] if shared.budget else []
            name = name_flags(calls[0].name, options.flags)
            stream = ["--append", shared.stream_id, *(["--own-process"] if parcel.keeps_process else [])]
            may_fork_now = functools.partial(may_fork, {one.thread for one in calls})
            choices = Choices(
                [*name, *calls[0].flags, *options.map_flags, *budget, "--allow-failures", *stream],
                ordered=False,
                raises=False,
                display=shared.display,
                trial_seconds=options.trial_seconds if may_fork_now() else 0,
                stops_at=shared.delivery.stops_at,
                allow_pickle=options.allow_pickle,
                may_fork=may_fork_now,
                key_flags=functools.partial(program_key_flags, options),
            )
            on_replaced = functools.partial(shared.delivery.replace, self._correctable)
            origin_of = functools.partial(origin_among, self._correctable)
            self._run = Run(parcel, choices, packer.caller, on_replaced, origin_of)
            command = self._run.start()
        assert command
        return self._run, command

    def _follow(self, run: Run, command: Command, granted: int) -> None:
        try:
            self._deliver_results(run, command)
        except TaskFailed as failure:
            for future in self._futures.values():
                self._shared.delivery.deliver(future, failure)
        finally:
            for _ in run.ending(command):
                command.wait()
            if self._shared.budget and run.job:
                self._shared.budget.charge(run.jobs, granted, run.cost)

    def _deliver_results(self, run: Run, command: Command) -> None:
        delivery, futures = self._shared.delivery, self._futures
        held: dict[int, Any] = {}
        try:
            for result in run.results(command):
                self._open_stream(run, command)
                if result is not None:
                    # Other streams may take this code only once the comparison has passed.
                    self._shared.packer.tried |= self._compared_code
                if result is None:
                    if self.stream:
                        self._serve(self.stream, run, command)
                    elif not self._is_wanted():
                        break
                    command.wait()
                elif result[0] not in futures:  # it was withdrawn
                    continue
                elif not self.stream and delivery.waits_for_checks(futures[result[0]], result[1]):
                    held[result[0]] = result[1]
                else:
                    delivery.deliver(futures.pop(result[0]), result[1])
        finally:
            if self.stream:
                self.stream.close()
                futures.update(enumerate((future for future, _ in self.stream.take()), run.total))
                self._fail_unserved(run)
                self._shared.packer.release()
        for index, value in held.items():
            delivery.deliver(futures.pop(index), run.replaced.get(index, value))
        if self._is_wanted():
            raise run.failure()

    def _open_stream(self, run: Run, command: Command) -> None:
        """Acts once, when the job is posted. That is before the first result, which may lead to the next call."""
        if not run.job or not self._appender:
            return
        appender, self._appender = self._appender, None
        if run.appends:
            self._compared_code = appender.code
            for index, future in list(self._futures.items()):
                self._watch(index, future, command)
            self.stream = CallStream(appender, command.wake)
            self._on_open()

    def _watch(self, index: int, future: CallFuture, command: Command) -> None:
        # A future keeps its callbacks, which so must not refer to this job and its data.
        ended = self._ended

        def note_end(_: object) -> None:
            ended.append(index)
            command.wake()

        self._futures[index] = self._correctable[index] = future
        future.add_done_callback(note_end)

    def _serve(self, stream: CallStream, run: Run, command: Command) -> None:
        """Passes on new and cancelled calls, and ends an idle stream."""
        self._shared.delivery.cancel_if_interrupted()
        self._fail_unserved(run)
        self._append(stream, run, command)
        if stream.is_open and (self._futures or self._ended):
            stream.note_use()
        while self._ended:
            if self._futures.pop(index := self._ended.popleft(), None):
                run.withdraw(command, index)
        if self._futures or not stream.is_open:
            return
        run.pause_display()
        if self._shared.is_drained or self._shared.needs_room or stream.has_expired:
            stream.close()
            self._append(stream, run, command)
            command.send({"end": True})

    def _append(self, stream: CallStream, run: Run, command: Command) -> None:
        wanted = [(future, stdin) for future, stdin in stream.take() if not future.done()]
        for index, (future, _) in enumerate(wanted, run.total):
            self._watch(index, future, command)
        if wanted:
            run.append(command, [stdin for _, stdin in wanted])

    def _fail_unserved(self, run: Run) -> None:
        while run.unserved:
            index, error = run.unserved.popleft()
            if future := self._futures.pop(index, None):
                future.fail(error)


def origin_among(futures: Mapping[int, CallFuture], index: int) -> Origin | None:
    future = futures.get(index)
    return future.origin if future and not future.cancelled() else None


def may_fork(submitters: Iterable[int]) -> bool:
    """A fork can block the whole process if another thread is inside numpy's threaded routines."""
    frames = sys._current_frames()
    running = [frames[one] for one in submitters if one in frames and one != threading.get_ident()]
    waiting = "threading", "selectors", "joblib.parallel"
    return "numpy" not in sys.modules or all(frame.f_globals.get("__name__") in waiting for frame in running)
