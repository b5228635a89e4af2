"""The local trial: runs the first inputs in a fork of the requester's process, while the command packs the job."""

import contextlib
import json
import multiprocessing.connection
import os
import signal
import tempfile
import threading
import warnings
from collections.abc import Callable
from pathlib import Path

from .parcel import Parcel
from .trial_child import Report, run_child

DEFAULT_SECONDS = 10


class Trial:
    """A fork has all of the requester's state, and does not run the script again."""

    # Whether this process is such a fork.
    is_child = False

    def __init__(self, parcel: Parcel, seconds: float, on_end: Callable[[], None], rounds_up: bool = False) -> None:
        """rounds_up: calls the function with another rounding of floats, to find out what depends on that."""
        self.reports: dict[int, Report] = {}
        # Why an input may have no report.
        self.obstacle = f"the function did not return within {seconds:g} s in this interpreter"
        self.is_over = False
        self._lock = threading.Lock()
        if parcel.shares_memory:
            self.obstacle, self.is_over = "a variable of your modules lies in a file or in shared memory", True
            on_end()
            return
        self._scratch = tempfile.TemporaryDirectory(prefix="conun-", ignore_cleanup_errors=True)
        self._file = tempfile.TemporaryFile()  # noqa: SIM115
        ended, running = os.pipe()
        try:
            # A lock that another thread holds would block the child, which the time limit then ends.
            with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
                self._child = os.fork()
        except AttributeError, OSError:
            self.obstacle, self.is_over = "this system cannot fork the process", True
            os.close(ended)
            os.close(running)
            self._file.close()
            self._scratch.cleanup()
            return
        if self._child == 0:
            Trial.is_child = True
            run_child(parcel, seconds, Path(self._scratch.name), self._file, running, rounds_up)
        os.close(running)
        threading.Thread(target=self._follow, args=[ended, seconds, on_end], daemon=True).start()

    def stop(self) -> None:
        """Kills the child and the processes that it has started. It may not have a group of its own yet."""
        with self._lock:
            for kill in () if self.is_over else (os.kill, os.killpg):
                with contextlib.suppress(OSError):
                    kill(self._child, signal.SIGKILL)

    def _follow(self, ended: int, seconds: float, on_end: Callable[[], None]) -> None:
        has_exited = multiprocessing.connection.wait([ended], seconds)
        self.stop()
        with self._lock, self._file as file, self._scratch:
            with contextlib.suppress(ChildProcessError):  # the requester may reap all children
                _, status = os.waitpid(self._child, 0)
                if has_exited and os.waitstatus_to_exitcode(status) != -signal.SIGALRM:
                    self.obstacle = "the process that ran the function ended without a result"
            file.seek(0)
            for entry in (json.loads(line) for line in file if line.endswith(b"\n")):
                if isinstance(entry, str):
                    self.obstacle = entry
                    break
                self.reports[entry["index"]] = Report(**entry)
            self.is_over = True
        os.close(ended)
        on_end()
