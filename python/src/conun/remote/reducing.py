"""Takes any object apart by pickle's protocol, for `allow_pickle`.

A pickle's own bytes would hide floats from the tolerance of spot checks, and hold padding and addresses.
"""

import collections
import copyreg
import dis
import functools
import importlib
import marshal
import pickle
import sys
import types
from collections.abc import Iterator
from typing import Any

from .making import fill_object, library_value
from .objects import SENT_NAME, name_of

Parts = tuple[Any, ...]
FUNCTION_ATTRIBUTES = "__defaults__", "__kwdefaults__", "__name__", "__qualname__", "__module__", "__doc__"


def reduced(value: Any) -> tuple[Parts, Parts]:
    """The parts that create it, and those that fill it."""
    try:
        reduction = reduction_of(value)
    except Exception as error:
        raise TypeError(f"A {type(value).__name__} cannot come back: {error}.") from None
    if isinstance(reduction, str):
        module = getattr(value, "__module__", None) or pickle.whichmodule(value, reduction)  # type: ignore[attr-defined]
        return ("global", module, reduction), ()
    make, arguments, state, items, pairs, setter = (*reduction, None, None, None, None)[:6]
    entries = [one for pair in pairs or () for one in pair]
    return ("object", make, list(arguments or ())), (list(items or ()), entries, state, setter)


def reduction_of(value: Any) -> Any:
    if isinstance(value, type):
        if SENT_NAME in vars(value) or is_importable(value):
            return name_of(value)[1]
        if name := next((name for name, one in vars(types).items() if one is value), None):
            return getattr, (types, name)
        raise TypeError(f"define the class {value.__qualname__} outside of the function")
    match value:
        case types.FunctionType():
            is_in_script = value.__module__ == "__main__" and "<" not in value.__qualname__
            return value.__qualname__ if is_in_script or is_importable(value) else function_reduction(value)
        case types.CellType():
            return types.CellType, (), {"cell_contents": value.cell_contents}, None, None, fill_object
        case types.ModuleType():
            return importlib.import_module, (value.__name__,)
    if str(type(value).__module__).partition(".")[0] == "torch":
        from .tensors import is_dense, tensor_parts

        if is_dense(value):
            return library_value, tensor_parts(value), dict(vars(value)), None, None, fill_object
    # Its own reduction drops attributes, and fails on a cycle.
    if type(value).__reduce__ is vars(collections.Counter)["__reduce__"]:
        return type(value), (), dict(vars(value)) or None, None, value.items()
    registered = copyreg.dispatch_table.get(type(value))
    return registered(value) if registered else value.__reduce_ex__(4)


def is_importable(value: Any) -> bool:
    path = value.__qualname__.split(".")
    return (
        functools.reduce(lambda one, name: getattr(one, name, None), path, sys.modules.get(value.__module__)) is value
    )


def function_reduction(function: types.FunctionType) -> Parts:
    """A lambda or a nested function, with the variables that it uses."""
    names = ["__name__", "__package__", *global_names(function.__code__)]
    variables = {name: function.__globals__[name] for name in names if name in function.__globals__}
    attributes = {name: getattr(function, name) for name in FUNCTION_ATTRIBUTES} | vars(function)
    # Later versions of the format depend on reference counts.
    arguments = sys.implementation.cache_tag, marshal.dumps(function.__code__, 2), list(function.__closure__ or ())
    return make_function, arguments, (variables, attributes), None, None, fill_function


def global_names(code: types.CodeType) -> Iterator[str]:
    yield from (one.argval for one in dis.get_instructions(code) if one.opname in ("LOAD_GLOBAL", "LOAD_NAME"))
    for constant in code.co_consts:
        if isinstance(constant, types.CodeType):
            yield from global_names(constant)


def make_function(python: str, code: bytes, cells: list[types.CellType]) -> types.FunctionType:
    if python != sys.implementation.cache_tag:
        raise ValueError(f"it holds a lambda or nested function of {python}: define that at the top level")
    return types.FunctionType(marshal.loads(code), {"__builtins__": __builtins__}, closure=tuple(cells))


def fill_function(function: types.FunctionType, state: tuple[dict[str, Any], dict[str, Any]]) -> None:
    variables, attributes = state
    function.__globals__.update(variables)
    fill_object(function, attributes)


def fill_reduced(made: Any, items: list[Any], entries: list[Any], state: Any, setter: Any) -> None:
    """As pickle does."""
    if items and hasattr(made, "extend"):
        made.extend(items)
    else:
        for item in items:
            made.append(item)
    for key, item in zip(entries[::2], entries[1::2], strict=True):
        made[key] = item
    if state is None:
        return
    if setter := setter or getattr(type(made), "__setstate__", None):
        setter(made, state)
        return
    attributes, slots = state if isinstance(state, tuple) else (state, None)
    if attributes is made:
        object.__setattr__(made, "__dict__", made)
    elif attributes:
        vars(made).update(attributes)
    for name, one in (slots or {}).items():
        setattr(made, name, one)
