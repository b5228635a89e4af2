"""Gives the task's `__main__` the functions and classes of the requester's script, so that pickle finds them."""

import sys
from typing import Any

_definitions: dict[str, Any] = {}


def note_definition(value: Any) -> Any:
    if value.__module__ == "__main__" and value.__qualname__.isidentifier():
        _definitions[value.__qualname__] = value
        vars(sys.modules["__main__"]).setdefault("__getattr__", find_definition)
    return value


def find_definition(name: str) -> Any:
    if name not in _definitions:
        raise AttributeError(f"module '__main__' has no attribute {name!r}")
    return _definitions[name]


def prefer_fork() -> None:
    """From Python 3.14 on, that is no longer the default."""
    if context := sys.modules.get("multiprocessing.context"):
        context._default_context._default_context = context._concrete_contexts["fork"]
