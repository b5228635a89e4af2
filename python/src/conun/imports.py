"""Finds the third-party modules that a task imports, and how much it depends on each."""

import ast
import enum
import sys
from collections.abc import Container, Iterable, Iterator

from .modules import Source, imported_by

ALWAYS_THERE = {*sys.stdlib_module_names, "__main__", "__mp_main__", "conun"}


class Need(enum.IntEnum):
    # In a `try` block.
    TRIED = 1
    # In a function or branch that may not run.
    POSSIBLE = 2
    CERTAIN = 3


def third_party_imports(
    statements: Iterable[tuple[str, bool]], sources: Iterable[Source], own: Container[str]
) -> dict[str, Need]:
    """By dotted name. statements: those of the task's script, each with whether it may fail."""
    by_module = {source.module: source for source in sources}
    queue = [
        found
        for statement, is_tried in statements
        for found in needs_in(ast.parse(statement), (), Need.TRIED if is_tried else Need.CERTAIN)
    ]
    needs: dict[str, Need] = {}
    for name, need in queue:
        if needs.get(name, 0) >= need:
            continue
        needs[name] = need
        if source := by_module.get(name):
            queue.extend(needs_in(source.tree, source.path.parent.parts, need))
        if "." in name and root_of(name) in own:
            queue.append((name.rpartition(".")[0], need))
    foreign = [name for name in sorted(needs) if root_of(name) not in own and root_of(name) not in ALWAYS_THERE]
    return {name: needs[name] for name in foreign}


def root_of(module: str) -> str:
    return module.partition(".")[0]


def needs_in(node: ast.AST, package: tuple[str, ...], need: Need) -> Iterator[tuple[str, Need]]:
    children = list(ast.iter_child_nodes(node))
    match node:
        case ast.Import() | ast.ImportFrom() | ast.Call():
            if getattr(node, "is_lazy", False):
                need = min(need, Need.POSSIBLE)
            yield from ((".".join(parts).removesuffix(".*"), need) for parts in imported_by(node, package))
            return
        case ast.If(test) if ast.unparse(test) in ("TYPE_CHECKING", "typing.TYPE_CHECKING", "__name__ == '__main__'"):
            children = list(node.orelse)
        case ast.Try(handlers=[_, *_]):
            need = Need.TRIED
        case ast.stmt():
            need = min(need, Need.POSSIBLE)
    for child in children:
        yield from needs_in(child, package, need)
