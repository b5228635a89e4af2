"""Keeps the process of a finished map for the next one: it holds the program, packed, hashed and compiled."""

import atexit
import contextlib
import json
import os
import subprocess
import sys
import threading
import time
from typing import NamedTuple

from .launcher import find_command

IDLE_SECONDS = 60
# A process that stays prints this line on both streams.
IDLE_LINE = b'{"event":"idle"}'

type Process = subprocess.Popen[bytes]


class Setting(NamedTuple):
    """What a process inherits. It is reused only while all of this is unchanged."""

    program: list[str]
    env: dict[str, str]
    folder: str | None

    @staticmethod
    def current() -> Setting:
        folder = None
        with contextlib.suppress(OSError):
            folder = os.getcwd()
        return Setting(find_command(), {"CONUN_PYTHON": sys.executable, "CONUN_RESIDENT": "1", **os.environ}, folder)


class _Idle(NamedTuple):
    setting: Setting
    timer: threading.Timer
    since: float


# Whoever pops a process owns it.
_idle: dict[Process, _Idle] = {}


def start(setting: Setting, arguments: list[str]) -> Process:
    """A process that runs `conun job` with these arguments: for a map the idle one, if that fits."""
    for process in list(_idle) if arguments[0] == "map" else ():
        if idle := _idle.pop(process, None):
            idle.timer.cancel()
            # The timer does not run while this process is suspended.
            if idle.setting == setting and time.time() - idle.since < IDLE_SECONDS and process.poll() is None:
                assert process.stdin
                with contextlib.suppress(OSError):
                    process.stdin.write(json.dumps(["job", *arguments]).encode() + b"\n")
                    process.stdin.flush()
                    return process
            end(process)
    return spawn([*setting.program, "job", *arguments], setting.env)


def is_needed(setting: Setting) -> bool:
    """Whether a process may stay, and none waits yet."""
    return setting.env["CONUN_RESIDENT"] == "1" and not _idle


def spawn(words: list[str], env: dict[str, str]) -> Process:
    return subprocess.Popen(
        words,
        env=env,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        # Ctrl-C is ours: the command would leave its job running.
        start_new_session=True,
        creationflags=getattr(subprocess, "CREATE_NEW_PROCESS_GROUP", 0),
    )


def keep(process: Process, setting: Setting) -> None:
    """Takes a process that waits for a command, in place of any other."""
    release_all()
    timer = threading.Timer(IDLE_SECONDS, _release, [process])
    timer.daemon = True
    _idle[process] = _Idle(setting, timer, time.time())
    timer.start()


def end(process: Process) -> None:
    """Ends a process that waits for a command. Closing the pipe is not enough: a forked process may hold it too."""
    assert process.stdin
    with contextlib.suppress(OSError, ValueError), process, process.stdin as pipe:
        if process.poll() is None:
            pipe.write(b"\n")


def _release(process: Process) -> None:
    if idle := _idle.pop(process, None):
        idle.timer.cancel()
        end(process)


@atexit.register
def release_all() -> None:
    for process in list(_idle):
        _release(process)


if sys.platform != "win32":
    os.register_at_fork(after_in_child=_idle.clear)
