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


def relocated(value: Any, paths: list[str]) -> Any:
    """The value as a task needs it, if it is one of these paths or the start of one, such as an index's prefix."""
    if type(value) in (list, tuple):
        return type(value)(relocated(item, paths) for item in value)
    if isinstance(value, Path):
        return Path(relocated(str(value), paths))
    if not isinstance(value, str):
        return value
    is_moved = os.path.isabs(value) and value != "/" and any(path.startswith(value) for path in paths)
    return task_path(value) if is_moved else str(value)


def files_in(path: Path) -> list[Path]:
    """The file itself, or the files below a folder."""
    below = [Path(folder, name) for folder, _, names in os.walk(path, followlinks=True) for name in names]
    return below if path.is_dir() else [path]
