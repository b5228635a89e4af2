"""Finds variables that name the requester's own files. A search below such a path finds nothing in a task, and does not fail."""

import os
from collections.abc import Iterable
from pathlib import PurePath

from .edits import SCRIPT

ADVICE = "Tasks do not have it: send the folder with files=, and use a path relative to that folder."


def describe_local_paths(variables: Iterable[tuple[str, object]]) -> str | None:
    projects = {os.getcwd(), os.path.dirname(os.path.abspath(SCRIPT))} - {os.sep}
    for name, value in variables:
        if not isinstance(value, (str, PurePath)) or str(value).startswith("/mnt/"):
            continue
        if any(f"{value}{os.sep}".startswith(f"{one}{os.sep}") for one in projects) and os.path.exists(value):
            return f"The variable {name} is a path on this machine: {value}. {ADVICE}"
    return None
