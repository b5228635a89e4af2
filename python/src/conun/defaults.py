"""Tells from a module's source, without running it, which values its variables have after a fresh import."""

import ast
import collections
import dataclasses
import enum
import numbers
import types
from collections.abc import Iterator
from typing import Any

from .remote.objects import attributes_of

# The source does not tell the value.
UNKNOWN = object()
# An undecorated `def`.
DEFINED = object()
CONSTRUCTORS = dict, frozendict, list, set, frozenset, tuple, int, float, types.SimpleNamespace
OPERATIONS = ast.Constant, ast.List, ast.Tuple, ast.Set, ast.Dict, ast.BinOp, ast.UnaryOp, ast.Call, ast.Name
SYNTAX = ast.Attribute, ast.keyword, ast.operator, ast.unaryop, ast.Load


def defaults_in(body: list[ast.stmt], loaded: dict[str, Any]) -> dict[str, Any]:
    """For every name that the statements of a module or class bind. loaded: the module's variables."""
    counts = collections.Counter(name for statement in body for name in bound_by(statement))
    found = dict.fromkeys(counts, UNKNOWN)
    known: dict[str, Any] = {kind.__name__: kind for kind in CONSTRUCTORS if kind.__name__ not in loaded}
    known |= {name: one for name, one in loaded.items() if is_constructor(one)}
    for statement in body:
        match statement:
            case ast.Assign([ast.Name(name)], ast.Name(other)) | ast.AnnAssign(ast.Name(name), _, ast.Name(other)):
                if counts[name] == 1:
                    found[name] = known.get(other, loaded.get(other, UNKNOWN))
            case ast.Assign([ast.Name(name)], value) | ast.AnnAssign(ast.Name(name), _, ast.expr() as value):
                if counts[name] == 1 and (default := evaluated(value, known)) is not UNKNOWN:
                    found[name] = default
                    # Other statements may have changed a container by the time that it is used.
                    if isinstance(default, (int, float, str)):
                        known[name] = default
            case ast.FunctionDef(name, decorator_list=[]) if counts[name] == 1:
                found[name] = DEFINED
    return found


def bound_by(node: ast.AST) -> Iterator[str]:
    match node:
        case ast.FunctionDef(name) | ast.AsyncFunctionDef(name) | ast.ClassDef(name) | ast.Name(name, ast.Store()):
            yield name
        case ast.alias(name, alias):
            yield alias or name.partition(".")[0]
        case _:
            for child in ast.iter_child_nodes(node):
                yield from bound_by(child)


def is_constructor(value: Any) -> bool:
    """Whether calling it runs none of the requester's code."""
    if not isinstance(value, type):
        return False
    if not dataclasses.is_dataclass(value):
        return value in CONSTRUCTORS or issubclass(value, enum.Enum) or value.__module__ in ("decimal", "fractions")
    factories = [field.default_factory for field in dataclasses.fields(value)]
    is_generated = getattr(getattr(value.__init__, "__code__", None), "co_filename", None) == "<string>"
    is_simple = all(one is dataclasses.MISSING or is_constructor(one) for one in factories)
    return is_generated and is_simple and not hasattr(value, "__post_init__")


def evaluated(expression: ast.expr, known: dict[str, Any]) -> Any:
    if not all(isinstance(node, (*OPERATIONS, *SYNTAX)) for node in ast.walk(expression)):
        return UNKNOWN
    try:
        return eval(compile(ast.Expression(expression), "", "eval"), {"__builtins__": {}}, known)
    except Exception:  # it uses a name whose value is unknown
        return UNKNOWN


def is_same(default: Any, value: Any) -> bool:
    """Stricter than `==`: types and the order of keys count."""
    if default is value or type(default) is not type(value):
        return default is value
    if isinstance(default, (dict, frozendict)):
        return is_same(list(default.items()), list(value.items()))
    if isinstance(default, (list, tuple)):
        return len(default) == len(value) and all(map(is_same, default, value, strict=True))
    if dataclasses.is_dataclass(default) or isinstance(default, types.SimpleNamespace):
        return is_same(attributes_of(default), attributes_of(value))
    return isinstance(default, (numbers.Number, str, bytes, set, frozenset)) and default == value
