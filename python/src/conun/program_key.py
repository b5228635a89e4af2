"""Tells the command that a job has the program of an earlier one, which it then need not build again."""

import dataclasses
import hashlib
import os
from pathlib import Path

from .job_state import JobState
from .options import JobOptions
from .parcel import INPUTS

# Only a lab with a scheduler uses the key, so no job should wait long for it.
MAX_HASHED_BYTES = 4 * 2**20


def program_key_flags(options: JobOptions, folder: Path) -> list[str]:
    """folder: a parcel has been written there. The key does not cover the files that are sent beside it."""
    if not options.is_native:
        return []
    paths = sorted(Path(parent, name) for parent, _, names in os.walk(folder) for name in names)
    paths.remove(folder / INPUTS)
    if sum(path.stat().st_size for path in paths) > MAX_HASHED_BYTES:
        return []
    digest = hashlib.sha256(repr(JobState(dataclasses.replace(options, files=())).first).encode())
    for path in paths:
        digest.update(bytes(path.relative_to(folder)) + hashlib.sha256(path.read_bytes()).digest())
    return [f"--program-key={digest.hexdigest()}"]
