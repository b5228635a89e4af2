"""Writes the task for a job or a group."""

import json
import os
import shlex
import shutil
from pathlib import Path
from typing import Any

from snakemake.io import is_flagged
from snakemake_interface_common.exceptions import WorkflowError

from .paths import TASK, files_in, sent_inputs, task_path
from .resources import model_flags, resource_flags
from .results import Declared, members_of
from .settings import ExecutorSettings
from .software import container_of, environment_of, software_flag
from .steps import Step, library, step_of

HERE = Path(__file__).parent


def inputs_of(jobs: list[Any], steps: list[Step], settings: ExecutorSettings) -> list[str]:
    produced = {path for job in jobs for path in [*job.output, *job.log, job.benchmark]}
    scripts = f"{jobs[0].rule.workflow.basedir}/scripts"
    paths = [
        *(str(path) for job in jobs for path in sent_inputs(job) if path not in produced),
        *(path for step in steps for path in step.sources),
        *([scripts] if os.path.isdir(scripts) else []),
        *(settings.files.split(",") if settings.files else []),
    ]
    return list(dict.fromkeys(paths))


def job_commands(job: Any, step: Step) -> list[list[str]]:
    written = filter(None, [*job.output, *job.log, job.benchmark])
    touched = [path for path in job.output if is_flagged(path, "touch")]
    return [
        *(["make_parent", task_path(path)] for path in written),
        *([["follow_logs", *map(task_path, job.log)]] if job.log else []),
        step.command,
        *(["mkdir", "-p", "--", task_path(path)] for path in touched if path.is_directory),
        *(["touch", "--", task_path(path)] for path in touched),
    ]


def script_of(inputs: list[str], work: list[list[str]], declared: Declared) -> str:
    logs = [["return_log", task_path(path), f"/out/{name}"] for name, path in declared.logs.items()]
    commands = [
        ["mkdir", "-p", task_path(os.getcwd())],
        ["cd", task_path(os.getcwd())],
        *(["copy_input", f"/in/{number}", task_path(path)] for number, path in enumerate(inputs)),
        *work,
        *(["resolve_links", task_path(path)] for path in declared.outputs.values()),
        *(["return_output", task_path(path), f"/out/{name}"] for name, path in reversed(declared.outputs.items())),
    ]
    return_logs = ["return_logs() {", "true", *map(shlex.join, logs), "}"]
    return "\n".join([(HERE / "in_task.sh").read_text(), *return_logs, *map(shlex.join, commands), ""])


def write_task(job: Any, jobs: list[Any], declared: Declared, settings: ExecutorSettings, folder: Path) -> list[str]:
    """Returns the arguments of `conun job map`. jobs: the job itself, or those of the group that this task runs."""
    if len({container_of(one) or environment_of(one, settings.env) for one in members_of(job)}) > 1:
        raise WorkflowError(f"The rules of group {job.name} run in one container, so they need the same environment.")
    steps = [step_of(one, f"{TASK}/step-{number}") for number, one in enumerate(jobs)]
    inputs = inputs_of(jobs, steps, settings)
    packages = [package for step in steps for package in step.packages]
    variables = job.dag.workflow.spawned_job_args_factory.envvars()
    work = [["export", f"{name}={value}"] for name, value in variables.items()]

    own = folder / "task"
    own.mkdir()
    for number, step in enumerate(steps):
        (own / f"step-{number}").write_bytes(step.code)
        work += job_commands(jobs[number], step)
    if packages:
        (own / "library.zip").write_bytes(library())
        shutil.copy(HERE / "in_task.py", own)
    (own / "run.sh").write_text(script_of(inputs, work, declared))
    files = {str(number): os.path.realpath(path) for number, path in enumerate(inputs)}
    (folder / "task.jsonl").write_text(json.dumps({"args": [], "files": {"task": str(own), **files}}) + "\n")

    input_bytes = sum(file.stat().st_size for path in inputs for file in files_in(Path(path)))
    return [
        f"--jsonl={folder / 'task.jsonl'}",
        f"--name={job.name[:60]}",
        software_flag(jobs[0], settings.env, packages, folder.parent),
        *resource_flags(jobs, input_bytes),
        *model_flags(jobs),
        *sorted({f"--mount={name}" for step in steps for name in step.mounts}),
        *settings.flags(),
        *["--no-placeholders", "--", "bash", f"{TASK}/run.sh"],
    ]
