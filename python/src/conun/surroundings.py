"""Finds what a native function expects of this machine, and would miss in a task without an error."""

import ast
import os
import re
import time
from collections.abc import Iterable, Iterator
from pathlib import Path

from .local_paths import ADVICE, is_in_project

SEARCHING = {"glob", "iglob", "rglob", "walk", "exists", "isfile", "isdir", "is_file", "is_dir", "FileNotFoundError"}
READING_TIMES = {"getmtime", "getctime", "st_mtime", "st_mtime_ns", "st_ctime", "filecmp"}
COUNTING_PROCESSORS = {"cpu_count", "process_cpu_count", "sched_getaffinity"}
# Calls that use the local zone, each with the number of arguments up to which it does.
USING_LOCAL_TIME = {"fromtimestamp": 1, "mktime": 1, "localtime": 1, "timestamp": 0, "astimezone": 0}
SEARCHED_BYTES = 2**18
SHORT_STRING = re.compile(rb"\x8c(.)", re.DOTALL)


def texts_in(trees: Iterable[ast.AST], pickles: Iterable[bytes]) -> Iterator[str]:
    """The strings of code, and the short ones of pickles. A pickle may lie within another one."""
    for tree in trees:
        yield from (one.value for one in ast.walk(tree) if isinstance(one, ast.Constant) and isinstance(one.value, str))
    for pickled in pickles:
        for match in SHORT_STRING.finditer(pickled, 0, SEARCHED_BYTES):
            yield pickled[match.end() : match.end() + match[1][0]].decode(errors="replace")


def describe_searched(texts: Iterable[str], names: set[str], modules: set[str], files: tuple[Path, ...]) -> str | None:
    """names: those of the code's variables and attributes. modules: the requester's, whose folders are sent."""
    if not names & SEARCHING:
        return None
    # A pattern or template stands for its folder.
    paths = {re.sub(r"[^/]*[*?%{].*", "", text) for text in texts if len(text) < 256 and text not in modules}
    unsent = (path for path in sorted(paths) if path.strip("./") and is_unsent(path, files))
    return next((f"The function may look for {path}, which is on this machine. {ADVICE}" for path in unsent), None)


def is_unsent(path: str, files: tuple[Path, ...]) -> bool:
    if path.endswith(".py") or not os.path.exists(path):
        return False
    if os.path.isabs(path):
        return is_in_project(path)
    if len(files) != 1:
        whole = Path(os.path.abspath(path))
        return not any(whole.is_relative_to(one) or one.is_relative_to(whole) for one in files)
    places = os.path.normpath(path), re.sub(r"^(\./)?data(/|$)", "", path)
    [only] = files
    return not any((only / one).exists() if only.is_dir() else one == only.name for one in places)


def describe_file_times(names: set[str]) -> str | None:
    if not names & READING_TIMES:
        return None
    return "The function seems to read the times of files, but sent files lose theirs. Pass the times as values."


def describe_processors(names: set[str]) -> str | None:
    if not names & COUNTING_PROCESSORS:
        return None
    return "The function counts processors, and a task has only those of threads=. Pass the number as a value."


def describe_local_time(trees: Iterable[ast.AST]) -> str | None:
    if not time.timezone and not time.daylight:
        return None
    for node in (one for tree in trees for one in ast.walk(tree)):
        match node:
            case ast.Call(ast.Attribute(attr=name), given, []) if len(given) <= USING_LOCAL_TIME.get(name, -1):
                zones = f"Local time is UTC in tasks and {time.tzname[0]} here"
                return f"{zones}, which may change the result of {name}(). Name the zone in the function."
    return None
