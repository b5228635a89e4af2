"""Shows what tasks have printed, warned of and logged. All of it is untrusted text."""

import contextlib
import logging
import sys
import warnings
from typing import Any, cast

from .decoding import Decoder
from .errors import Caller
from .exception_classes import candidates, new_exception
from .receiving import as_text
from .remote.capturing import MAX_CHARACTERS, MAX_MESSAGES

MAX_NAME_CHARACTERS = 200
# Of standard error, warnings, records and losses, and a few notices.
MAX_SHOWN = 4 * MAX_MESSAGES + 10
CUT = {"stdout": "standard output", "stderr": "standard error", "warning": "warnings", "log": "log records"}


def log_levels() -> dict[str, int]:
    """The levels that tasks need, so that they drop no record that this process would show."""
    loggers = [logging.root, *logging.root.manager.loggerDict.values()]
    return {
        one.name: int(one.level)
        for one in sorted((one for one in loggers if isinstance(one, logging.Logger)), key=lambda one: one.name)
        if (one.level or not one.parent) and min(one.level, (one.parent or one).getEffectiveLevel()) < logging.WARNING
    }


class Messenger:
    """For one job."""

    def __init__(self, decoder: Decoder, caller: Caller) -> None:
        self._decoder = decoder
        self._caller = caller
        # By module: the warnings that Python has shown.
        self._registries: dict[str, dict[Any, Any]] = {}
        self._losses: set[str] = set()
        self._has_notice = False

    def show(self, messages: list[Any]) -> None:
        """Raises a warning that the filters turn into an error."""
        for message in messages[:MAX_SHOWN]:
            match message:
                case "stdout" | "stderr" as stream, str(text):
                    write(stream, text)
                case "notice", str(text) if not self._has_notice:
                    self._has_notice = True
                    write("stderr", f"conun: a worker reports: {text}\n")
                case "cut", str(kind) if kind in CUT:
                    write("stderr", f"\nconun: the rest of this task's {CUT[kind]} is left out\n")
                case "log", str(text), dict(fields), dict(extra), list(shown):
                    log(text, fields, extra, shown)
                case "warning", str(text), list(classes), str(file), int(line), str(module) if 0 <= line < 2**31:
                    warning = self._warning(as_text(text[:MAX_CHARACTERS]), classes)
                    registry = self._registries.setdefault(short(module), {})
                    # Without the brackets, Python would read that file on this machine.
                    warnings.warn_explicit(warning, type(warning), f"<{short(file)}>", line, short(module), registry)
        self.warn_of_losses(messages)

    def warn_of_losses(self, messages: list[Any]) -> None:
        for message in messages[:MAX_SHOWN]:
            match message:
                case "loss", str(text) if short(text) not in self._losses:
                    advice = "Convert it in the function, or give allow_pickle=True for a pool that you trust."
                    self._caller.warn(f"{short(text)}. {advice}")
                    self._losses.add(short(text))
                case "change", str(path) if not self._caller.knows_of_change:
                    self._caller.warn(
                        f"The function changed `{short(path)}`, but each task has its own copy, so yours is unchanged. "
                        "Return the new value if you need it, or else change a copy."
                    )
                    self._caller.knows_of_change = True

    def _warning(self, text: str, classes: list[Any]) -> Warning:
        """Of its own class, or else of the nearest base that is loaded here and safe to create."""
        for names in classes:
            match names:
                case str(module), str(name):
                    with contextlib.suppress(ValueError, TypeError, ImportError):
                        for kind in candidates(self._decoder, [(module, name)], is_whole=True):
                            # A `__str__` of its own would need the attributes.
                            if issubclass(kind, Warning) and kind.__str__ is Warning.__str__:
                                return cast(Warning, new_exception(kind, (text,)))
        return UserWarning(text)


def short(name: str) -> str:
    return as_text(name[-MAX_NAME_CHARACTERS:])


def write(stream: str, text: str) -> None:
    if stream == "stderr":
        # Of a progress bar, only the last state.
        text = "\n".join(line.rstrip("\r").rpartition("\r")[2] for line in text[:MAX_CHARACTERS].split("\n"))
    print(as_text(text), end="", file=getattr(sys, stream))


def nearest_logger(name: str) -> logging.Logger:
    """Creates none: loggers are never freed."""
    while name:
        if isinstance(found := logging.root.manager.loggerDict.get(name), logging.Logger):
            return found
        name = name.rpartition(".")[0]
    return logging.root


def log(text: str, fields: dict[str, Any], extra: dict[str, Any], shown: list[Any]) -> None:
    match fields:
        case {"name": str(name), "levelno": int(level), "pathname": str(file), "lineno": int(line), "funcName": place}:
            logger = nearest_logger(short(name))
        case _:
            return
    if shown and not logger.hasHandlers() and (level < logging.WARNING or logger.isEnabledFor(level)):
        for one in shown:
            match one:
                case "stdout" | "stderr" as stream, str(formatted):
                    write(stream, formatted)
    elif logger.isEnabledFor(level):
        text = as_text(text[:MAX_CHARACTERS])
        record = logger.makeRecord(short(name), level, short(file), line, text, (), None, short(str(place)))
        for key, value in extra.items():
            if not (hasattr(record, key) or key.startswith("_") or isinstance(value, (list, dict))):
                setattr(record, key, as_text(value) if isinstance(value, str) else value)
        logger.handle(record)
