"""Finds code that reads environment variables. Tasks do not get the requester's, which may hold secrets."""

import ast
import os
from collections.abc import Iterable, Iterator

ADVICE = "Tasks do not get your environment: read it outside the function, and pass the value."


def describe_environment(trees: Iterable[ast.AST], pickles: list[bytes]) -> str | None:
    """A warning, unless the code reads only variables that are not set here either."""
    keys = {key for tree in trees for key in keys_read(tree)}
    names = {key for key in keys if key is not None and key in os.environ}
    if None in keys:
        sent = b"".join(pickles)
        names.update(name for name in os.environ if is_in_pickle(name, sent))
    if names:
        return f"The function or its modules read the environment variable {', '.join(sorted(names))}. {ADVICE}"
    return f"The function or its modules read environment variables. {ADVICE}" if None in keys else None


def is_in_pickle(text: str, pickled: bytes) -> bool:
    """A pickle has a short string behind its length."""
    data = os.fsencode(text)
    return 1 < len(data) < 256 and bytes([len(data)]) + data in pickled


def keys_read(node: ast.AST) -> Iterator[str | None]:
    """None where the name is computed."""
    match node:
        case ast.Subscript(value, _, ast.Store() | ast.Del()) if is_environment(value):
            pass
        case ast.Subscript(value, key) | ast.Compare(key, _, [value]) if is_environment(value):
            yield constant(key)
        case ast.Call(ast.Attribute(value, method), arguments) if is_environment(value):
            if method not in ("setdefault", "update"):
                yield constant(arguments[0]) if arguments else None
        case ast.Call(ast.Name("getenv") | ast.Attribute(attr="getenv"), [key, *_]):
            yield constant(key)
        case _ if is_environment(node):
            yield None
        case _:
            for child in ast.iter_child_nodes(node):
                yield from keys_read(child)


def is_environment(node: ast.AST) -> bool:
    return getattr(node, "id", None) == "environ" or getattr(node, "attr", None) == "environ"


def constant(node: ast.AST) -> str | None:
    return node.value if isinstance(node, ast.Constant) and isinstance(node.value, str) else None
