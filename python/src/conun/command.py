"""Runs `conun job`, which plans, posts, checks, pays and cancels."""

import collections
import contextlib
import json
import os
import signal
import subprocess
import sys
import tempfile
import threading
from collections.abc import Callable, Generator, Iterator
from pathlib import Path
from typing import IO, Any

from . import resident
from .errors import ConunError
from .launcher import find_command
from .receiving import error_of


def ask(*arguments: str, group: str = "job") -> dict[str, Any]:
    """The JSON result of a command that has no events."""
    ended = subprocess.run(json_command(group, *arguments), stdin=subprocess.DEVNULL, capture_output=True)
    if ended.returncode == 0:
        return dict(json.loads(ended.stdout))
    raise failure_of(f"{group} {arguments[0]}", ended.stderr)


def lines_of(*arguments: str) -> Generator[dict[str, Any]]:
    """The JSON lines of a command that only reads, as they come. Leaving the loop ends it."""
    words = json_command("job", *arguments)
    with (
        tempfile.TemporaryFile() as notes,
        subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=notes) as process,
    ):
        try:
            assert process.stdout
            yield from map(json.loads, process.stdout)
            if process.wait() != 0:
                notes.seek(0)
                raise failure_of(f"job {arguments[0]}", notes.read())
        finally:
            process.terminate()


def json_command(*arguments: str) -> list[str]:
    return [*find_command(), *arguments, "--output", "json", "--log-format", "json"]


def failure_of(command: str, stderr: bytes) -> ConunError:
    for line in stderr.splitlines():
        with contextlib.suppress(ValueError):
            match json.loads(line):
                case {"ok": False, "code": _} as failure:
                    return error_of(failure)
    return ConunError(f"`conun {command}` failed: {stderr.decode(errors='replace')}")


class Command:
    """Its lines are read as they come, so that it goes on checking while the loop's body runs."""

    def __init__(self, arguments_in: Callable[[Path], list[str]]) -> None:
        """arguments_in: gives the words after `conun job`, and may write files into a folder that ends with it."""
        self._setting = resident.Setting.current()
        self._folder = tempfile.TemporaryDirectory(prefix="conun-")
        arguments = [*arguments_in(Path(self._folder.name)), "--stream", "--log-format", "json"]
        self._process = resident.start(self._setting, arguments)
        # A process that was told to stop is not reused, and one that is reused is no longer ours to stop.
        self._lock = threading.RLock()
        self._is_stopped = self._is_released = False
        self._events: collections.deque[dict[str, Any]] = collections.deque()
        self._news = threading.Event()
        self._has_exited = False
        threading.Thread(target=self._follow, daemon=True).start()

    @property
    def is_over(self) -> bool:
        return self._has_exited and not self._events

    def wait(self) -> None:
        """Until there are events, for a second at most."""
        self._news.wait(1)

    def events(self) -> Iterator[dict[str, Any]]:
        self._news.clear()
        while self._events:
            yield self._events.popleft()

    def wake(self) -> None:
        """Ends `wait`."""
        self._news.set()

    def post(self) -> None:
        """Answers the event `trial`."""
        self._write(b"y")

    def send(self, *requests: dict[str, Any]) -> None:
        """For a command that appends to a task stream."""
        self._write("".join(json.dumps(one) + "\n" for one in requests).encode())

    def _write(self, data: bytes) -> None:
        assert self._process.stdin
        with self._lock, contextlib.suppress(OSError, ValueError):
            if not self._is_released:
                self._process.stdin.write(data)
                self._process.stdin.flush()

    def cancel(self) -> None:
        """Closing the pipe is not enough: a forked process may hold it too."""
        assert self._process.stdin
        if self._claim_to_stop():
            with contextlib.suppress(OSError, ValueError), self._process.stdin as pipe:
                pipe.write(b"\n")

    def interrupt(self) -> None:
        """Ends the command as Ctrl-C would, which leaves its job running."""
        if not self._claim_to_stop():
            return
        with contextlib.suppress(OSError):
            if sys.platform == "win32":
                self._process.send_signal(signal.CTRL_BREAK_EVENT)
            elif self._process.returncode is None:
                os.killpg(self._process.pid, signal.SIGINT)

    def _claim_to_stop(self) -> bool:
        with self._lock:
            self._is_stopped = True
            return not self._is_released

    def _follow(self) -> None:
        try:
            with self._folder, contextlib.ExitStack() as ending:
                process = ending.enter_context(self._process)
                notes = threading.Thread(target=self._read, args=[process.stderr], daemon=True)
                notes.start()
                assert process.stdout
                is_idle = self._read(process.stdout)
                notes.join()
                with self._lock:
                    self._is_released = is_idle and not self._is_stopped
                if self._is_released:
                    ending.pop_all()
                    resident.keep(process, self._setting)
                elif is_idle:
                    resident.end(process)
        finally:
            self._has_exited = True
            self._news.set()

    def _read(self, pipe: IO[bytes]) -> bool:
        """Returns whether the process stays for another command."""
        for line in pipe:
            if line.rstrip() == resident.IDLE_LINE:
                return True
            try:
                self._events.append(json.loads(line))
            except ValueError:
                self._events.append({"note": line.decode(errors="replace").rstrip()})
            self._news.set()
        return False
