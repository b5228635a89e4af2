"""Takes the calls of an executor or of joblib. Each goes to an open task stream, or is gathered into a new job."""

import itertools
import secrets
import threading
import time
import weakref
from collections.abc import Sequence
from concurrent.futures.process import BrokenProcessPool
from typing import Any

from .budget import Budget
from .call import Call, CallFuture, code_of
from .call_job import CallJob, Shared
from .call_stream import CallStream
from .capturing import Captured
from .delivery import Delivery
from .display import Display
from .errors import Caller, CannotTravel, ConunError
from .gathering import Gathering
from .initializer import Initializer
from .options import JobOptions
from .packer import Packer, packing
from .trial import Trial

# Captures that each take longer than the first time get a note, once they have taken the second together.
SLOW_CAPTURE_SECONDS, SLOW_TOTAL_SECONDS = 0.02, 10
SLOW = (
    "submitting is slow, because each call's data is checked for changes. "
    "Give large data to an initializer, or all inputs as a list to executor.map or Parallel"
)
# Each may need a gigabyte. With a budget there is one, because a command gets all that is left.
MAX_COMMANDS = 4
STREAM_ID_BYTES = 10
# With more unfinished calls than this, the router may pause.
BURST_CALLS, BURST_PAUSE_SECONDS = 32, 0.01


class Dispatcher:
    """One thread routes calls while there are any, and each command has one. The interpreter waits for them."""

    def __init__(
        self,
        options: JobOptions,
        caller: Caller,
        initializer: Initializer | None = None,
        stops_at_failure: bool = False,
    ) -> None:
        if any(one.partition("=")[0] in ("--budget", "--network") for one in options.flags):
            raise TypeError("Give budget= and network= as arguments of their own.")
        display = Display(options.progress, options.flags)
        # joblib never closes its backend.
        weakref.finalize(self, display.close)
        budget = None if options.budget is None else Budget(options.budget, options.network_flags)
        self.delivery = Delivery(initializer is not None, stops_at_failure)
        self.options = options
        self._packer = Packer(options, caller, initializer)
        self._shared = Shared(self._packer, self.delivery, display, budget, secrets.token_hex(STREAM_ID_BYTES))
        self._state = threading.Condition()
        self._numbers = itertools.count()
        # Calls that the router has not seen yet.
        self._new: list[Call] = []
        self._gathering = Gathering()
        self._router: threading.Thread | None = None
        self._running: list[CallJob] = []
        self._jobs: list[str] = []
        self._slow_seconds = 0.0
        # How many calls had no result after the router's last turn.
        self._unfinished = 0
        self._is_closed = False

    @property
    def jobs(self) -> list[str]:
        with self._state:
            return [*self._jobs, *[job for one in self._running for job in one.jobs]]

    def capture(self, call: tuple[Any, ...], is_unchanged: bool = False) -> Captured | CannotTravel:
        """call: a function, its arguments and its keywords."""
        if Trial.is_child:
            raise ConunError("A task cannot start a job of its own.")
        with self._state:
            self._require_open()
            self._gathering.begin_capture()
        started = time.monotonic()
        try:
            with packing:
                return self._packer.capturer.capture(call, is_unchanged)
        except CannotTravel as error:
            return error
        finally:
            with self._state:
                seconds = time.monotonic() - started
                self._gathering.end_capture(seconds)
                self._slow_seconds += seconds if seconds > SLOW_CAPTURE_SECONDS else 0
            if self._slow_seconds > SLOW_TOTAL_SECONDS:
                self._shared.display.note(SLOW)

    def call_of(self, parts: list[Captured | CannotTravel], name: str, flags: Sequence[str] = ()) -> Call:
        return Call(parts, CallFuture(self.cancel), self._packer.capturer.edition, name, flags)

    def submit(self, calls: list[Call]) -> None:
        """A call that cannot be sent fails alone."""
        with self._state:
            self._require_open()
            # A forked process has none of its parent's threads.
            self._running = [one for one in self._running if one.thread.is_alive()]
            self._gathering.note_activity()
            for one in calls:
                one.number = next(self._numbers)
                self.delivery.expect(one.future)
            self._new += calls
            if not self._router:
                router = threading.Thread(target=self._route, name="conun", daemon=False)
                router.start()
                self._router = router
            elif self._streams():
                self._state.notify_all()
        for one in calls:
            if one.error:
                one.future.fail(one.error)

    def _require_open(self) -> None:
        if self.delivery.broken:
            raise BrokenProcessPool(*self.delivery.broken.args)
        if self._is_closed:
            raise RuntimeError("cannot schedule new futures after shutdown")
        # Python does not wait for a thread that an exit handler starts.
        if threading.current_thread() is threading.main_thread() and not threading.main_thread().is_alive():
            raise RuntimeError("cannot schedule new futures after interpreter shutdown")

    def cancel(self) -> None:
        self.delivery.cancel()

    def close(self) -> None:
        with self._state:
            self._is_closed = True
            self._announce()
        self._shared.display.close()

    def join(self) -> None:
        """The callback of a future may call this, in a thread for which further calls wait."""
        own = threading.current_thread()

        def is_over() -> bool:
            is_routing = self._router not in (None, own) and not self._shared.needs_room
            return not is_routing and all(one.thread is own for one in self._running)

        with self._state:
            self._state.wait_for(is_over)

    def _streams(self) -> list[CallStream]:
        """The newest comes first, so that older ones become idle."""
        return [one.stream for one in reversed(self._running) if one.stream and one.stream.is_open]

    def _announce(self) -> None:
        self._shared.is_drained = self._is_closed and not self._router
        self._state.notify_all()
        for stream in self._streams():
            stream.wake()

    def _route(self) -> None:
        while self._wait_for_work():
            self._route_once()
            self._pause_in_burst()

    def _pause_in_burst(self) -> None:
        """A turn of the router costs as much as several submits, so it waits for more while calls pile up."""
        before, self._unfinished = self._unfinished, self._shared.delivery.unfinished_count
        if self._unfinished > max(before, BURST_CALLS):
            time.sleep(BURST_PAUSE_SECONDS)

    def _wait_for_work(self) -> bool:
        """With False the router has ended."""
        with self._state:
            # Ctrl-C during this thread's start may have left it unregistered.
            if self._router not in (None, threading.current_thread()):
                return False
            self._router = threading.current_thread()
            while self._new or self._gathering.calls:
                if self._new or self._is_job_due():
                    return True
                self._state.wait(None if self._shared.needs_room else self._gathering.seconds_left())
            self._router = None
            self._announce()
            return False

    def _is_job_due(self) -> bool:
        if not self._gathering.calls or self._shared.needs_room:
            return False
        return self._is_closed or not self._gathering.seconds_left()

    def _route_once(self) -> None:
        with self._state:
            calls, self._new = self._new, []
            is_due = self._is_job_due()
            # Streams that go on taking calls would never make room.
            streams = [] if self._shared.needs_room else self._streams()
        left = self._append_at_once(calls, streams) if streams else calls
        with self._state:
            self._gathering.add(left)
        if is_due:
            gathered = self._gathering.next_job()
            if self._send([one for one in gathered if one.is_wanted]):
                self._gathering.remove(len(gathered))

    def _append_at_once(self, calls: list[Call], streams: list[CallStream]) -> list[Call]:
        """Returns those that have to be gathered."""

        def kind_of(call: Call) -> object:
            return None if self._packer.needs_gathering(call) else (call.settings, code_of([call]))

        left: list[Call] = []
        for kind, group in itertools.groupby((one for one in calls if one.is_wanted), kind_of):
            alike = list(group)
            if kind is None or not offer(alike, streams):
                left += alike
        return left

    def _send(self, calls: list[Call]) -> bool:
        """Gives gathered calls to a stream or to a new command. False if they have to wait."""
        with self._state:
            streams = self._streams()
            has_room = self._has_room()
        if streams or has_room or not calls:
            self._packer.release()
        if not calls or offer(calls, streams):
            return True
        if has_room:
            self._start(calls)
            return True
        with self._state:
            self._shared.needs_room = not self._has_room() and self._streams() == streams
            self._announce()
        return False

    def _has_room(self) -> bool:
        return len(self._running) < (1 if self._shared.budget else MAX_COMMANDS)

    def _start(self, calls: list[Call]) -> None:
        job = CallJob(calls, self._shared, self._reconsider, self._remove)
        try:
            with self._state:
                job.thread.start()
                self._running.append(job)
        except RuntimeError as error:  # the system has no further thread
            fail(calls, error)

    def _reconsider(self) -> None:
        with self._state:
            self._shared.needs_room = False
            self._state.notify_all()

    def _remove(self, job: CallJob) -> None:
        with self._state:
            self._running.remove(job)
            self._jobs += job.jobs
            self._reconsider()


def offer(calls: list[Call], streams: list[CallStream]) -> bool:
    """Whether a stream has accepted the calls, or they have failed as their job would."""
    try:
        return any(one.offer(calls) for one in streams)
    except BaseException as error:
        fail(calls, error)
        return True


def fail(calls: list[Call], error: BaseException) -> None:
    for one in calls:
        one.future.fail(error)
