"""The child process of the local trial: calls the function, and notes what the result may depend on."""

import contextlib
import dataclasses
import io
import json
import multiprocessing
import os
import random
import signal
import sys
import time
import traceback
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import IO, Any, NoReturn

import cloudpickle

from .confinement import confine
from .inherited import release_descriptors
from .outline import outline
from .parcel import Call, Parcel
from .remote import restoring
from .remote.loading import HELPERS, forget_classes, load_arguments, load_common
from .remote.seeding import read_seeds, seed_generators

SHOWN_CHARACTERS = 400
CLOCKS = "time", "time_ns", "monotonic", "perf_counter", "process_time"
# FE_UPWARD of x86 and of ARM. The C library refuses the one that it does not know.
UPWARD_MODES = 0x800, 0x400000


@dataclasses.dataclass
class Report:
    """One call of the function in the requester's interpreter."""

    index: int
    outline: Any = None
    shown: str = ""
    # The name of the exception that it raised.
    error: str | None = None
    # Whether it drew random numbers that do not follow from the task's seed.
    is_random: bool = False
    reads_clock: bool = False
    # Whether the requester's own code read an environment variable that is set.
    reads_environment: bool = False
    variables: list[str] = dataclasses.field(default_factory=list)
    files: list[str] = dataclasses.field(default_factory=list)


def shown(value: object) -> str:
    try:
        text = repr(value)
    except Exception:
        text = f"<{type(value).__name__}>"
    return text if len(text) <= SHOWN_CHARACTERS else f"{text[:SHOWN_CHARACTERS]}..."


def run_child(
    parcel: Parcel, seconds: float, scratch: Path, reports: IO[bytes], running: int, rounds_up: bool
) -> NoReturn:
    """Never returns into the requester's script, and runs none of its exit handlers.

    reports: gets a line of JSON for each call, which is a `Report`, or else a text that says why there is none.
    running: a pipe that stays open as long as the process lives.
    """

    def write(entry: object) -> None:
        reports.write(json.dumps(entry).encode() + b"\n")
        reports.flush()

    def give_up(effect: str) -> NoReturn:
        write(f"the function {effect}, which must not happen twice")
        os.killpg(os.getpgrp(), signal.SIGKILL)
        os._exit(0)

    try:
        isolate(seconds, {reports.fileno(), running})
        confine(scratch, give_up)
        # Tasks fork their pools too. The other methods start a program, which would end the trial.
        multiprocessing.set_start_method("fork", force=True)
        observer, process = Observer(parcel.decoder.own), os.getpid()
        for index, (function, call) in enumerate(seeded_calls(parcel)):
            report = observer.report = Report(index)
            try:
                with rounding_up() if rounds_up else contextlib.nullcontext():
                    value = function(*call)
            except BaseException as error:
                report.error, report.shown = type(error).__name__, shown(error)
            observer.report = Report(index)
            if os.getpid() != process:  # the function has forked
                break
            if report.error is None:
                report.outline, report.shown = outline(value, parcel.decoder.own), shown(value)
            write(vars(report))
    finally:
        os._exit(0)


@contextlib.contextmanager
def rounding_up() -> Iterator[None]:
    """Changes the last bit of about every second operation of this thread."""
    import ctypes

    set_mode = getattr(ctypes.CDLL(None), "fesetround", lambda _: 1)
    for mode in UPWARD_MODES:
        if set_mode(mode) == 0:
            break
    try:
        yield
    finally:
        set_mode(0)


def seeded_calls(parcel: Parcel) -> Iterator[tuple[Any, Call]]:
    """Prefers the requester's own objects, which also show what serializing has changed."""
    function, inputs = parcel.trial_pickles()
    seeds = [read_seeds(io.BytesIO(header)) for header, _ in inputs]
    if calls := parcel.live_calls():
        for apply, *setting in parcel.settings:
            if apply is restoring.reseed_within:
                apply(*setting)
        for call, seed in zip(calls, seeds, strict=False):
            seed_generators(seed, parcel.generators)
            yield parcel.function, call
        return
    sys.modules[HELPERS] = cloudpickle.cloudpickle
    forget_classes()
    restoring.own_modules = parcel.decoder.own
    for apply, *setting in parcel.defaults:
        apply(*setting)
    restoring.keep(set())
    common = load_common(io.BytesIO(function))
    for (_, pickled), seed in zip(inputs, seeds, strict=True):
        yield load_arguments(common, seed, io.BytesIO(pickled))


def isolate(seconds: float, descriptors: set[int]) -> None:
    """The alarm ends this process also if the requester's has been killed."""
    os.setsid()
    signal.set_wakeup_fd(-1)
    signal.signal(signal.SIGALRM, signal.SIG_DFL)
    # A pool ends its processes with this signal, which the requester may handle or ignore.
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    signal.setitimer(signal.ITIMER_REAL, seconds)
    release_descriptors(descriptors)
    # A notebook's streams do not use those descriptors.
    sys.stdin = sys.stdout = sys.stderr = open(os.devnull, "r+", errors="replace")  # noqa: SIM115


class Observer:
    """Replaces functions of the standard library for the rest of this process."""

    def __init__(self, own: set[str]) -> None:
        self.report, self._own = Report(0), own
        for holder, name in (os, "urandom"), (random, "_urandom"):
            watch(holder, name, self._draws)
        watch(random.Random, "seed", self._seeds)
        watch(random, "seed", lambda *arguments, **named: self._seeds(None, *arguments, **named))
        watch(type(os.environ), "__getitem__", self._reads)
        for name in CLOCKS:
            watch(time, name, self._times)
        sys.addaudithook(self._opens)

    def _draws(self, *_: Any) -> None:
        self.report.is_random = True

    def _seeds(self, _: Any, a: Any = None, version: int = 2) -> None:
        self.report.is_random |= a is None

    def _times(self) -> None:
        self.report.reads_clock = True

    def _reads(self, _: Any, name: str) -> None:
        if name not in list(os.environ):
            return
        if name not in self.report.variables:
            self.report.variables.append(name)
        modules = (str(frame.f_globals.get("__name__")) for frame, _ in traceback.walk_stack(sys._getframe()))
        reader = next((one for one in modules if one not in (__name__, "os", "collections.abc")), "")
        self.report.reads_environment |= reader.partition(".")[0] in self._own

    def _opens(self, event: str, arguments: tuple[Any, ...]) -> None:
        if event == "open" and not isinstance(arguments[0], int):
            path = os.fsdecode(arguments[0])
            if not path.endswith((".py", ".pyc")) and path not in self.report.files:
                self.report.files.append(path)


def watch(holder: Any, name: str, notice: Callable[..., None]) -> None:
    original = getattr(holder, name)

    def watched(*arguments: Any, **named: Any) -> Any:
        with contextlib.suppress(TypeError):  # the original reports wrong arguments
            notice(*arguments, **named)
        return original(*arguments, **named)

    setattr(holder, name, watched)
