"""Turns a job into a command. The Snakefile is evaluated only here: a task lacks the files that it reads."""

import functools
import importlib
import inspect
import io
import os
import pkgutil
import re
import shlex
import sys
import zipfile
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from snakemake import script, wrapper
from snakemake.shell import shell
from snakemake.sourcecache import LocalSourceFile, SourceFile
from snakemake.utils import format as format_command
from snakemake_interface_common.exceptions import WorkflowError

from .evaluation import resources_in_task
from .paths import MOUNT, ROOT, TASK, relocated, sent_inputs, task_path
from .pickling import pickled_call

PYTHON = f"python={sys.version_info.major}.{sys.version_info.minor}"
HELPER = ["python", f"{TASK}/in_task.py"]
LANGUAGES = {
    "python": (script.PythonScript, ["python"]),
    "r": (script.RScript, ["Rscript", "--vanilla"]),
    "julia": (script.JuliaScript, ["julia"]),
    "bash": (script.BashScript, ["bash"]),
}


@dataclass
class Step:
    command: list[str]
    # The content of the file that the command runs.
    code: bytes
    # Local files that the code may include.
    sources: list[str] = field(default_factory=list)
    # Conda packages that the command needs.
    packages: list[str] = field(default_factory=list)
    mounts: list[str] = field(default_factory=list)


@functools.cache
def library() -> bytes:
    """The pure Python modules that scripts and `run:` blocks import, so that no image needs Snakemake."""
    interfaces = [one.name for one in pkgutil.iter_modules() if one.name.startswith("snakemake_interface_")]
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name in ["cloudpickle", "snakemake", "tenacity", *interfaces]:
            folder = Path(importlib.import_module(name).__path__[0])
            for file in sorted(folder.rglob("*.py")):
                entry = zipfile.ZipInfo(str(file.relative_to(folder.parent)))
                archive.writestr(entry, file.read_bytes(), zipfile.ZIP_DEFLATED)
    return content.getvalue()


def variables_of(job: Any) -> dict[str, Any]:
    """What a rule's code sees, with the task's paths."""
    sent = sent_inputs(job)
    paths = [str(path) for path in [*sent, *job.output, *job.log] if os.path.isabs(path)]
    mounted = set(job.input) - set(sent)

    def relocate(value: Any) -> Any:
        return relocated(value, [] if isinstance(value, str) and value in mounted else paths)

    lists = {"input": job.input, "output": job.output, "log": job.log, "params": job.params}
    return {
        **{name: type(items)(toclone=items, custom_map=relocate) for name, items in lists.items()},
        "resources": resources_in_task(job, job.resources),
        "wildcards": job.wildcards,
        "threads": job.threads,
        "rule": job.rule.name,
        "jobid": job.jobid,
        "bench_iteration": 0 if job.benchmark else None,
    }


def arguments_for(function: Callable[..., Any], known: dict[str, Any]) -> dict[str, Any]:
    """None for the other required parameters, which concern deployment on this machine."""
    parameters = inspect.signature(function).parameters.values()
    return {one.name: known.get(one.name) for one in parameters if one.default is one.empty}


def with_task_paths(job: Any, command: str) -> str:
    return re.sub(rf"(?<![\w/.])(?={re.escape(str(job.rule.workflow.basedir))}/)", ROOT, command)


def shell_of(job: Any) -> tuple[str, str, str]:
    """The shell's program, and what Snakemake puts before and after each of its commands."""
    program = os.path.basename(job.resources.get("shell_exec") or shell.get_executable())
    prefix, suffix = shell._get_process_prefix(program), shell._process_suffix
    return program, with_task_paths(job, prefix), with_task_paths(job, suffix)


def shell_step(job: Any, variables: dict[str, Any], file: str) -> Step:
    program, prefix, suffix = shell_of(job)
    command = format_command(job.rule.shellcmd, **{**job.rule.run_func.__globals__, **variables})
    text = " ".join([prefix, with_task_paths(job, command), suffix]).strip()
    return Step([program, file], text.encode(), mounts=MOUNT.findall(text))


def in_shell(job: Any, command: list[str]) -> list[str]:
    """Without a prefix or suffix, the image need not have the workflow's shell."""
    if not shell._process_prefix and not shell._process_suffix:
        return command
    program, prefix, suffix = shell_of(job)
    return [program, "-c", " ".join([prefix, shlex.join(command), suffix]).strip()]


def script_step(job: Any, variables: dict[str, Any], file: str) -> Step:
    rule = job.rule
    cache = rule.workflow.sourcecache
    name = str(rule.script) if isinstance(rule.script, Path) else rule.script
    if job.is_wrapper:
        name = wrapper.get_script(rule.wrapper, cache, prefix=rule.workflow.workflow_settings.wrapper_prefix)
        if not isinstance(name, SourceFile):
            raise WorkflowError(f"The wrapper {rule.wrapper} was not found.")
    basedir = None if job.is_wrapper else rule.basedir
    found, source, language, is_local, cached = script.get_source(name, cache, basedir, job.wildcards, job.params)
    if language not in LANGUAGES:
        raise WorkflowError(f"The script of rule {rule.name} must be in Python, R, Julia or Bash.")
    path = Path(found.get_path_or_uri(secret_free=True) if is_local else cached).absolute()
    kind, interpreter = LANGUAGES[language]
    known = {
        **variables,
        "input_": variables["input"],
        "rulename": rule.name,
        "config": rule.run_func.__globals__["config"],
        "path": LocalSourceFile(task_path(str(path))),
        "source": source,
        "is_local": True,
        # Python's preamble adds this file's folder to the module search path.
        "cache_path": f"{TASK}/library.zip/{path.name}",
    }
    writer = kind(**arguments_for(kind, known))
    code = io.BytesIO()
    writer.write_script(writer.get_preamble(), code)
    siblings = sorted(str(one) for one in path.parent.glob(f"[!.]*{path.suffix}"))
    packages = ["python"] if language == "python" else []
    return Step(in_shell(job, [*interpreter, file]), code.getvalue(), siblings, packages)


def run_step(job: Any, variables: dict[str, Any], file: str) -> Step:
    call = pickled_call(job.rule, arguments_for(job.rule.run_func, variables))
    # Bytecode runs only on the version that compiled it.
    return Step([*HELPER, "run", file, *shell_of(job)], call, packages=[PYTHON])


def step_of(job: Any, file: str) -> Step:
    """file: where the task will find the step's code."""
    if job.is_norun:
        return Step(["true"], b"")
    variables = variables_of(job)
    build = shell_step if job.is_shell else run_step if job.is_run else script_step
    step = build(job, variables, file)
    step.mounts += MOUNT.findall(f"{variables['input']} {variables['params']} {shell_of(job)}")
    if job.benchmark:
        step.command = [*HELPER, "benchmark", task_path(job.benchmark), str(job.benchmark_repeats or 1), *step.command]
        step.packages += ["python", "psutil"]
    return step
