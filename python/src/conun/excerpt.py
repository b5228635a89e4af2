"""Cuts a module down to what some of its names need: each task compiles what it imports, and pays for that."""

import ast
import functools
import textwrap


@functools.lru_cache(maxsize=16)
def excerpt(source: str, names: frozenset[str]) -> str:
    """The module's first words, which hold its licence, stay as a comment."""
    tree, wanted = ast.parse(source), set(names)
    left = {statement: defined_by(statement) for statement in tree.body}
    while needed := [statement for statement, defined in left.items() if defined & wanted]:
        for statement in needed:
            wanted.update(node.id for node in ast.walk(statement) if isinstance(node, ast.Name))
            del left[statement]
    kept = [ast.unparse(statement) for statement in tree.body if statement not in left]
    return "\n".join([textwrap.indent(ast.get_docstring(tree) or "", "# "), *kept])


def defined_by(node: ast.AST) -> set[str]:
    match node:
        case ast.FunctionDef(name=name) | ast.ClassDef(name=name) | ast.Name(id=name, ctx=ast.Store()):
            return {name}
        case ast.alias():
            return {node.asname or node.name}
    return {name for child in ast.iter_child_nodes(node) for name in defined_by(child)}
