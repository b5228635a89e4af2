"""Prints the public API of the importable `conun` package as JSON, in the form that python.ts declares."""

import dis
import inspect
import json
from collections.abc import Iterator
from typing import Any

import conun

PROTOCOLS = {"__aenter__", "__aexit__", "__aiter__", "__enter__", "__exit__", "__getitem__", "__iter__", "__len__"}


def describe_parameter(parameter: inspect.Parameter) -> dict[str, str]:
    default = {} if parameter.default is parameter.empty else {"default": repr(parameter.default)}
    return {"name": parameter.name, "kind": parameter.kind.name, **default}


def describe(name: str, value: Any) -> Iterator[tuple[str, dict[str, Any]]]:
    if inspect.isfunction(value):
        kind = "coroutine" if inspect.iscoroutinefunction(value) else "function"
        parameters = inspect.signature(value).parameters.values()
        yield name, {"kind": kind, "parameters": [describe_parameter(one) for one in parameters]}
    elif inspect.isclass(value):
        yield name, {"kind": "class", "bases": {base.__name__: True for base in value.__mro__[1:]}}
        for key, member in members(value):
            # Callers construct exceptions; instances of the other classes come from the library.
            if not key.startswith("_") or key in PROTOCOLS or (key == "__init__" and issubclass(value, Exception)):
                yield from describe(f"{name}.{key}", member)
    else:
        yield name, {"kind": "attribute"}


def members(cls: type) -> Iterator[tuple[str, Any]]:
    """What the package defines for a class, including the attributes that its constructors set."""
    for base in reversed(cls.__mro__):
        if base.__module__.startswith("conun"):
            yield from ((key, getattr(base, key)) for key in vars(base))
            if inspect.isfunction(constructor := vars(base).get("__init__")):
                yield from ((one.argval, None) for one in dis.Bytecode(constructor) if one.opname == "STORE_ATTR")


api = dict(entry for name in conun.__all__ for entry in describe(f"conun.{name}", getattr(conun, name)))
print(json.dumps(api, sort_keys=True))
