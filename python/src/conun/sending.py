"""Writes a function and its inputs. Bytecode belongs to one version of Python, so functions go as their text."""

import ast
import dataclasses
import functools
import io
import linecache
import os
import sys
import types
from typing import Any

import cloudpickle

from . import wire
from .errors import CannotTravel

FUNCTIONS = ast.FunctionDef, ast.AsyncFunctionDef, ast.Lambda


class Sender(cloudpickle.Pickler):  # type: ignore[misc]
    """Pickles, and takes down the modules and the classes that it meets."""

    def __init__(self, file: io.BytesIO, modules: set[str], classes: dict[tuple[str, str], type]) -> None:
        super().__init__(file, protocol=5)
        self.modules, self.classes = modules, classes

    def reducer_override(self, value: Any) -> Any:
        if isinstance(value, types.CodeType):
            return wire.compiled, self.text_of(value)
        if isinstance(value, types.ModuleType):
            self.modules.add(value.__name__)
        elif isinstance(value, (type, types.FunctionType)):
            self.modules.add(value.__module__ or "builtins")
        if isinstance(value, type):
            self.classes[value.__module__, value.__qualname__] = value
            if value.__module__ == "__main__" and (dataclasses.is_dataclass(value) or hasattr(value, "_fields")):
                raise CannotTravel(f"{value.__name__} has methods that Python has written: define it in a module beside the script.")
        parts = wire.describe(value)
        if parts is None:
            return super().reducer_override(value)
        self.modules.add(type(value).__module__.partition(".")[0])
        return wire.rebuild, parts

    def text_of(self, code: types.CodeType) -> tuple[str, list[str], str, int]:
        """The function alone, for a job is public; in one that has its free variables, and in its class."""
        found = [one for one in functions_in("".join(linecache.getlines(code.co_filename))) if is_at(one[0], code)]
        if not found:
            raise CannotTravel(f"The text of {code.co_name} cannot be found: define it in a file, or in a notebook's cell.")
        node, holder = found[-1]
        for inner in ast.walk(node):
            if isinstance(inner, ast.Import):
                self.modules.update(alias.name for alias in inner.names)
            elif isinstance(inner, ast.ImportFrom) and inner.module and not inner.level:
                self.modules.add(inner.module)
        # Defaults, annotations and decorators have been evaluated, and travel as values.
        arguments = [*node.args.posonlyargs, *node.args.args, *node.args.kwonlyargs, node.args.vararg, node.args.kwarg]
        for argument in filter(None, arguments):
            argument.annotation = None
        node.args.defaults, node.args.kw_defaults = [], [None] * len(node.args.kwonlyargs)
        if not isinstance(node, ast.Lambda):
            node.decorator_list, node.returns = [], None
        free = [name for name in code.co_freevars if name != "__class__"]
        outer: Any = ast.parse(f"def _outer_({', '.join(free)}): pass").body[0]
        outer.body = [ast.Expr(node) if isinstance(node, ast.Lambda) else node]
        if holder:
            wrapper: Any = ast.parse(f"class {holder}: pass").body[0]
            wrapper.body, outer.body = outer.body, [wrapper]
        bound = holder or code.co_name
        if bound.isidentifier() and bound not in free:
            outer.body.insert(0, ast.Global([bound]))
        path = ["_outer_", *([holder] if holder else []), code.co_name]
        return ast.unparse(outer), path, os.path.basename(code.co_filename), code.co_firstlineno


@functools.lru_cache(maxsize=16)
def functions_in(source: str) -> list[tuple[Any, str]]:
    """The functions of a text, outer ones first, each with the name of the class that it stands in."""
    found = []
    try:
        queue: list[tuple[ast.AST, str]] = [(ast.parse(source), "")]
    except SyntaxError:
        return []
    for node, holder in queue:
        if isinstance(node, FUNCTIONS):
            # Its decorators are taken off when it is sent.
            node.first = min(one.lineno for one in [node, *getattr(node, "decorator_list", [])])  # type: ignore[union-attr]
            found.append((node, holder))
        queue.extend((child, node.name if isinstance(node, ast.ClassDef) else holder) for child in ast.iter_child_nodes(node))
    return found


def is_at(node: Any, code: types.CodeType) -> bool:
    if getattr(node, "name", "<lambda>") != code.co_name or node.first != code.co_firstlineno:
        return False
    if not isinstance(node, ast.Lambda):
        return True
    # A line may have several: all of its instructions lie in its own text.
    begin, end = (node.lineno, node.col_offset), (node.end_lineno, node.end_col_offset)
    places = [(line, column, last, to) for line, last, column, to in code.co_positions() if column or to]
    return all(begin <= place[:2] and place[2:] <= end for place in places)


def pickled(value: Any, what: str, modules: set[str], classes: dict[tuple[str, str], type]) -> bytes:
    file = io.BytesIO()
    try:
        Sender(file, modules, classes).dump(value)
    except CannotTravel:
        raise
    except Exception as error:
        raise CannotTravel(f"{what} cannot be sent: {error}. Open files, locks and connections stay at home.") from error
    return file.getvalue()


def home() -> str:
    """The folder of the script; that in which a notebook runs."""
    file = getattr(sys.modules["__main__"], "__file__", None)
    return os.path.dirname(os.path.abspath(file)) if file else os.getcwd()
