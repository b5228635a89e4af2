"""Collects a task's log records."""

import sys
from typing import Any

from .capturing import MAX_CHARACTERS, errors, messages
from .preferences import LOG_LEVELS

# A statement would load it for every map.
logging: Any = sys.modules["logging"]
MAX_EXTRA_CHARACTERS = 256
USUAL_FIELDS = {*vars(logging.makeLogRecord({})), "message", "asctime"}


def capture_records() -> None:
    """A handler of ours would turn the task's own `basicConfig` off, and miss loggers that do not propagate."""
    for name, level in LOG_LEVELS.items():
        logging.getLogger(name).setLevel(level)
    logging.Logger.callHandlers = call_handlers


def call_handlers(logger: Any, record: Any) -> None:
    """What a handler would write to the console goes with the record, for a requester without handlers."""
    shown = []
    consoles = []
    while logger:
        for handler in (one for one in logger.handlers if record.levelno >= one.level):
            if stream := console_of(handler):
                consoles.append((stream, handler))
            else:
                handler.handle(record)
        logger = logger.parent if logger.propagate else None
    try:
        shown = [[stream, one.format(record) + one.terminator] for stream, one in consoles if one.filter(record)]
        text = logging.Formatter().format(record)
    except Exception as error:  # logging never fails its caller
        text = f"{record.msg!r} cannot be formatted: {error}"
    errors.show_live(shown[0][1] if shown else f"{text}\n")
    fields = {name: getattr(record, name) for name in ("name", "levelno", "pathname", "lineno", "funcName")}
    extra = {
        name: one if type(one) in (bool, int, float) or one is None else str(one)[:MAX_EXTRA_CHARACTERS]
        for name, one in vars(record).items()
        if name not in USUAL_FIELDS
    }
    limit = min(len(text) + MAX_EXTRA_CHARACTERS, MAX_CHARACTERS)
    messages.add("log", text, fields, extra, [[stream, line[:limit]] for stream, line in shown])


def console_of(handler: Any) -> str | None:
    if not isinstance(handler, logging.StreamHandler):
        return None
    try:
        return {1: "stdout", 2: "stderr"}.get(handler.stream.fileno())
    except (AttributeError, OSError, ValueError):
        return None
