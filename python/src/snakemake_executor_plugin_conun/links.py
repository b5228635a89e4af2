"""A result has a copy of each output that is a link, and the link's text. This restores the link where that is safe."""

import filecmp
import os
import uuid
from pathlib import Path
from typing import Any

from snakemake.io import is_flagged

from .mentions import MAX_PATH_LENGTH, is_below
from .paths import files_in
from .results import Declared, remove_files

# Added to an output's name in a result.
ENDING = ".link"


def lasting_files(jobs: list[Any]) -> list[str]:
    """Their inputs and outputs, without those that Snakemake removes."""
    makers = [*jobs, *(earlier for job in jobs for earlier in job.dag.dependencies[job])]
    removed = {path for job in makers for path in job.output if is_flagged(path, "temp") or is_flagged(path, "pipe")}
    return [str(path) for job in jobs for path in [*job.input, *job.output] if path not in removed]


def has_same_content(copy: Path, target: Path) -> bool:
    names = {file.relative_to(copy) for file in files_in(copy)}
    if copy.is_dir() != target.is_dir() or names != {file.relative_to(target) for file in files_in(target)}:
        return False
    return all((target / name).is_file() and filecmp.cmp(copy / name, target / name, shallow=False) for name in names)


def replace_by_link(path: Path, text: str) -> None:
    link = path.with_name(f".{uuid.uuid4().hex}")
    try:
        link.symlink_to(text)
    except OSError:  # The file system has no links, so the copy stays.
        return
    remove_files({path})
    link.rename(path)


def restore_links(result: Path, declared: Declared, lasting: list[str]) -> None:
    """The worker chooses the text, and the job may have written through the link. So only an equal copy is replaced."""
    for name, path in declared.outputs.items():
        file = result / f"{name}{ENDING}"
        if not file.is_file() or file.stat().st_size > MAX_PATH_LENGTH:
            continue
        text = os.fsdecode(file.read_bytes())
        target = Path(path).parent / text
        if not text.isprintable() or not is_below(str(target), lasting) or not os.path.exists(target):
            continue
        # With a link among its folders, `..` leads elsewhere than in the task.
        is_as_in_task = target.resolve() == Path(os.path.abspath(target)).resolve()
        is_circular = target.resolve().is_relative_to(Path(path).resolve())
        if is_as_in_task and not is_circular and has_same_content(Path(path), target):
            replace_by_link(Path(path), text)
