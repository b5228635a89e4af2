"""Rebuilds the exception that a task raised. Its description is untrusted, so no constructor of the class runs."""

import contextlib
import errno
import inspect
import os
import types
from collections.abc import Callable
from typing import Any

from .decoding import Decoder
from .exception_classes import TEXT, candidates, new_exception
from .remote.objects import is_special
from .remote.raising import FIELDS, MAX_EXCEPTIONS

LINKS = "__cause__", "__context__"
# A traceback draws a line of this length.
MAX_COLUMN = 10**5


class Rebuilder:
    """records: as `remote.raising` writes them. cleaned: makes a text safe to print, and leaves other values alone."""

    def __init__(self, decoder: Decoder, records: list[Any], cleaned: Callable[[Any], Any]) -> None:
        self._decoder, self._records, self._cleaned = decoder, records[:MAX_EXCEPTIONS], cleaned
        self._made: dict[int, Exception | None] = {}

    def first(self) -> Exception | None:
        errors = [self._exception(number) for number in range(len(self._records))]
        for error, record in zip(errors, self._records, strict=True):
            if error is not None:
                link(error, {key: errors[number] for key, number in record["nested"].items()})
        return errors[0]

    def _exception(self, number: int) -> Exception | None:
        if number not in self._made:
            # A group that contains itself finds nothing.
            self._made[number] = None
            self._made[number] = self._create(self._records[number])
        return self._made[number]

    def _create(self, record: dict[str, Any]) -> Exception | None:
        arguments = tuple(map(self._cleaned, tuple.__iter__(record["arguments"])))
        attributes = {name: self._cleaned(one) for name, one in dict.items(record["attributes"])}
        if record["members"]:
            arguments = arguments[0], list(map(self._exception, record["members"]))
        if record["errno"]:
            name, is_of_system = record["errno"]
            arguments = translate_errno(name, is_of_system, arguments, attributes)
        notes = [self._cleaned(one) for one in record["notes"] if isinstance(one, str)]
        if omitted := [self._cleaned(one) for one in record["omitted"] if isinstance(one, str)]:
            notes.append(f"These attributes cannot come back from the task: {', '.join(omitted)}.")
        for kind in candidates(self._decoder, record["classes"], is_whole=not record["omitted"]):
            with contextlib.suppress(TypeError):  # a base may be possible
                error = new_exception(kind, arguments)
                fill(error, attributes)
                if notes:
                    vars(error)["__notes__"] = notes
                if kind is not self._decoder.find(*record["classes"][0]):
                    vars(error)[TEXT] = self._cleaned(str.__str__(record["text"]))
                return error
        return None


def early_record(module: str, name: str, arguments: tuple[Any, ...], attributes: dict[str, Any]) -> dict[str, Any]:
    """For the results of release 0.3 and earlier, which describe only this much."""
    text = arguments[0] if arguments and isinstance(arguments[0], str) else ""
    nothing: dict[str, Any] = {"omitted": [], "nested": {}, "members": [], "notes": [], "errno": None}
    return {"classes": [(module, name)], "text": text, "arguments": arguments, "attributes": attributes, **nothing}


def translate_errno(name: str, is_of_system: bool, arguments: tuple[Any, ...], attributes: dict[str, Any]) -> Any:
    """Gives the attributes this machine's number and message, and returns the arguments with them."""
    number = vars(errno).get(name)
    if type(number) is not int:
        return arguments
    old = attributes.get("errno"), attributes.get("strerror")
    attributes["errno"] = number
    if is_of_system:
        attributes["strerror"] = os.strerror(number)
    return (number, attributes["strerror"], *arguments[2:]) if arguments[:2] == old else arguments


def fill(error: Exception, attributes: dict[str, Any]) -> None:
    for name, value in attributes.items():
        set_field(error, name, value)
    if isinstance(error, SyntaxError):
        # Without the brackets, a traceback would read that file on this machine.
        if error.filename is not None and not str.startswith(error.filename, "<"):
            set_field(error, "filename", f"<{error.filename}>")
        if any(abs(one or 0) > MAX_COLUMN for one in (error.offset, error.end_offset)):
            raise ValueError("its line is too long")


def set_field(error: Exception, name: str, value: Any) -> None:
    """Calls no setter. Compiled code may rely on the types of its other fields."""
    if not isinstance(name, str) or is_special(name):
        return
    slot = inspect.getattr_static(type(error), name, None)
    if not isinstance(slot, types.MemberDescriptorType):
        object.__getattribute__(error, "__dict__")[name] = value
    elif "__slots__" in vars(slot.__objclass__) or name in FIELDS.get(slot.__objclass__, ()):
        slot.__set__(error, value)


def link(error: Exception, nested: dict[Any, Exception | None]) -> None:
    """nested: by the position of an argument, or the name of an attribute. None for one that is not rebuilt."""
    fields = vars(BaseException)
    for key, other in nested.items():
        if other is None:
            continue
        if key in LINKS:
            fields[key].__set__(error, other)
        elif type(key) is int:
            arguments = fields["args"].__get__(error)
            fields["args"].__set__(error, (*arguments[:key], other, *arguments[key + 1 :]))
        elif not isinstance(error, SyntaxError):
            set_field(error, key, other)


def add_root_cause(error: BaseException, cause: BaseException) -> None:
    """Puts it at the end of the chain of causes."""
    chain = {id(error)}
    while error.__cause__ is not None and id(error.__cause__) not in chain:
        error = error.__cause__
        chain.add(id(error))
    if error is not cause:
        error.__cause__ = cause
