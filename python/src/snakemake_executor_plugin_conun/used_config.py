"""Reduces `config` to the entries that a job's code can read, so that no other secret leaves this machine."""

import dis
import re
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from types import CodeType
from typing import Any

from .comments import without_comments
from .mentions import few_small_files, modules_beside

# The keys that lead to an entry. Without any, the code may read all of `config`.
Keys = tuple[Any, ...]

CONFIG = r"\bsnakemake\s*[.@_]\s*config\b"
ALIAS = re.compile(rf"(?m)^(\w+)\s*(?:=|<-)\s*{CONFIG}[ \t]*$")
# The whole object, which other code may get as an argument.
SNAKEMAKE = re.compile(
    r"""\bsnakemake as\b|(?<![\w./-])(?<!import )(?<!from )(?<!exists\(.)snakemake\b(?!\s*[.@]|['"] (not )?in\b)"""
)
# Code that is loaded in these ways sees the script's variables.
INCLUDES = re.compile(
    r"\b(source|include|render\w*|knit\w*|(?<!\.)(exec|eval)|run_path|import_module)\s*[()]"
    r"|(^|[;&|])\s*(source|\.)\s+[^=<\s]",
    re.MULTILINE,
)
# `["key"]`, `[["key"]]` and `.get("key")`; `$key` in R, and `[key]` in Bash.
QUOTED_KEY = r"""\[\[?\s*["']([^"'\\${}]+)["']\s*\]\]?|\.get\(\s*["']([^"'\\]+)["']\s*(?=[,)])"""
KEY = {"r": rf"{QUOTED_KEY}|\$([\w.]+)", "bash": rf"{QUOTED_KEY}|\[(\w+)\]"}
IN_TEMPLATE = re.compile(r"\{config\b((?:\[[^\]]+\])*)")

# Among a task's files.
UNNAMED_FILE = "unnamed-config"
UNNAMED_SECRET = (
    "Its code may read any entry of `config`, and one that it does not name looks like a secret. "
    'Read entries by their names, as in config["threads"], or pass them as `params:`. '
    f"To send the secret on purpose, add --conun-allow-secret {UNNAMED_FILE}."
)


def keys_after(code: str, start: int, language: str) -> Keys:
    key, keys = re.compile(KEY.get(language, QUOTED_KEY)), []
    while found := key.match(code, start):
        keys.append(found[found.lastindex or 0])
        start = found.end()
    return tuple(keys)


def with_included(code: str, script: Path, language: str) -> str:
    """The script's code, and that of the files beside it or in its packages which it names."""
    words = set(re.findall(r"\w+", code))
    packages = [one for one in script.parent.iterdir() if one.name in words and one.is_dir()]
    inner = few_small_files(str(file) for one in packages for file in one.rglob("*.py")) if language == "python" else []
    others = {Path(path) for path in [*modules_beside(str(script)), *(inner or [])]} - {script}
    while named := {one for one in others if re.search(rf"\b{re.escape(module_name(one))}\b", code)}:
        others -= named
        code = "\n".join([code, *(without_comments(one.read_text(errors="replace"), language) for one in named)])
    return code


def module_name(file: Path) -> str:
    return file.parent.name if file.stem == "__init__" else file.stem


def keys_in_script(code: str, language: str, is_wrapper: bool) -> list[Keys]:
    """A wrapper passes its object only to libraries that know nothing of this workflow."""
    if not is_wrapper and (INCLUDES.search(code) or (language != "bash" and SNAKEMAKE.search(code))):
        return [()]
    uses = "|".join([CONFIG, *(rf"\b{name}\b" for name in ALIAS.findall(code))])
    code = ALIAS.sub("", code)
    return [keys_after(code, found.end(), language) for found in re.finditer(uses, code)]


def keys_in_function(code: CodeType) -> Iterator[Keys]:
    steps = [one for one in dis.get_instructions(code) if one.opname not in ("EXTENDED_ARG", "NOP")]
    for number, step in enumerate(steps):
        if step.opname in ("LOAD_GLOBAL", "LOAD_NAME") and step.argval == "config":
            yield keys_loaded_by(steps[number + 1 :])
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from keys_in_function(constant)
        elif isinstance(constant, str):
            yield from (tuple(re.findall(r"[^\[\]]+", keys)) for keys in IN_TEMPLATE.findall(constant))


def keys_loaded_by(steps: list[dis.Instruction]) -> Keys:
    """steps: the instructions that follow the loading of `config`."""
    names = ["[]" if one.argrepr == "[]" else one.opname for one in steps[:4]]
    match names:
        case ["LOAD_CONST", "[]", *_]:
            return steps[0].argval, *keys_loaded_by(steps[2:])
        case ["LOAD_ATTR", "LOAD_CONST", *rest] if steps[0].argval == "get":
            has_plain_key = rest[:1] == ["CALL"] or rest in (["LOAD_CONST", "CALL"], ["LOAD_SMALL_INT", "CALL"])
            return (steps[1].argval,) if has_plain_key else ()
    return ()


def reduced(value: Any, used: Iterable[Keys], matches_start: bool = False) -> Any:
    """matches_start: in R, the beginning of a name stands for it."""
    used = list(used)
    if () in used or not isinstance(value, Mapping):
        return value

    def is_named(name: Any, key: Any) -> bool:
        return str(name) == str(key) or (matches_start and key not in value and str(name).startswith(str(key)))

    inner = {name: [keys[1:] for keys in used if is_named(name, keys[0])] for name in value}
    return {name: reduced(value[name], keys, matches_start) for name, keys in inner.items() if keys}


def unnamed_settings(value: Any, words: set[str], name: str = "") -> Iterator[str]:
    """As lines of `NAME=VALUE`, the texts in `config` whose keys are not among the words of the code."""
    if isinstance(value, Mapping):
        for key, item in value.items():
            yield from unnamed_settings(item, words, str(key))
    elif isinstance(value, list | tuple):
        for item in value:
            yield from unnamed_settings(item, words, name)
    elif isinstance(value, str) and name not in words:
        yield f"{name}={value}\n"


def write_unnamed(lines: list[str], folder: Path) -> str:
    """The command refuses an environment file with a likely secret. Behind a link, excluding `*.env` misses it."""
    link = folder / UNNAMED_FILE
    file = link.with_suffix(".env")
    file.write_text("".join(lines), errors="replace")
    try:
        link.symlink_to(file.name)
    except OSError:  # The file system has no links.
        return str(file)
    return str(link)
