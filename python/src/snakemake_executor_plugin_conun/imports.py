"""A rule without an environment uses the packages that are installed beside Snakemake. Its task gets them too."""

import ast
import contextlib
import dis
import functools
import io
from collections.abc import Iterable, Iterator, Mapping
from importlib import metadata
from pathlib import Path
from types import CodeType
from typing import Any

from conun.modules import imported_by

from .pickling import Pickler

# Every task with Python has these in its library.
IN_LIBRARY = ("cloudpickle", "snakemake", "tenacity")


def modules_in_code(code: CodeType) -> Iterator[str]:
    yield from (one.argval for one in dis.get_instructions(code) if one.opname == "IMPORT_NAME")
    for inner in code.co_consts:
        if isinstance(inner, CodeType):
            yield from modules_in_code(inner)


def modules_in_script(source: str, folder: Path) -> set[str]:
    """With those that it imports through the files beside it."""
    found: set[str] = set()
    sources = [source.encode()]
    for text in sources:
        with contextlib.suppress(SyntaxError, ValueError):
            new = {parts[0] for parts in imported_by(ast.parse(text), ()) if parts} - found
            found |= new
            sources += [file.read_bytes() for name in new if (file := folder / f"{name}.py").is_file()]
    return {name for name in found if not (folder / f"{name}.py").is_file()}


def modules_in_value(value: Any) -> set[str]:
    pickler = Pickler(io.BytesIO(), {})
    pickler.dump(value)
    return pickler.modules


@functools.cache
def distributions() -> Mapping[str, list[str]]:
    return metadata.packages_distributions()


def requirements_for(modules: Iterable[str]) -> list[str]:
    """As NAME==VERSION. A package that was installed from a folder or a URL is on no index, and is left out."""
    names = {module.partition(".")[0] for module in modules if not module.startswith(IN_LIBRARY)}
    installed = (metadata.distribution(one) for name in names for one in distributions().get(name, []))
    # conda's builds have a URL too, that of their build machine.
    indexed = (one for one in installed if not one.read_text("direct_url.json") or is_from_conda(one))
    return sorted({f"{one.name}=={one.version.partition('+')[0]}" for one in indexed})


def is_from_conda(distribution: metadata.Distribution) -> bool:
    return (distribution.read_text("INSTALLER") or "").strip() == "conda"
