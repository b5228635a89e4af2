"""Where a task finds the workflow's files."""

import os
import re
from pathlib import Path
from typing import Any

# The task's stand-in for this machine's root. It is in /out, so that outputs are returned without a copy.
ROOT = "/out/root"
# The files that the plugin writes for a task.
TASK = "/in/task"
MOUNT = re.compile(r"(?<![\w/.])/mnt/([\w.-]+)")


def task_path(path: str) -> str:
    return f"{ROOT}{path}" if os.path.isabs(path) else str(path)


def is_mounted(path: str, job: Any) -> bool:
    """Whether an input is read in place. A rule's output never is: a worker's copy could be stale."""
    settings = job.dag.workflow.executor_settings
    names = settings.mounts.split(",") if settings and settings.mounts else []
    if not any(Path(path).is_relative_to(f"/mnt/{name}") for name in names if name):
        return False
    return not any(path in files for files in job.dag.dependencies[job].values())


def sent_inputs(job: Any) -> list[str]:
    return [path for path in job.input if not is_mounted(path, job)]


def workflow_folders(job: Any) -> list[str]:
    """The absolute paths that belong to the workflow. `source_path()` gives files in the caches."""
    workflow = job.rule.workflow
    folders = [os.getcwd(), workflow.basedir, workflow.sourcecache.cache_path, workflow.sourcecache.runtime_cache_path]
    absolute = {os.path.abspath(folder) for folder in folders}
    return sorted(folder for folder in absolute if folder != "/" and not MOUNT.match(folder))


def with_task_paths(text: str, folders: list[str]) -> str:
    if not folders:
        return text
    return re.sub(rf"(?<![\w/.])(?=(?:{'|'.join(map(re.escape, folders))})(?![\w.-]))", ROOT, text)


def relocated(value: Any, paths: list[str], folders: list[str]) -> Any:
    """The value as a task needs it. It may be one of these paths or its start, or contain paths in these folders."""
    if type(value) in (list, tuple):
        return type(value)(relocated(item, paths, folders) for item in value)
    if type(value) is dict:
        return {key: relocated(item, paths, folders) for key, item in value.items()}
    if isinstance(value, Path):
        return Path(relocated(str(value), paths, folders))
    if not isinstance(value, str):
        return value
    is_moved = os.path.isabs(value) and value != "/" and any(path.startswith(value) for path in paths)
    return task_path(value) if is_moved else with_task_paths(str(value), folders)


def files_in(path: Path) -> list[Path]:
    """The file itself, or the files below a folder."""
    below = [Path(folder, name) for folder, _, names in os.walk(path, followlinks=True) for name in names]
    return below if path.is_dir() else [path]
