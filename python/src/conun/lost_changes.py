"""Finds outer variables in which a function collects something for its caller. A task changes only its own copy."""

import ast
from collections.abc import Iterable

COLLECTING = {"append", "extend", "insert", "add", "update"}


def changed_by(statement: ast.AST) -> ast.Name | None:
    """The variable in `found.append(x)`, `totals[key] = x` or `count += 1`."""
    match statement:
        case ast.Expr(ast.Call(ast.Attribute(target, method))) if method in COLLECTING:
            pass
        case ast.AugAssign(target) | ast.Assign([target]):
            pass
        case _:
            return None
    while isinstance(target, ast.Subscript):
        target = target.value
    return target if isinstance(target, ast.Name) else None


def local_names(nodes: list[ast.AST]) -> set[str]:
    assigned = {one.id for one in nodes if isinstance(one, ast.Name) and isinstance(one.ctx, ast.Store)}
    parameters = {one.arg for one in nodes if isinstance(one, ast.arg)}
    outer = {name for one in nodes if isinstance(one, (ast.Global, ast.Nonlocal)) for name in one.names}
    return (assigned | parameters) - outer


def describe_lost_changes(definitions: Iterable[ast.AST]) -> str | None:
    """A variable that the code also reads, such as a cache, serves the task itself."""
    changed: set[str] = set()
    read: set[str] = set()
    for definition in definitions:
        nodes = list(ast.walk(definition))
        targets = set(filter(None, map(changed_by, nodes)))
        changed |= {one.id for one in targets} - local_names(nodes)
        read |= {one.id for one in nodes if isinstance(one, ast.Name) and one not in targets}
    if lost := changed - read:
        return f"The function changes {min(lost)}, but each task has its own copy. Return what you need instead."
    return None
