"""Takes back the files that a job writes without declaring them."""

import os
from pathlib import Path
from typing import Any, NamedTuple

from conun.placing import UNKNOWN, Origin, Placer, Returned
from conun.remote.writing import APPENDED, UPDATED

from .results import mark_programs
from .sent_files import appended_by
from .steps import Step

# In a result. It stands for this machine's root.
FOLDER = "undeclared"
# In a result. It lists those of the files that the task had at its start.
RECEIVED = "undeclared-received"


class Expected(NamedTuple):
    """What a task's code says about the files that it writes. Paths are relative to the working folder."""

    origin: Origin
    named: set[str]
    # The names whose content is added to the user's file.
    appended: set[str]


def expected_of(jobs: list[Any], steps: list[Step]) -> Expected | None:
    """None if Snakemake itself would discard such files."""
    if all(job.is_shadow for job in jobs):
        return None
    appended = {os.path.relpath(path) for path in appended_by(steps)}
    named = {os.path.relpath(path) for step in steps for path in step.mentions}
    return Expected(Origin.now(), named, appended)


def take_undeclared(result: Path, expected: Expected | None, placer: Placer) -> str | None:
    """Returns the error message for files that did not get their place."""
    if expected is None or not (result / FOLDER).is_dir():
        return None
    mark_programs(result / FOLDER)
    root = os.path.relpath(os.sep, expected.origin.folder)
    listed = (result / RECEIVED).read_bytes().split(b"\0") if (result / RECEIVED).is_file() else []
    received = {os.path.relpath(os.fsdecode(path), expected.origin.folder) for path in listed if path}

    def manner_of(path: str) -> str:
        return UPDATED if path in received else APPENDED if path in expected.appended else UNKNOWN

    problem = placer.place(Returned(result / FOLDER, manner_of, expected.named, root), expected.origin)
    return problem and f"{problem}\nDeclare such a file in the rule's `output:`, or discard it with `shadow:`."
