"""The process that imports the requester's modules again, and hashes their variables."""

import importlib
import json
import os
import sys
from pathlib import Path
from typing import Any, NoReturn

from .confinement import confine
from .digest import digest_of
from .trial import Trial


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
    refused: list[str] = []

    def refuse(effect: str) -> NoReturn:
        refused.append(effect)
        raise PermissionError(f"The module {effect}, which must not happen twice.")

    confine(Path(answer).parent, refuse)
    for module in modules:
        importlib.import_module(module)
    Path(answer).write_text(json.dumps([[digest_at(*location) for location in locations], bool(refused)]))
    # The modules may have started threads, or registered exit handlers.
    os._exit(0)
