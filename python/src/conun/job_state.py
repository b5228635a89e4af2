"""What a job takes from this process and machine when it starts, besides its calls."""

import itertools
import re
import sys
from pathlib import Path

from .messages import log_levels
from .modules import is_library
from .options import JobOptions
from .packages import project
from .resident import Setting
from .stamps import stamp_of, stamps_below

PATH_FLAGS = "--base", "--compare", "--config", "--env", "--files", "--requirements"
SCRIPT_HEADER = re.compile(r"(?ms)# /// script\s*$(.*?)^# ///")
WORD = re.compile(r"(?:file:(?://)?)?([^\s\"',;=@#\[\]]+)")


class JobState:
    def __init__(self, options: JobOptions) -> None:
        words = [word for flag in options.flags for word in flag.split("=", 1)]
        named = [(flag, Path(value)) for flag, value in itertools.pairwise(words) if flag in PATH_FLAGS]
        paths = [path for flag, path in named if flag != "--requirements"]
        for place in project(), *[path for flag, path in named if flag == "--requirements"]:
            paths += [place / "requirements.txt"] if place.is_dir() else [place, place.parent / "requirements.txt"]
        for path in paths:
            paths += paths_named_in(path).difference(paths)
        self._paths = [*paths, *options.files]
        self._libraries = [entry for entry in sys.path if is_library(Path(entry).resolve())]
        self.first = self._current()

    def has_changed(self) -> bool:
        return self._current() != self.first

    def _current(self) -> list[object]:
        installed = list(sys.path), list(map(stamp_of, self._libraries))
        return [Setting.current(), log_levels(), installed, stamps_below(self._paths)]


def paths_named_in(file: Path) -> set[Path]:
    """The local packages and further lists in a list of requirements, or in the header of a script."""
    try:
        text = file.read_text(errors="replace") if file.suffix in (".py", ".txt", ".in", ".yml", ".yaml") else ""
    except OSError:
        return set()
    if file.suffix == ".py":
        text = "".join(SCRIPT_HEADER.findall(text)).replace("\n#", "\n")
    words = WORD.findall(re.sub(r"#.*", "", text))
    return {(file.parent / word).resolve() for word in words if word.strip("/") and stamp_of(file.parent / word)}
