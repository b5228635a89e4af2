"""The process that imports the requester's modules again, and hashes their variables."""

import importlib
import json
import os
import sys
from pathlib import Path
from typing import Any

from .digest import digest_of
from .trial import Trial

# By audit event: how many of its first arguments are paths that it removes or replaces.
DESTRUCTIVE = {"os.remove": 1, "os.rename": 2, "os.truncate": 1, "shutil.rmtree": 1}


def protect_files() -> None:
    """A module may open a log or a result for writing, which would destroy what the first import has written."""
    created: set[str] = set()

    def check(event: str, arguments: tuple[Any, ...]) -> None:
        is_overwriting = event == "open" and arguments[2] & (os.O_WRONLY | os.O_RDWR) and not arguments[2] & os.O_APPEND
        count = 1 if is_overwriting or event == "os.mkdir" else DESTRUCTIVE.get(event, 0)
        for path in (os.path.abspath(os.fsdecode(one)) for one in arguments[:count] if not isinstance(one, int)):
            if not os.path.lexists(path):
                created.add(path)
            elif path not in created and event != "os.mkdir" and (os.path.isfile(path) or os.path.isdir(path)):
                raise PermissionError(f"{path} belongs to the requester's process")

    sys.addaudithook(check)


def digest_at(module: str, *names: str) -> str | None:
    value: Any = sys.modules[module]
    for name in names:
        if name not in vars(value):
            return "missing"
        value = vars(value)[name]
    return digest_of(value)


def main() -> None:
    modules, locations, answer = json.loads(input())
    # A module that starts a map on import must not pay for it again.
    Trial.is_child = True
    protect_files()
    for module in modules:
        importlib.import_module(module)
    Path(answer).write_text(json.dumps([digest_at(*location) for location in locations]))
    # The modules may have started threads, or registered exit handlers.
    os._exit(0)
