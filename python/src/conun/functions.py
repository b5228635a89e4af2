"""Finds the text of a function. Bytecode belongs to one version of Python, and workers have another."""

import __future__

import ast
import contextlib
import copy
import functools
import os
from collections.abc import Iterator
from types import CodeType
from typing import Any

from .edits import source_of

Function = ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda


def definition_of(code: CodeType) -> tuple[Function, str] | None:
    """With the name of the class that it stands in."""
    source, placed = source_of(code)
    found = [one for one in functions_in(source) if is_at(one[0], placed)]
    return found[-1] if found else None


@functools.lru_cache(maxsize=256)
def text_of(code: CodeType, definition: Function, holder: str) -> tuple[str, tuple[str, ...], str, int, int]:
    """Arguments of `compiled`: the function alone, for a job is public, within one that has its free variables."""
    node = bare(definition)
    free = [name for name in code.co_freevars if name != "__class__"]
    outer: Any = ast.parse(f"def _outer_({', '.join(free)}): pass").body[0]
    outer.body = [ast.copy_location(ast.Expr(node), node) if isinstance(node, ast.Lambda) else node]
    first = outer.body[0]
    if holder:
        wrapper: Any = ast.parse(f"class {holder}: pass").body[0]
        wrapper.body, outer.body = outer.body, [wrapper]
    bound = holder or code.co_name
    if bound.isidentifier() and bound not in free:
        outer.body.insert(0, ast.Global([bound]))
    path = "_outer_", *([holder] if holder else []), code.co_name
    flags = code.co_flags & __future__.annotations.compiler_flag
    return spaced(outer, first), path, os.path.basename(code.co_filename), node.lineno, flags


def bare(definition: Function) -> Function:
    """Without what has been evaluated already: defaults, annotations and decorators."""
    node: Any = copy.deepcopy(definition)
    node.args.defaults, node.args.kw_defaults = [], [None] * len(node.args.kwonlyargs)
    for argument in ast.iter_child_nodes(node.args):
        if isinstance(argument, ast.arg):
            argument.annotation = None
    node.decorator_list, node.returns, node.type_params = [], None, []
    made: Function = node
    return made


def spaced(tree: ast.AST, first: ast.stmt) -> str:
    """Its text, with statements as far below the first one as at home: errors name their lines."""
    text = ast.unparse(tree)
    before, after = ([one for one in ast.walk(it) if isinstance(one, ast.stmt)] for it in (tree, ast.parse(text)))
    start = before.index(first)
    shift = first.lineno - after[start].lineno
    places = sorted((new.lineno, old.lineno - shift) for new, old in zip(after[start:], before[start:], strict=True))
    # As in `if done: return`, which takes two lines in the text.
    with contextlib.suppress(SyntaxError):
        joined = moved_lines(text, places, may_join=True)
        if ast.dump(ast.parse(joined)) == ast.dump(ast.parse(text)):
            return joined
    return moved_lines(text, places, may_join=False)


def moved_lines(text: str, places: list[tuple[int, int]], may_join: bool) -> str:
    """places: the numbers that lines have, and those that they should get."""
    lines = [f"\n{line}" for line in text.split("\n")]
    shift = 0
    for now, wanted in places:
        gap = max(-1 if may_join else 0, wanted - now - shift)
        if gap < 0:
            lines[now - 1] = (" " if lines[now - 2].endswith(":") else "; ") + lines[now - 1].lstrip()
        else:
            lines[now - 1] = "\n" * gap + lines[now - 1]
        shift += gap
    return "".join(lines)[1:]


def imports_in(node: ast.AST, is_tried: bool = False) -> Iterator[tuple[str, bool]]:
    """Statements that import, each with whether it stands in a `try`."""
    if isinstance(node, ast.Import) or (isinstance(node, ast.ImportFrom) and not node.level):
        yield ast.unparse(node), is_tried
    for child in ast.iter_child_nodes(node):
        yield from imports_in(child, is_tried or (isinstance(node, ast.Try) and bool(node.handlers)))


@functools.lru_cache(maxsize=16)
def functions_in(source: str) -> list[tuple[Function, str]]:
    """Outer ones first."""
    try:
        queue: list[tuple[ast.AST, str]] = [(ast.parse(source), "")]
    except SyntaxError:
        return []
    for node, holder in queue:
        name = node.name if isinstance(node, ast.ClassDef) else holder
        queue.extend((child, name) for child in ast.iter_child_nodes(node))
    return [(node, holder) for node, holder in queue if isinstance(node, Function)]


def is_at(node: Function, code: CodeType) -> bool:
    if not isinstance(node, ast.Lambda):
        first = node.decorator_list[0] if node.decorator_list else node
        return (node.name, first.lineno) == (code.co_name, code.co_firstlineno)
    if (code.co_name, code.co_firstlineno) != ("<lambda>", node.lineno):
        return False
    # A line may have several: the instructions of each lie in its own body.
    body = node.body
    begin, end = (body.lineno, body.col_offset), (body.end_lineno, body.end_col_offset)
    places = [((line, column), (last, to)) for line, last, column, to in code.co_positions() if column or to]
    whole = (node.lineno, node.col_offset), (node.end_lineno, node.end_col_offset)
    inner = [place for place in places if place != whole]
    return bool(inner) and all(begin <= since and until <= end for since, until in inner)
