"""Collects what a task prints, warns of and logs. Its objects outlive a task: a kept process may hold on to them."""

import io
import sys
import warnings
from typing import Any

# For each task and each kind of message.
MAX_CHARACTERS = 2**16
MAX_MESSAGES = 1000


class Messages:
    # Gets each message that is kept, and in a container each printed text.
    on_kept: Any = None

    def __init__(self) -> None:
        self._kept: list[list[Any]] = []
        # By kind: how many messages and characters the task has written.
        self._written: dict[str, tuple[int, int]] = {}

    def add(self, kind: str, text: str, *details: Any) -> None:
        count, size = self._written.get(kind, (0, 0))
        is_continued = kind == "stderr" and self._kept and self._kept[-1][0] == kind
        self._written[kind] = count + (not is_continued), size + len(text)
        if count < MAX_MESSAGES and size < MAX_CHARACTERS:
            message = [kind, text[: MAX_CHARACTERS - size], *details]
            if is_continued:
                self._kept[-1][1] += message[1]
            else:
                self._kept.append(message)
            if self.on_kept:
                self.on_kept(message)

    def peek(self) -> list[list[Any]]:
        return self._kept

    def take(self) -> list[list[Any]]:
        cut = [kind for kind, (count, size) in self._written.items() if count > MAX_MESSAGES or size > MAX_CHARACTERS]
        taken = [*self._kept, *[["cut", kind] for kind in cut]]
        self._kept = []
        self._written = {}
        return taken


class Stream(io.RawIOBase):
    """Standard error. It still reaches the task's log, which is all that a crash leaves."""

    log: Any = None
    # Whether workers publish the log while the task runs.
    is_live = False
    name = "<stderr>"

    def writable(self) -> bool:
        return True

    def fileno(self) -> int:
        return 2

    def close(self) -> None:
        """The next task needs it."""

    def show_live(self, text: str) -> None:
        """For what the requester gets as a message of another kind."""
        if self.is_live and self.log:
            self.log.write(text)

    def write(self, data: Any) -> int:
        text = str(data, "utf-8", "replace")
        messages.add("stderr", text)
        if self.log:
            self.log.write(text)
        return len(data)


class Printed(io.StringIO):
    # Tells the sandbox that this is no part of the result, so that a function may print the date.
    is_log = True

    def fileno(self) -> int:
        return 1

    def close(self) -> None:
        """The next task needs it."""


class LivePrinted(Printed):
    def write(self, text: str) -> int:
        errors.show_live(text)
        if messages.on_kept:
            messages.on_kept(["stdout", text])
        return super().write(text)


messages = Messages()
printed = Printed()
errors = Stream()
_stderr = io.TextIOWrapper(errors, "utf-8", "backslashreplace", write_through=True)


def show_all_live() -> None:
    """Only in a container: in the sandbox it would cost steps for each line."""
    global printed
    if not errors.is_live:
        errors.is_live = True
        printed = LivePrinted()


def show_deprecations() -> None:
    """The requester's filters decide about these."""
    hidden = [("ignore", None, kind, None, 0) for kind in (DeprecationWarning, PendingDeprecationWarning)]
    warnings.filters[:] = [one for one in warnings.filters if one not in hidden]  # type: ignore[index]


def start() -> None:
    # Any change of the filters makes Python forget which warnings it has shown for earlier tasks.
    warnings.simplefilter("default", append=True)
    warnings.showwarning = add_warning
    errors.log = sys.stderr
    sys.stdout = printed
    sys.stderr = _stderr


def stop() -> None:
    sys.stderr = errors.log
    errors.log = None


def peek() -> list[list[Any]]:
    return [["stdout", printed.getvalue()], *messages.peek()]


def restore(kind: str, text: str, *details: Any) -> None:
    """Adds a message of an earlier run, which its log already has."""
    if kind == "stdout":
        io.StringIO.write(printed, text)
    else:
        messages.add(kind, text, *details)


def take() -> list[list[Any]]:
    text = printed.getvalue()
    printed.seek(0)
    printed.truncate()
    return ([["stdout", text]] if text else []) + messages.take()


def add_warning(message: Any, category: type, filename: str, lineno: int, file: Any = None, line: Any = None) -> None:
    from .objects import name_of

    frame: Any = sys._getframe()
    while frame and frame.f_code.co_filename != filename:
        frame = frame.f_back
    module = str(frame.f_globals.get("__name__")) if frame else filename
    errors.show_live(f"{filename}:{lineno}: {category.__name__}: {message}\n")
    messages.add("warning", str(message), [name_of(one) for one in category.__mro__], filename, lineno, module)
