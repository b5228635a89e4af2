"""Takes back files that a job writes without declaring them, if its rule names them or they lie beside its outputs."""

import os
import re
import shutil
import threading
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

from .mentions import is_below
from .sent_files import appended_by, listed, runs_snakemake, stem_of, written_by
from .steps import Step

# In a result. It has the file `names`, and each returned file under its position in that list.
FOLDER = "undeclared"
MAX_FILES = 10_000
# A worker must not choose to add what Python or Snakemake would load, a hidden file, or a path that leaves the folder.
UNSAFE = re.compile(r"(\.(py|pyc|pth|so|smk)|[Ss]nakefile|environment\.ya?ml)$|(^|/)([./]|$|profiles/)")
# Jobs end in threads of their own.
TAKING = threading.Lock()


class Expected(NamedTuple):
    """Paths relative to the working folder."""

    # What the rules name, with the time of the file that was sent under that name.
    names: dict[str, int | None]
    # The folders of the outputs. Beside the Snakefile or in the working folder, their names up to the first dot.
    starts: list[str]
    # Outputs and logs, which come back in other ways or not at all.
    declared: list[str]
    # The names whose content is added to the user's file.
    appended: set[str]

    def accepts(self, path: str) -> bool:
        return path in self.names or (path.startswith(tuple(self.starts)) and not UNSAFE.search(path))


def changed_at(path: str) -> int | None:
    return os.lstat(path).st_mtime_ns if os.path.lexists(path) else None


def start_of(output: str, basedir: str) -> str:
    folder = os.path.dirname(output)
    return f"{stem_of(output)}." if not folder or is_below(basedir, [folder]) else f"{folder}/"


def expected_of(jobs: list[Any], steps: list[Step], sent: list[str]) -> Expected | None:
    """None if Snakemake itself would discard such files."""
    if any(job.is_shadow for job in jobs):
        return None

    def relative(paths: list[str]) -> list[str]:
        return sorted({os.path.relpath(path) for path in paths if is_below(path, ["."])})

    declared = relative(written_by(jobs))
    inputs = relative([str(path) for job in jobs for path in job.input])
    named = set(relative([path for step in steps for path in step.mentions])) - {*inputs, *declared}
    outputs = relative([str(path) for job in jobs for path in job.output])
    starts = sorted({start_of(path, jobs[0].rule.workflow.basedir) for path in outputs})
    return Expected(
        names={path: changed_at(path) for path in sorted(named) if not os.path.isdir(path)},
        starts=[""] if runs_snakemake(jobs, steps) else starts,
        declared=declared,
        appended=named.intersection(relative([path for path in appended_by(steps) if not is_below(path, sent)])),
    )


def commands_for(expected: Expected | None) -> list[list[str]]:
    """For in_task.sh."""
    if expected is None:
        return []
    return [
        ["expect", "declared", *expected.declared],
        ["expect", "named", *expected.names],
        ["return_undeclared", str(MAX_FILES), *expected.starts],
    ]


def take(file: Path, path: str, expected: Expected) -> bool:
    """A file replaces only the one that the job has got, and only while nothing else has changed that."""
    if path not in expected.appended and changed_at(path) != expected.names.get(path):
        return False
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    if path in expected.appended:
        with file.open("rb") as added, open(path, "ab") as target:
            shutil.copyfileobj(added, target)
    else:
        shutil.move(file, path)
    return True


def take_undeclared(result: Path, expected: Expected | None, warn: Callable[[str], None]) -> None:
    listing = result / FOLDER / "names"
    if expected is None or not listing.is_file():
        return
    paths = os.fsdecode(listing.read_bytes()).split("\0")[:-1][:MAX_FILES]
    lost = [f"more than {MAX_FILES} other files"] if len(paths) == MAX_FILES else []
    for number, path in enumerate(paths):
        file = result / FOLDER / str(number)
        with TAKING:
            if not (file.is_file() and expected.accepts(path) and take(file, path, expected)):
                lost.append(repr(path))
    if lost:
        warn(f"also wrote {listed(lost)}, which you did not get. Add a file that you need to the rule's `output:`.")
