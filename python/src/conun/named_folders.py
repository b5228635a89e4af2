"""Finds the folders of the working folder that a task names, so that it can write into them as it could at home."""

import functools
import os
import pickle
from collections.abc import Iterable

from .placing import Origin
from .stamps import Stamp, stamp_of
from .surroundings import texts_in

# Of each input.
SEARCHED_BYTES = 2**14
MAX_FOLDERS = 100


@functools.lru_cache(maxsize=MAX_FOLDERS)
def content_of(folder: str, _stamp: Stamp) -> tuple[frozenset[str], bool]:
    """Its visible folders, and whether it has any entry."""
    try:
        entries = list(os.scandir(folder))
    except OSError:
        return frozenset(), False
    return frozenset(one.name for one in entries if one.is_dir() and not one.name.startswith(".")), bool(entries)


class NamedFolders:
    """A task learns only of names that it has anyway. texts: the strings of the function."""

    def __init__(self, texts: Iterable[str], has_files: bool) -> None:
        self.texts = set(texts)
        self._parts = {part for text in self.texts for part in text.split("/")}
        # With files=, that name leads to the sent files.
        self._taken = {"data"} if has_files else set()
        self._home = str(Origin.now().folder)
        self._has_home = any(map(self._is_at_home, self.texts))

    def describe(self, pickled: bytes) -> bytes:
        """The end of a task's input, for remote/writing.py."""
        texts = set(texts_in([], [pickled[:SEARCHED_BYTES]]))
        parts = {part for text in texts for part in text.split("/")}
        found: dict[str, bool] = {}
        pending = [""]
        for folder in pending:
            path = os.path.join(self._home, folder)
            inner, has_content = content_of(path, stamp_of(path))
            if folder:
                found[folder.rstrip("/")] = has_content
            named = ((inner & self._parts) | (inner & parts)) - (set() if folder else self._taken)
            pending += [f"{folder}{name}/" for name in sorted(named)][: MAX_FOLDERS - len(pending)]
        home = self._home if self._has_home or any(map(self._is_at_home, texts)) else None
        return pickle.dumps((found, home), 5) if found or home else b""

    def _is_at_home(self, text: str) -> bool:
        """Only below /tmp could a task write to such a path, and it would lose the file."""
        return self._home.startswith("/tmp/") and f"{text}/".startswith(f"{self._home}/")
