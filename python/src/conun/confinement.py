"""Keeps a process that repeats the requester's code from repeating its effects. It is no defence against that code."""

import logging
import multiprocessing.util
import os
import sys
import tempfile
import threading
from collections.abc import Callable
from pathlib import Path
from typing import Any, NoReturn

from .landlock import restrict_writing
from .scratch import Scratch

WRITING = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC
# By audit event: the positions of each path that it changes, and of the descriptor that the path is relative to.
CHANGING: dict[str, list[tuple[int, int | None]]] = {
    "open": [(0, None)],
    "os.chflags": [(0, None)],
    "os.chmod": [(0, 2)],
    "os.chown": [(0, 3)],
    "os.link": [(0, 2), (1, 3)],
    "os.mkdir": [(0, 2)],
    "os.remove": [(0, 1)],
    "os.removexattr": [(0, None)],
    "os.rename": [(0, 2), (1, 3)],
    "os.rmdir": [(0, 1)],
    "os.setxattr": [(0, None)],
    "os.symlink": [(1, 2)],
    "os.truncate": [(0, None)],
    "os.utime": [(0, 3)],
    "shutil.rmtree": [(0, 1)],
    "sqlite3.connect": [(0, None)],
}
# These act on a link itself.
NOT_FOLLOWING = {"os.remove", "os.symlink"}
STARTING = {"os.exec", "os.posix_spawn", "os.spawn", "os.startfile", "os.system", "subprocess.Popen"}
SENDING = {"socket.bind", "socket.connect", "socket.getaddrinfo", "socket.sendmsg", "socket.sendto", "syslog.syslog"}
STARTS_PROGRAM = "starts another program"


def confine(folder: Path, refuse: Callable[[str], NoReturn]) -> None:
    """folder: an empty one that takes what the process writes. refuse: gets what the code was about to do instead."""
    sys.dont_write_bytecode = True
    tempfile.tempdir = os.environ["TMPDIR"] = str(folder)
    replacements: list[tuple[Any, str, Any]] = [
        (logging.FileHandler, "_open", lambda _: open(os.devnull, "w", errors="replace")),  # noqa: SIM115
        # This one has no audit event.
        (multiprocessing.util, "spawnv_passfds", lambda *_: refuse(STARTS_PROGRAM)),
    ]
    for replacement in replacements:
        setattr(*replacement)
    restrict_writing(folder)
    sys.addaudithook(Guard(Scratch(folder), refuse).check)


class Guard:
    def __init__(self, scratch: Scratch, refuse: Callable[[str], NoReturn]) -> None:
        self._scratch, self._refuse = scratch, refuse
        self._lock = threading.RLock()
        self._is_redirecting = False

    def check(self, event: str, arguments: tuple[Any, ...]) -> None:
        if event in CHANGING and (event != "open" or arguments[2] & WRITING):
            for path, folder in CHANGING[event]:
                self._redirect(event, arguments[path], None if folder is None else arguments[folder])
        elif event in STARTING:
            self._refuse(STARTS_PROGRAM)
        elif event in SENDING:
            self._refuse("uses the network")
        elif event in ("os.kill", "os.killpg") and arguments[1] and os.getpgid(arguments[0]) != os.getpgrp():
            self._refuse("signals another process")

    def _redirect(self, event: str, given: Any, folder: int | None) -> None:
        if isinstance(given, int) or (path := os.fsdecode(given)) in ("", ":memory:"):
            return
        if folder is not None and folder >= 0:
            path = os.path.join(os.path.realpath(f"/dev/fd/{folder}"), path)
        if os.path.realpath(path) == os.devnull or (event == "os.mkdir" and os.path.lexists(path)):
            return
        # SQLite reads such a name as an address.
        if event == "sqlite3.connect" and path.startswith("file:"):
            self._refuse(f"opens the database {path}")
        with self._lock:
            if self._is_redirecting:
                return
            self._is_redirecting = True
            try:
                is_redirected = self._scratch.take(path, follows_link=event not in NOT_FOLLOWING)
            finally:
                self._is_redirecting = False
        if not is_redirected:
            self._refuse(f"changes {path}")
