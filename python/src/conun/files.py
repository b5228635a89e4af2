"""Copies the folder of `files=`. The command sees only the copy, so links and size are checked on the original."""

import shutil
from collections.abc import Iterator
from pathlib import Path

from .errors import CannotTravel

# The limit of `conun job map --files` for WebAssembly.
MAX_BYTES = 600 * 2**20


def copy_files(source: Path, target: Path, is_native: bool = False) -> None:
    """source: a resolved path. Nothing is copied unless all of it may be published."""
    found: dict[Path, Path] = {}
    size = 0
    for name, file in files_in(source, Path(), [source]) if source.is_dir() else [(Path(source.name), source)]:
        if not file.is_file() and not file.is_dir():
            raise CannotTravel(f"{file} is neither a file nor a folder: leave it out of files=.")
        size += file.stat().st_size if file.is_file() else 0
        if size > MAX_BYTES and not is_native:
            advice = "give each task its own part as input, or leave out what no task needs"
            raise CannotTravel(f"{source} has more than {MAX_BYTES // 2**20} MiB: {advice}.")
        found[name] = file
    for name, file in found.items():
        (target / name).parent.mkdir(parents=True, exist_ok=True)
        if file.is_dir():
            (target / name).mkdir()
        else:
            shutil.copyfile(file, target / name)


def files_in(folder: Path, name: Path, above: list[Path]) -> Iterator[tuple[Path, Path]]:
    """Files and empty folders, with their resolved paths. above: the folders that lead here, from the named one on."""
    for entry in sorted(folder.iterdir()):
        if not entry.exists():
            raise CannotTravel(f"{entry} is a broken link: repair or remove it.")
        path = entry.resolve()
        if not path.is_relative_to(above[0]):
            advice = "Files are sent to workers: copy its target into the folder, or remove it."
            raise CannotTravel(f"{entry} is a link out of the folder. {advice}")
        if path in above:
            raise CannotTravel(f"{entry} is a link to a folder above it: remove it.")
        if path.is_dir() and any(path.iterdir()):
            yield from files_in(path, name / entry.name, [*above, path])
        else:
            yield name / entry.name, path
