"""The source of a notebook, or of an IPython session."""

import ast
import re
import sys
from collections.abc import Iterator

# Those of a command, before its code: `%timeit -n 1 -r1 work()`.
OPTIONS = r"^(--?[a-z][\w-]* +(\d+ +)?)+"


def notebook_cells() -> list[str]:
    """The cells that have run, as Python: each magic command is a call with its text."""
    return list(getattr(sys.modules.get("__main__"), "_ih", []))


def magic_sources() -> Iterator[str]:
    """The code that was given to commands such as %time, newest first. IPython keeps no file of it."""
    for cell in reversed(notebook_cells()):
        yield from magic_sources_in(cell)


def magic_sources_in(cell: str) -> Iterator[str]:
    try:
        tree = ast.parse(cell if "_magic(" in cell else "")
    except SyntaxError, ValueError:
        return
    for node in ast.walk(tree):
        match node:
            case ast.Call(ast.Attribute(attr="run_line_magic" | "run_cell_magic"), [*_, ast.Constant(str(text))]):
                source = sys.modules["IPython"].get_ipython().transform_cell(re.sub(OPTIONS, "", text))
                yield source
                yield from magic_sources_in(source)
