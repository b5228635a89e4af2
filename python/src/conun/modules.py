"""Finds the requester's own modules: those that Python can import, and nobody has installed."""

import os
import sys
from pathlib import Path


def own_modules() -> dict[str, Path]:
    """Files and folders, by the names that they are imported by."""
    found: dict[str, Path] = {}
    for folder in (Path(entry).resolve() for entry in sys.path):
        for path in () if is_library(folder) else folder.glob("*"):
            if path.stem.isidentifier() and is_module(path):
                found.setdefault(path.stem, path)
    return {name: path for name, path in found.items() if name not in ("__main__", "conun", "cloudpickle")}


def is_library(folder: Path) -> bool:
    is_installed = bool({"site-packages", "dist-packages"} & set(folder.parts)) or any(folder.glob("*.dist-info"))
    return is_installed or folder.is_relative_to(Path(os.__file__).resolve().parent)


def is_module(path: Path) -> bool:
    if path.suffix:
        return path.suffix == ".py" and os.path.isfile(path)
    imported = getattr(sys.modules.get(path.name), "__path__", ())
    return os.path.isfile(path / "__init__.py") or any(Path(one).resolve() == path for one in imported)
