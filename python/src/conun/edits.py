"""Finds the source that a loaded function was compiled from: its file may have been saved again since."""

import __future__

import ast
import bisect
import dis
import functools
import importlib.util
import inspect
import linecache
import marshal
import os
import sys
import warnings
from collections.abc import Iterable, Iterator
from pathlib import Path
from types import CodeType
from typing import Any

from .errors import CannotTravel
from .modules import Source
from .notebook import magic_sources

# The script as it was when it imported this package, so that it can be edited while it runs.
SCRIPT = getattr(sys.modules.get("__main__"), "__file__", None) or ""
SCRIPT_SOURCE = "".join(linecache.getlines(SCRIPT))
# These differ between a whole file and a cell of it, or with the layout of lines.
IGNORED = {"NOP", "EXTENDED_ARG", "PUSH_NULL"}
BYTECODE_HEADER = 16
ADVICE = "Restart Python or reload the module, so that tasks run the same code as this process."


class SourceChanged(CannotTravel):
    """The file of a function no longer holds the code that is loaded."""


def source_of(code: CodeType) -> tuple[str, CodeType]:
    """The text of its file, and the same code with the line numbers that it has there."""
    file = code.co_filename
    linecache.checkcache(file)
    current = "".join(linecache.getlines(file))
    entry: Any = linecache.cache.get(file, ())
    is_on_disk = len(entry) == 4 and entry[1] is not None
    # pytest rewrites functions that assert, and gives them names that no source can have.
    is_rewritten = any(name.startswith("@") for one in nested(code) for name in one.co_names)
    if not current and (found := matching(code, magic_sources(), "co_name")):
        return found
    if not is_on_disk or is_rewritten:
        return current, code
    if found := matching(code, [SCRIPT_SOURCE, current] if file == SCRIPT else [current], "co_qualname"):
        return found
    raise SourceChanged(f"{file} has been edited since {code.co_qualname} was loaded. {ADVICE}")


def matching(code: CodeType, sources: Iterable[str], name: str) -> tuple[str, CodeType] | None:
    """The first source with the same code. name: the attribute that identifies it."""
    for source in sources:
        codes = codes_in(source, code.co_flags & __future__.annotations.compiler_flag)
        named = [one for one in codes if getattr(one, name) == getattr(code, name)]
        if code in named:
            return source, code
        wanted = fingerprint(code)
        if same := [one for one in named if fingerprint(one) == wanted]:
            return source, min(same, key=lambda one: abs(one.co_firstlineno - code.co_firstlineno))
    return None


def describe_edit(source: Source) -> str | None:
    """Names an edit outside of functions. Only the bytecode that Python cached on import shows it."""
    try:
        cached = bytecode_of(source).read_bytes()
    except OSError:
        return None
    if not cached.startswith(importlib.util.MAGIC_NUMBER):
        return None
    loaded, current = marshal.loads(cached[BYTECODE_HEADER:]), codes_in(source.content, 0)[:1]
    if loaded in current or fingerprint(loaded) in map(fingerprint, current):
        return None
    return f"{source.path} has been edited since it was imported, and tasks get the new text. {ADVICE}"


def renews_bytecode(source: Source) -> bool:
    """Whether importing the module has cached its bytecode. Otherwise the cache may be older than what is loaded."""
    return not sys.dont_write_bytecode and os.access(bytecode_of(source).parent, os.W_OK)


def bytecode_of(source: Source) -> Path:
    """Raises FileNotFoundError if the module was not imported from a file."""
    cached = getattr(getattr(sys.modules.get(source.module), "__spec__", None), "cached", None)
    if cached is None:
        raise FileNotFoundError(source.path)
    return Path(cached)


def nested(code: CodeType) -> Iterator[CodeType]:
    """The code, and that of the functions and classes within it."""
    yield code
    for one in code.co_consts:
        if isinstance(one, CodeType):
            yield from nested(one)


@functools.lru_cache(maxsize=16)
def codes_in(source: str | bytes, flags: int) -> list[CodeType]:
    try:
        with warnings.catch_warnings(action="ignore"):
            return list(nested(compile(source, "", "exec", flags | ast.PyCF_ALLOW_TOP_LEVEL_AWAIT, dont_inherit=True)))
    except SyntaxError, ValueError:
        return []


def fingerprint(code: CodeType) -> list[object]:
    """What code does, wherever it is in its file."""
    kept = [one for one in dis.get_instructions(code) if one.opname not in IGNORED]
    offsets = [one.offset for one in kept]

    def argument(one: dis.Instruction) -> object:
        if one.opcode in dis.hasjump:
            return bisect.bisect_left(offsets, one.argval)
        if isinstance(one.argval, CodeType):
            return fingerprint(one.argval)
        return type(one.argval), one.argval if isinstance(one.argval, (int, frozenset)) else repr(one.argval)

    return [
        code.co_varnames,
        code.co_argcount,
        code.co_flags & (inspect.CO_VARARGS | inspect.CO_VARKEYWORDS),
        *[(one.opname, argument(one)) for one in kept],
    ]
