"""Describes an exception, with those that it refers to, as in docs/design/python-results.md."""

import errno
import json
import opcode
import os
import traceback
from collections.abc import Callable
from types import FrameType
from typing import Any

from .objects import attributes_of, is_special, name_of
from .values import encoded

MAX_EXCEPTIONS = 1000
MAX_FIELD_CHARACTERS = 2**20
MAX_CHARACTERS = 4 * MAX_FIELD_CHARACTERS
# What built-in exceptions hold besides their arguments.
FIELDS: dict[type, tuple[str, ...]] = {
    OSError: ("errno", "strerror", "filename", "filename2"),
    ImportError: ("msg", "name", "path"),
    AttributeError: ("name",),
    NameError: ("name",),
    SyntaxError: ("msg", "filename", "lineno", "offset", "text", "end_lineno", "end_offset"),
}


def description_of(error: BaseException, own: set[str]) -> Any:
    """None if that is too large."""
    errors = [error]
    numbers = {id(error): 0}

    def number_of(one: BaseException) -> int:
        if numbers.setdefault(id(one), len(errors)) == len(errors):
            errors.append(one)
        return numbers[id(one)]

    records = []
    for one in errors:
        if len(errors) > MAX_EXCEPTIONS:
            return None
        records.append(record_of(one, number_of, own))
    whole = encoded(records, own)
    return whole if len(json.dumps(whole)) <= MAX_CHARACTERS else None


def record_of(error: BaseException, number_of: Callable[[BaseException], int], own: set[str]) -> dict[str, Any]:
    members = error.exceptions if isinstance(error, BaseExceptionGroup) else ()
    arguments = (error.message,) if isinstance(error, BaseExceptionGroup) else error.args
    fields = {name: getattr(error, name) for kind, names in FIELDS.items() if isinstance(error, kind) for name in names}
    # By the position of an argument, or the name of an attribute.
    values: dict[int | str, Any] = dict(enumerate(arguments))
    values.update((name, one) for name, one in fields.items() if one is not None)
    values.update((name, one) for name, one in attributes_of(error).items() if not is_special(name))
    links = {"__cause__": error.__cause__, "__context__": None if error.__suppress_context__ else error.__context__}
    nested = {key: number_of(one) for key, one in [*values.items(), *links.items()] if isinstance(one, BaseException)}
    omitted = [key for key, one in values.items() if key not in nested and not can_return(one, own)]
    texts = {key: text_of(values[key]) for key in [*nested, *omitted] if isinstance(key, int)}
    return {
        "classes": [name_of(kind) for kind in type(error).__mro__ if issubclass(kind, BaseException)],
        "text": text_of(error),
        "arguments": tuple(texts.get(at, one) for at, one in enumerate(arguments)),
        "attributes": {key: values[key] for key in values if isinstance(key, str) and key not in [*nested, *omitted]},
        "omitted": omitted,
        "nested": nested,
        "members": [number_of(one) for one in members],
        "notes": [text_of(one) for one in getattr(error, "__notes__", ())],
        "errno": error_name(error) if isinstance(error, OSError) else None,
    }


def can_return(value: Any, own: set[str]) -> bool:
    try:
        return len(json.dumps(encoded(value, own))) <= MAX_FIELD_CHARACTERS
    except Exception:
        return False


def text_of(value: object) -> str:
    try:
        return str(value)[:MAX_FIELD_CHARACTERS]
    except Exception:
        return f"<{type(value).__name__}>"


def error_name(error: OSError) -> tuple[str, bool] | None:
    """The name of its number, if that is one of this system's, and whether its message is the system's too.

    The requester's machine may have other numbers. A number that the code spells out stays as it is.
    """
    number = error.errno
    if type(number) is not int or not (name := errno.errorcode.get(number)):
        return None
    is_of_system = error.strerror == os.strerror(number)
    frames = [frame for frame, _ in traceback.walk_tb(error.__traceback__)]
    if is_of_system or any(name in frame.f_code.co_names for frame in frames):
        return name, is_of_system
    # Other classes may have numbers of their own.
    has_usual_class = type(error) is type(OSError(number, ""))
    return (name, False) if has_usual_class and not (frames and spells_out(frames[-1], number)) else None


def spells_out(frame: FrameType, number: int) -> bool:
    """Whether its code has the number as a constant, or in a variable such as one that the requester has sent."""
    code = frame.f_code
    values = [*code.co_consts, *map(frame.f_globals.get, code.co_names)]
    # From Python 3.14 on, a small number is part of its instruction.
    small = opcode.opmap.get("LOAD_SMALL_INT", -1), number
    instructions = zip(code.co_code[::2], code.co_code[1::2], strict=True)
    return any(type(one) is int and one == number for one in values) or small in instructions
