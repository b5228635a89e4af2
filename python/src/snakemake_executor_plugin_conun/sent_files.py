"""Chooses the files that a task gets."""

import glob
import os
from pathlib import Path
from typing import Any, NamedTuple

from .indexes import indexes_of
from .mentions import few_small_files, files_named_by, is_below, modules_beside
from .paths import sent_inputs
from .settings import ExecutorSettings
from .software import programs_named_in
from .steps import Step

MAX_NAMED = 10


class SentFiles(NamedTuple):
    paths: list[str]
    # Those of them that the rules only name.
    named: list[str]
    # Folders and patterns that a rule names, but that hold too much to be sent unasked.
    too_large: list[str]
    # The existing folders of the paths that the rules name, which a job may write into.
    folders: list[str]


def written_by(jobs: list[Any]) -> list[str]:
    return [str(path) for job in jobs for path in [*job.output, *job.log, job.benchmark] if path]


def runs_snakemake(jobs: list[Any], steps: list[Step]) -> bool:
    """A workflow within a workflow may read and write anywhere in the working folder."""
    commands = [step.text for job, step in zip(jobs, steps, strict=True) if job.is_shell]
    return "snakemake" in programs_named_in(" ".join(commands))


def appended_by(steps: list[Step]) -> list[str]:
    """What no step reads. A task starts such a file anew, and its lines are added to the user's."""
    read = {path for step in steps for path in step.mentions if path not in step.appended}
    return sorted({path for step in steps for path in step.appended} - read)


def files_to_send(jobs: list[Any], steps: list[Step], settings: ExecutorSettings) -> SentFiles:
    written = written_by(jobs)
    scripts = f"{jobs[0].rule.workflow.basedir}/scripts"
    inputs = [str(path) for job in jobs for path in sent_inputs(job) if path not in written]
    declared = [
        *inputs,
        *(path for step in steps if step.script for path in modules_beside(step.script)),
        *([scripts] if os.path.isdir(scripts) else []),
        *(settings.files.split(",") if settings.files else []),
    ]
    unread = [*written, *appended_by(steps), *(path for job in jobs for path in job.input)]
    known = {os.path.abspath(path) for path in [*declared, *unread]}
    folders = [path for path in known if os.path.isdir(path)]

    def is_new(path: str) -> bool:
        return os.path.abspath(path) not in known and not is_below(path, folders)

    mentions = filter(is_new, {path for step in steps for path in step.mentions})
    named = {path: files_named_by(path, written, is_new) for path in sorted(mentions)}
    named |= {key: few_small_files(filter(is_new, paths)) for step in steps for key, paths in step.configured.items()}
    if runs_snakemake(jobs, steps):
        named["."] = few_small_files(filter(is_new, glob.iglob("**", recursive=True)))
    code = " ".join(step.text for step in steps)
    indexes = [index for path in [*inputs, *named] for index in indexes_of(path, code)]
    named_files = [file for files in named.values() for file in files or []]
    # One file of each folder and type stands for all of them.
    code_files = {(os.path.dirname(path), os.path.splitext(path)[1]): path for path in [*declared, *named_files]}
    modules = [
        module for path in code_files.values() if path.endswith((".py", ".R")) for module in modules_beside(path)
    ]
    found = filter(is_new, [*indexes, *named_files, *modules])
    too_large = [path for path, files in named.items() if files is None]
    return SentFiles(
        paths=[*dict.fromkeys(declared), *{os.path.abspath(path): path for path in found}.values()],
        named=named_files,
        too_large=too_large,
        folders=folders_of([path for path in named if not is_below(path, too_large)]),
    )


def folders_of(paths: list[str]) -> list[str]:
    """For each path, the innermost of its folders that exists below the working folder."""
    folders = (next(filter(os.path.isdir, Path(path).parents), ".") for path in paths if not os.path.exists(path))
    return sorted({os.path.relpath(one) for one in folders if is_below(str(one), ["."])} - {"."})


def listed(paths: list[str]) -> str:
    more = f" and {len(paths) - MAX_NAMED} more" if len(paths) > MAX_NAMED else ""
    return ", ".join(paths[:MAX_NAMED]) + more


def describe_unsent(jobs: list[Any], sent: list[str]) -> str:
    """For a failed job: the files whose names begin like those of its inputs."""
    known = {os.path.abspath(path) for path in [*sent, *written_by(jobs)]}
    starts = {stem_of(str(path)) for job in jobs for path in sent_inputs(job)}
    beside = {path for start in starts for path in glob.glob(f"{glob.escape(start)}.*")}
    unsent = sorted(path for path in beside if os.path.abspath(path) not in known)
    advice = "If the job needs one, add it to the rule's `input:` or to --conun-files."
    return f"\nThese files beside its inputs were not sent: {listed(unsent)}. {advice}" if unsent else ""


def stem_of(path: str) -> str:
    """Without any of its endings."""
    folder, name = os.path.split(path)
    return os.path.join(folder, name[:1] + name[1:].partition(".")[0])
