"""Finds variables that name the requester's own files. In a task, a search below such a path finds nothing."""

import os
from pathlib import PurePath

from .edits import SCRIPT

ADVICE = "Tasks do not have it: send the folder with files=, and use a path relative to that folder."


def local_paths_in(variables: dict[str, object]) -> dict[str, str]:
    texts = {name: str(value) for name, value in variables.items() if isinstance(value, (str, PurePath))}
    texts.pop("__file__", None)
    return {name: text for name, text in texts.items() if os.path.isabs(text) and is_in_project(text)}


def is_in_project(path: str) -> bool:
    """Workers may have the folders below /mnt too."""
    projects = {os.getcwd(), os.path.abspath(os.path.dirname(SCRIPT))} - {os.sep}
    is_inside = any(f"{path}{os.sep}".startswith(f"{one}{os.sep}") for one in projects)
    return is_inside and not path.startswith("/mnt/") and os.path.exists(path)


def describe_local_paths(paths: dict[str, str]) -> str | None:
    said = (f"The variable {name} is a path on this machine: {path}. {ADVICE}" for name, path in paths.items())
    return next(said, None)
