"""Finds the requester's own modules: those that Python can import, and nobody has installed."""

import ast
import dataclasses
import functools
import importlib.machinery
import os
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path

from .errors import CannotTravel

IMPORTERS = "import_module", "__import__"
STANDARD_LIBRARY = Path(os.__file__).resolve().parent


@dataclasses.dataclass(frozen=True)
class Source:
    """A module's file. path: relative to the folder that it is imported from."""

    path: Path
    content: bytes
    tree: ast.Module

    @property
    def module(self) -> str:
        return module_of(self.path)


def module_of(path: Path) -> str:
    return ".".join(path.with_suffix("").parts).removesuffix(".__init__")


def own_folders() -> list[Path]:
    return [folder for folder in (Path(entry).resolve() for entry in sys.path) if not is_library(folder)]


def own_modules() -> dict[str, Path]:
    """Files and folders, by the names that they are imported by."""
    found: dict[str, Path] = {}
    for folder in own_folders():
        for path in folder.glob("*"):
            if path.stem.isidentifier() and is_module(path) and not is_hidden(path):
                found.setdefault(path.stem, path)
    return {name: path for name, path in found.items() if name not in ("__main__", "conun", "cloudpickle")}


def is_hidden(path: Path) -> bool:
    """Whether an installed module of that name comes first here. Next to a task's script, this one would hide it."""
    spec = importlib.machinery.PathFinder.find_spec(path.stem)
    if spec is None or spec.origin is None:
        return False
    folder = Path(spec.origin).parents[1 if spec.submodule_search_locations else 0].resolve()
    return folder != path.parent and is_library(folder)


def is_library(folder: Path) -> bool:
    """Listing the folder takes longest, and so comes last."""
    is_installed = not {"site-packages", "dist-packages"}.isdisjoint(folder.parts)
    return is_installed or folder.is_relative_to(STANDARD_LIBRARY) or any(folder.glob("*.dist-info"))


def is_module(path: Path) -> bool:
    if path.suffix:
        return path.suffix == ".py" and os.path.isfile(path)
    imported = getattr(sys.modules.get(path.name), "__path__", ())
    return os.path.isfile(path / "__init__.py") or any(Path(one).resolve() == path.resolve() for one in imported)


def imported_sources(statements: Iterable[str], modules: dict[str, Path]) -> list[Source]:
    """The requester's files that these statements import, and those that they import in turn."""
    found: dict[Path, Source] = {}
    folders = functools.cache(own_folders)
    wanted = list(imported_by(ast.parse("\n".join(statements)), ()))
    for parts in wanted:
        if parts[0] not in modules:
            continue
        folder = modules[parts[0]].parent
        places = [Path(*parts[: last + 1]) for last in range(len(parts))]
        for path in (one for place in places for one in (Path(f"{place}.py"), place / "__init__.py")):
            if path not in found and os.path.isfile(folder / path):
                found[path] = read_source(folder, path, folders())
                wanted.extend(imported_by(found[path].tree, path.parent.parts))
    return list(found.values())


def read_source(folder: Path, path: Path, allowed: list[Path]) -> Source:
    file = (folder / path).resolve()
    if not any(file.is_relative_to(one) for one in allowed):
        advice = "Modules are sent to workers: to send it, copy it into the folder, or add its real folder to sys.path."
        raise CannotTravel(f"{folder / path} leads out of its folder through a link, to {file}. {advice}")
    return parsed_source(path, file.read_bytes())


@functools.lru_cache(maxsize=256)
def parsed_source(path: Path, content: bytes) -> Source:
    try:
        tree = ast.parse(content)
    except SyntaxError, ValueError:  # the task reports it, if it imports the module
        tree = ast.parse("")
    return Source(path, content, tree)


def imported_by(tree: ast.AST, package: tuple[str, ...]) -> Iterator[tuple[str, ...]]:
    """The parts of dotted names that may be modules."""
    for node in ast.walk(tree):
        match node:
            case ast.Import(names=names):
                yield from (tuple(one.name.split(".")) for one in names)
            case ast.ImportFrom(module=module, names=names, level=level):
                base = package[: max(0, len(package) + 1 - level)] if level else ()
                yield from ((*base, *(module.split(".") if module else ()), one.name) for one in names)
            case ast.Call(ast.Name(id=call) | ast.Attribute(attr=call), [ast.Constant(str(name)), *_]):
                if call in IMPORTERS and all(part.isidentifier() for part in name.split(".")):
                    yield tuple(name.split("."))
