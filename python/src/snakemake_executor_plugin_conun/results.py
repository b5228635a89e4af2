"""Moves a task's files into the workflow. The job alone decides where they go, never the worker."""

import os
import re
import shutil
from pathlib import Path
from typing import Any, NamedTuple

from snakemake.io import is_flagged
from snakemake_interface_common.exceptions import WorkflowError

from conun.placing import Origin, Placer

from .paths import files_in

# The files of a job's only task, in its results folder.
RESULT = "0.out"


class Declared(NamedTuple):
    """A job's files by their names in the result. A folder comes before the files in it."""

    outputs: dict[str, Any]
    # With benchmarks. Spot checks leave these out, and failed jobs return them too.
    logs: dict[str, Any]


def members_of(job: Any) -> list[Any]:
    """In an order in which they can run one by one."""
    return list(job) if job.is_group() else [job]


def named(folder: str, paths: list[Any]) -> dict[str, Any]:
    return {
        f"{folder}/{number}-{re.sub(r'[^A-Za-z0-9.]|[.]$', '_', Path(path).name[-100:])}": path
        for number, path in enumerate(sorted(set(paths), key=os.path.abspath))
    }


def internal_files(job: Any) -> set[Any]:
    """The outputs of a group that only its own jobs need."""
    jobs = members_of(job)
    consumed = {path for one in jobs for path in one.input}
    internal = {path for one in jobs for path in one.output if is_flagged(path, "pipe")}
    if not job.dag.workflow.storage_settings.notemp:
        internal |= consumed.intersection(job.dag.get_unneeded_temp_files(job))
    return internal


def declared_by(jobs: list[Any], internal: set[Any]) -> Declared:
    return Declared(
        named("outputs", [path for one in jobs for path in one.output if path not in internal]),
        named("logs", [path for one in jobs for path in [*one.log, one.benchmark] if path]),
    )


def move(source: Path, target: Path, placer: Placer) -> None:
    """Snakemake has removed the earlier file, so one that is there has been written while the job ran."""
    if target.is_dir():
        raise WorkflowError(f"The folder {target} is in the way of the job's output.")
    if target.is_file():
        placer.set_aside(target, os.path.relpath(target), Origin.now())
    target.parent.mkdir(parents=True, exist_ok=True)
    shutil.move(source, target)


def remove_files(paths: set[Any]) -> None:
    for path in map(Path, paths):
        if path.is_dir() and not path.is_symlink():
            shutil.rmtree(path)
        else:
            path.unlink(missing_ok=True)


def mark_programs(path: Path) -> None:
    """Results have no permissions. As in images, ELF files and scripts are executable."""
    for file in files_in(path):
        with file.open("rb") as content:
            if content.read(4).startswith((b"\x7fELF", b"#!/", b"#! /")):
                file.chmod(file.stat().st_mode | 0o100)


def take_outputs(result: Path, declared: Declared, placer: Placer) -> None:
    for name, path in declared.outputs.items():
        is_folder = is_flagged(path, "directory")
        if not ((result / name).is_dir() if is_folder else (result / name).is_file()):
            kind = "a folder" if is_folder else "a file (a folder needs directory())"
            raise WorkflowError(f"The job did not return {path} as {kind}.")
    for name, path in declared.outputs.items():
        mark_programs(result / name)
        move(result / name, Path(path), placer)


def take_incomplete(result: Path, declared: Declared, placer: Placer) -> None:
    """What a failed job returns with --keep-incomplete."""
    for name, path in declared.outputs.items():
        if (result / name).exists():
            move(result / name, Path(path), placer)


def take_logs(result: Path, declared: Declared, placer: Placer) -> None:
    for name, path in declared.logs.items():
        if (result / name).is_file():
            move(result / name, Path(path), placer)
