"""Tells the command that a job has the program of an earlier one, which it then need not build again."""

import hashlib
from pathlib import Path

from .job_state import JobState
from .options import JobOptions
from .parcel import INPUTS, Parcel


def program_key_flags(options: JobOptions, parcel: Parcel, folder: Path) -> list[str]:
    """folder: the parcel has been written there. Files that are sent beside it are not covered, and get no key."""
    if not options.is_native or options.files or parcel.has_task_files:
        return []
    digest = hashlib.sha256(repr(JobState(options).first).encode())
    for parent, _, names in sorted(folder.walk()):
        for path in sorted(parent / name for name in names):
            if path != folder / INPUTS:
                with path.open("rb") as file:
                    digest.update(bytes(path.relative_to(folder)) + hashlib.file_digest(file, "sha256").digest())
    return [f"--program-key={digest.hexdigest()}"]
