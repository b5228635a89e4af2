"""Finds the paths that a rule names without declaring them, as it can on a shared file system."""

import contextlib
import glob
import itertools
import os
import re
import shlex
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import Any

from .paths import workflow_folders

WORD = re.compile(r"""[^\s=<>|;&()'"`,:]+""")
QUOTED = re.compile(r"""(?<=")[^"\n]+(?=")|(?<=')[^'\n]+(?=')""")
APPENDS_TO = re.compile(rf">>\s*({WORD.pattern})")
MAX_PATH_LENGTH = 1024
# Of all files in a folder or behind a pattern. Such a name may serve only to reach the job's own inputs.
MAX_FILES = 1000
MAX_BYTES = 64 * 2**20


def texts_in(value: Any) -> Iterator[str]:
    if isinstance(value, str | Path):
        yield str(value)
    elif isinstance(value, list | tuple | dict):
        for item in value.values() if isinstance(value, dict) else value:
            yield from texts_in(item)


def words_in(texts: Iterable[str]) -> set[str]:
    words: set[str] = set()
    for text in texts:
        words.update([text, *WORD.findall(text)])
        with contextlib.suppress(ValueError):
            words.update(shlex.split(text))
    return words


def literals_in(source: str) -> set[str]:
    return set(QUOTED.findall(source))


def only_appended_in(command: str) -> set[str]:
    """The files that a command adds to without reading them, such as a log that all jobs share."""
    others = WORD.findall(APPENDS_TO.sub("", command))
    return {os.path.normpath(path) for path in APPENDS_TO.findall(command) if path not in others and "$" not in path}


def is_below(path: str, folders: Iterable[str]) -> bool:
    return any(Path(os.path.abspath(path)).is_relative_to(os.path.abspath(folder)) for folder in folders)


def own_paths(job: Any, words: Iterable[str]) -> list[str]:
    """The words that can be paths of the workflow. Other absolute paths, such as /usr/bin/env, are the task's own."""
    folders = workflow_folders(job)
    plain = {os.path.normpath(word) for word in words if 0 < len(word) < MAX_PATH_LENGTH and word.isprintable()}
    return sorted(path for path in plain if not os.path.isabs(path) or is_below(path, folders))


def paths_in_config(job: Any, config: dict[Any, Any], code: str) -> dict[str, list[str]]:
    """For each entry of `config` whose key the code names, the texts in it that can be paths."""
    words = set(re.findall(r"[\w.-]+", code))
    return {f"config[{key!r}]": own_paths(job, texts_in(value)) for key, value in config.items() if key in words}


def few_small_files(paths: Iterable[str]) -> list[str] | None:
    """None if they are too many or too large."""
    files = list(itertools.islice(filter(os.path.isfile, paths), MAX_FILES + 1))
    return files if len(files) <= MAX_FILES and sum(map(os.path.getsize, files)) <= MAX_BYTES else None


def files_named_by(path: str, written: list[str], is_new: Callable[[str], bool]) -> list[str] | None:
    """None for a folder or pattern with too much behind it. written: the job's outputs, whose folders are not sent."""
    if os.path.isfile(path):
        return [path]
    if not os.path.isdir(path):
        is_pattern = glob.escape(path) != path and re.search(r"\w", re.sub(r"\[.*?\]", "", path))
        return few_small_files(filter(is_new, glob.iglob(path))) if is_pattern else []
    if any(is_below(one, [path]) for one in [".", *written]):
        return []
    if not any(Path(path).iterdir()):
        return [path]
    return few_small_files(filter(is_new, glob.iglob(f"{glob.escape(path)}/**", recursive=True)))


def modules_beside(script: str) -> list[str]:
    """What a file of code may include: its Python package, or else the files of its type in its folder."""
    path = Path(script)
    packages = list(itertools.takewhile(lambda folder: (folder / "__init__.py").is_file(), path.parents))
    is_in_package = packages and path.suffix == ".py"
    modules = packages[-1].rglob("*.py") if is_in_package else path.parent.glob(f"[!.]*{path.suffix}")
    return sorted(few_small_files(map(str, modules)) or [])
