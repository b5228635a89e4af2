"""Writes the task for a job or a group."""

import json
import os
import shlex
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from snakemake.io import is_flagged
from snakemake_interface_common.exceptions import WorkflowError

from .links import ENDING, lasting_files
from .machines import Machine
from .mentions import is_below
from .paths import TASK, files_in, task_path
from .resources import model_flags, resource_flags
from .results import Declared, members_of
from .sent_files import SentFiles, files_to_send, written_by
from .settings import ExecutorSettings
from .software import SIDE, Needs, container_of, environment_of, programs_named_in, software_flags
from .steps import Step, library, step_of
from .undeclared import Expected, expected_of
from .used_config import UNNAMED_FILE, write_unnamed
from .variables import task_variables

HERE = Path(__file__).parent


class Task(NamedTuple):
    # Of `conun job map`, without the image.
    arguments: list[str]
    # The flags for the image, in the order in which they are tried.
    images: list[str]
    jobs: list[Any]
    steps: list[Step]
    sent: SentFiles
    declared: Declared
    # What an output may be a link to.
    lasting: list[str]
    expected: Expected | None
    folder: Path


def job_commands(job: Any, step: Step) -> list[list[str]]:
    written = filter(None, [*job.output, *job.log, job.benchmark])
    touched = [path for path in job.output if is_flagged(path, "touch")]
    return [
        *(["make_parent", task_path(path)] for path in written),
        *([["follow_logs", *map(task_path, job.log)]] if job.log else []),
        *step.setup,
        step.command,
        *(["mkdir", "-p", "--", task_path(path)] for path in touched if path.is_directory),
        *(["touch", "--", task_path(path)] for path in touched),
    ]


def removals_after(number: int, jobs: list[Any], declared: Declared) -> list[list[str]]:
    """Of the temporary files that this job of a group is the last to read."""
    kept = {*declared.outputs.values(), *(path for job in jobs[number + 1 :] for path in job.input)}
    made = {path for job in jobs[:number] for path in job.output}
    return [["rm", "-rf", "--", task_path(path)] for path in jobs[number].input if path in made and path not in kept]


def link_target(path: str, sent: set[str]) -> str | None:
    """A relative link to a file stays one if that file is sent too. In a sent folder, it is a copy already."""
    if not os.path.islink(path) or not os.path.isfile(path) or sent & set(map(str, Path(path).absolute().parents)):
        return None
    target = os.readlink(path)
    is_sent = os.path.abspath(os.path.join(os.path.dirname(path), target)) in sent
    return target if is_sent and not os.path.isabs(target) else None


def input_commands(paths: list[str]) -> Iterator[list[str]]:
    sent = {os.path.abspath(path) for path in paths}
    targets = {path: link_target(path, sent) for path in paths}
    for number, path in enumerate(paths):
        target = targets[path]
        yield ["link_input", target, task_path(path)] if target else ["copy_input", f"/in/{number}", task_path(path)]
    # Last, because a file is copied again with a folder that it is in.
    for path in filter(os.path.isfile, paths):
        time = os.stat(path, follow_symlinks=targets[path] is None).st_mtime
        yield ["set_time", task_path(os.path.abspath(path)), str(int(time))]


def last_commands(jobs: list[Any], declared: Declared, expected: Expected | None) -> list[list[str]]:
    """They run also after a failure."""
    keeps_incomplete = jobs[0].dag.workflow.execution_settings.keep_incomplete
    incomplete = reversed(declared.outputs.items()) if keeps_incomplete else []
    return [
        *(["return_log", task_path(path), f"/out/{name}"] for name, path in declared.logs.items()),
        *(["return_incomplete", task_path(path), f"/out/{name}"] for name, path in incomplete),
        *([["return_undeclared", *(task_path(os.path.abspath(one)) for one in written_by(jobs))]] if expected else []),
    ]


def script_of(sent: SentFiles, work: list[list[str]], declared: Declared, last: list[list[str]]) -> str:
    folders = {os.path.abspath(path) for path in [".", *sent.folders]}
    folders |= {os.path.dirname(os.path.abspath(path)) for path in sent.paths}
    commands = [
        ["begin", *map(task_path, sorted(folders))],
        ["cd", task_path(os.getcwd())],
        *input_commands(sent.paths),
        ["mark_start"],
        ["append_to_path", SIDE],
        *work,
        *(["note_link", task_path(path), f"/out/{name}{ENDING}"] for name, path in declared.outputs.items()),
        *(["resolve_links", task_path(path)] for path in declared.outputs.values()),
        *(["return_output", task_path(path), f"/out/{name}"] for name, path in reversed(declared.outputs.items())),
    ]
    return_files = ["return_files() {", "true", *map(shlex.join, last), "}"]
    return "\n".join([(HERE / "in_task.sh").read_text(), *return_files, *map(shlex.join, commands), ""])


def needs_of(jobs: list[Any], steps: list[Step]) -> Needs:
    commands = [step.text for job, step in zip(jobs, steps, strict=True) if job.is_shell or job.is_run]
    return Needs(
        packages=[package for step in steps for package in step.packages],
        programs=programs_named_in(" ".join(commands)),
        modules={module for step in steps for module in step.modules},
        has_side_python=any(SIDE in word for step in steps for word in step.command),
    )


def source_of(path: str, number: int, job: Any, folder: Path) -> str:
    """The command warns of files in other folders, which Snakemake's caches do not deserve."""
    cache = job.dag.workflow.sourcecache
    if os.path.isfile(path) and is_below(path, [cache.cache_path, cache.runtime_cache_path]):
        return str(shutil.copy(path, folder / f"cached-{number}"))
    return os.path.realpath(path)


def write_task(
    job: Any, jobs: list[Any], declared: Declared, settings: ExecutorSettings, machines: list[Machine], folder: Path
) -> Task:
    """jobs: the job itself, or those of the group that this task runs."""
    if len({container_of(one) or environment_of(one, settings.env) for one in members_of(job)}) > 1:
        raise WorkflowError(f"The rules of group {job.name} run in one container, so they need the same environment.")
    steps = [step_of(one, f"{TASK}/step-{number}") for number, one in enumerate(jobs)]
    sent = files_to_send(jobs, steps, settings)
    expected = expected_of(jobs, steps)
    variables = task_variables(job.dag.workflow, settings.private)
    work = [["export", f"{name}={value}"] for name, value in variables.items()]

    own = folder / "task"
    own.mkdir()
    for number, step in enumerate(steps):
        (own / f"step-{number}").write_bytes(step.code)
        work += job_commands(jobs[number], step)
        work += removals_after(number, jobs, declared)
    if any(step.packages for step in steps):
        (own / "library.zip").write_bytes(library())
        shutil.copy(HERE / "in_task.py", own)
    (own / "run.sh").write_text(script_of(sent, work, declared, last_commands(jobs, declared, expected)))
    files = {str(number): source_of(path, number, job, folder) for number, path in enumerate(sent.paths)}
    if unnamed := [line for step in steps for line in step.unnamed]:
        files[UNNAMED_FILE] = write_unnamed(unnamed, folder)
    (folder / "task.jsonl").write_text(json.dumps({"args": [], "files": {"task": str(own), **files}}) + "\n")

    input_bytes = sum(file.stat().st_size for path in sent.paths for file in files_in(Path(path)))
    arguments = [
        f"--jsonl={folder / 'task.jsonl'}",
        f"--name={job.name[:60]}",
        *resource_flags(jobs, input_bytes, machines),
        *model_flags(jobs),
        *sorted({f"--mount={name}" for step in steps for name in step.mounts}),
        *settings.flags(),
        *["--no-placeholders", "--", "bash", f"{TASK}/run.sh"],
    ]
    images = software_flags(jobs[0], settings.env, needs_of(jobs, steps), folder.parent)
    return Task(arguments, images, jobs, steps, sent, declared, lasting_files(jobs), expected, folder)
