"""Makes code of a function that has travelled as text."""

import functools
from types import CodeType


# A kept process gets the same functions with each task.
@functools.lru_cache(maxsize=256)
def compiled(source: str, path: tuple[str, ...], file: str, line: int, flags: int) -> CodeType:
    """path: the names of what it is wrapped in, and its own."""
    code = compile(source, file, "exec", flags)
    for name in path:
        code = next(one for one in code.co_consts if isinstance(one, CodeType) and one.co_name == name)
    return moved(code, line - code.co_firstlineno)


def moved(code: CodeType, lines: int) -> CodeType:
    inner = tuple(moved(one, lines) if isinstance(one, CodeType) else one for one in code.co_consts)
    return code.replace(co_firstlineno=code.co_firstlineno + lines, co_consts=inner)
