"""Stands in for the working folder of a process whose changes must not last."""

import itertools
import os
import shutil
from pathlib import Path

MAX_ENTRIES = 10_000
MAX_COPIED_BYTES = 64 * 2**20


class Scratch:
    """At the first change, the process moves to a folder of links to its files. Each becomes a copy when it changes."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder.resolve()
        # Random names would make the process seem to draw random numbers.
        self._numbers = itertools.count()

    def take(self, path: str, follows_link: bool) -> bool:
        """Prepares a change of this path. False if that would still change something outside the scratch folder."""
        try:
            if not os.path.isabs(path) and not self._holds(Path.cwd()):
                stand_in = self._folder / f"working-{os.getpid()}-{next(self._numbers)}"
                stand_in.mkdir()
                link_entries(Path.cwd(), stand_in)
                os.chdir(stand_in)
            whole = Path(path).absolute()
            places = [*reversed(whole.parents), *([whole] if follows_link else [])]
            for place in places:
                if place.is_symlink() and self._holds(place.parent) and not self._holds(place):
                    replace_with_copy(place)
            return self._holds(places[-1])
        except OSError:
            return False

    def _holds(self, path: Path) -> bool:
        return Path(os.path.realpath(path)).is_relative_to(self._folder)


def link_entries(original: Path, folder: Path) -> None:
    names = os.listdir(original)
    if len(names) > MAX_ENTRIES:
        raise OSError(f"{original} has too many entries")
    for name in names:
        (folder / name).symlink_to(original / name)


def replace_with_copy(link: Path) -> None:
    original = Path(os.path.realpath(link))
    if original.is_dir():
        link.unlink()
        link.mkdir()
        link_entries(original, link)
    elif original.is_file() and original.stat().st_size <= MAX_COPIED_BYTES:
        link.unlink()
        shutil.copy2(original, link)
