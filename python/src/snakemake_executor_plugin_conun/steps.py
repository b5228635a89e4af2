"""Turns a job into a command. The Snakefile is evaluated only here: a task lacks the files that it reads."""

import functools
import importlib
import inspect
import io
import os
import pkgutil
import re
import shlex
import tempfile
import zipfile
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from snakemake import script, wrapper
from snakemake.logging import logger
from snakemake.shell import shell
from snakemake.sourcecache import LocalSourceFile, SourceFile
from snakemake.utils import format as format_command
from snakemake_interface_common.exceptions import WorkflowError

from .comments import without_comments
from .evaluation import resources_in_task
from .imports import IN_LIBRARY, modules_in_code, modules_in_script, modules_in_value
from .mentions import literals_in, only_appended_in, own_paths, paths_in_config, texts_in, words_in
from .paths import MOUNT, ROOT, TASK, relocated, sent_inputs, task_path, with_task_paths, workflow_folders
from .pickling import pickled_call, texts_of
from .software import PYTHON, interpreter_of
from .used_config import keys_in_script, reduced, unnamed_settings, with_included

HELPER = f"{TASK}/in_task.py"
SCRIPTS = ".snakemake/scripts"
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
    # The local file of a script or wrapper, which may include the files beside it.
    script: str | None = None
    # Conda packages that the command needs.
    packages: list[str] = field(default_factory=list)
    mounts: list[str] = field(default_factory=list)
    # Those of the entries of `config` that it may read.
    configured: dict[str, list[str]] = field(default_factory=dict)
    # The texts that it gets in `config` without naming their keys.
    unnamed: list[str] = field(default_factory=list)
    # The mentions that it only appends to.
    appended: set[str] = field(default_factory=set)
    # The Python modules that it imports.
    modules: set[str] = field(default_factory=set)
    # Commands that run before it.
    setup: list[list[str]] = field(default_factory=list)
    # The command or script without its comments, in which tools are looked for.
    text: str = ""
    # The words of its code and its params that can be paths on this machine.
    mentions: list[str] = field(default_factory=list)


@functools.cache
def library() -> bytes:
    """The pure Python modules that scripts and `run:` blocks import, so that no image needs Snakemake."""
    interfaces = [one.name for one in pkgutil.iter_modules() if one.name.startswith("snakemake_interface_")]
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name in [*IN_LIBRARY, *interfaces]:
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
    folders = workflow_folders(job)

    def relocate(value: Any) -> Any:
        return str(value) if isinstance(value, str) and value in mounted else relocated(value, paths, folders)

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


def for_task(job: Any, command: str) -> str:
    return with_task_paths(command, [str(job.rule.workflow.basedir), *workflow_folders(job)])


def shell_of(job: Any) -> tuple[str, str, str]:
    """The shell's program, and what Snakemake puts before and after each of its commands."""
    program = os.path.basename(job.resources.get("shell_exec") or shell.get_executable())
    prefix, suffix = shell._get_process_prefix(program), shell._process_suffix
    return program, for_task(job, prefix), for_task(job, suffix)


def shell_step(job: Any, variables: dict[str, Any], file: str) -> Step:
    program, prefix, suffix = shell_of(job)
    command = format_command(job.rule.shellcmd, **{**job.rule.run_func.__globals__, **variables})
    code = " ".join([prefix, for_task(job, command), suffix]).strip()
    text = without_comments(code, "bash")
    step = Step([program, file], code.encode(), mounts=MOUNT.findall(text), text=text)
    local_text = text.replace(f"{ROOT}/", "/")
    step.mentions = own_paths(job, words_in([local_text]))
    step.appended = only_appended_in(local_text)
    return step


def in_shell(job: Any, command: list[str]) -> list[str]:
    """Without a prefix or suffix, the image need not have the workflow's shell."""
    if not shell._process_prefix and not shell._process_suffix:
        return command
    program, prefix, suffix = shell_of(job)
    return [program, "-c", " ".join([prefix, shlex.join(command), suffix]).strip()]


def keep_script(job: Any, name: str, code: bytes) -> None:
    """As in a local run, the folder has the script with its preamble only with --skip-script-cleanup."""
    os.makedirs(SCRIPTS, exist_ok=True)
    if not job.rule.workflow.execution_settings.cleanup_scripts:
        with tempfile.NamedTemporaryFile(suffix=f".{name}", dir=SCRIPTS, delete=False) as file:
            file.write(code)
        logger.warning(f"The script of job {job.jobid} ({job.name}) is kept as {file.name}.")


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
    text = without_comments(source, language)
    whole = with_included(text, path, language)
    used = keys_in_script(whole, language, job.is_wrapper)
    config = reduced(rule.run_func.__globals__["config"], used, matches_start=language == "r")
    known = {
        **variables,
        "input_": variables["input"],
        "rulename": rule.name,
        "config": relocated(config, [], workflow_folders(job)),
        "path": LocalSourceFile(task_path(str(path))),
        "source": source,
        "is_local": True,
        # Python's preamble adds this file's folder to the module search path.
        "cache_path": f"{TASK}/library.zip/{path.name}",
    }
    writer = kind(**arguments_for(kind, known))
    code = io.BytesIO()
    writer.write_script(writer.get_preamble(), code)
    packages = ["python"] if language == "python" else []
    if language == "python":
        interpreter = [interpreter_of(job, packages)]
    copy = f"{SCRIPTS}/{os.path.basename(file)}.{path.name}"
    step = Step(in_shell(job, [*interpreter, copy]), code.getvalue(), str(path), packages, text=text)
    step.unnamed = list(unnamed_settings(config, set(re.findall(r"[\w-]+", whole))))
    # Snakemake runs it there.
    step.setup = [["copy_input", file, copy]]
    keep_script(job, path.name, step.code)
    if language == "python":
        step.modules = modules_in_script(source, path.parent) | modules_in_value([list(job.params), known["config"]])
    # A wrapper knows nothing of this workflow's files.
    if not job.is_wrapper:
        step.mentions = own_paths(job, literals_in(text))
        step.configured = paths_in_config(job, config, text)
    return step


def run_step(job: Any, variables: dict[str, Any], file: str) -> Step:
    call, modules, config = pickled_call(job.rule, arguments_for(job.rule.run_func, variables))
    texts = texts_of(job.rule)
    # Bytecode runs only on the version that compiled it.
    command = [interpreter_of(job, [PYTHON]), HELPER, "run", file, *shell_of(job)]
    step = Step(command, call, packages=[PYTHON], text=" ".join(texts), mentions=own_paths(job, words_in(texts)))
    step.configured = paths_in_config(job, config.entries, step.text)
    step.unnamed = list(unnamed_settings(config.entries, config.words))
    step.modules = {*modules, *modules_in_code(job.rule.run_func.__code__)}
    return step


def step_of(job: Any, file: str) -> Step:
    """file: where the task will find the step's code."""
    if job.is_norun:
        return Step(["true"], b"")
    variables = variables_of(job)
    build = shell_step if job.is_shell else run_step if job.is_run else script_step
    step = build(job, variables, file)
    step.mounts += MOUNT.findall(f"{variables['input']} {variables['params']} {shell_of(job)}")
    step.mentions += own_paths(job, words_in(texts_in(list(job.params))))
    if job.benchmark:
        packages = ["python", "psutil"]
        repeats = str(job.benchmark_repeats or 1)
        step.command[:0] = [interpreter_of(job, packages), HELPER, "benchmark", task_path(job.benchmark), repeats]
        step.packages += packages
    return step
