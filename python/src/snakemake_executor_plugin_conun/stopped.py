"""A task that is stopped at a limit cannot sort its files as in_task.sh does, and returns all of them in place."""

import os
from pathlib import Path

from .paths import ROOT
from .results import remove_files
from .sent_files import written_by
from .task import Task
from .undeclared import FOLDER


def sort_stopped(result: Path, task: Task) -> None:
    """Gives its result the layout of any other. Changes to the files that it was sent are dropped."""
    root = result / os.path.basename(ROOT)
    if not root.is_dir() or (result / FOLDER).exists():
        return

    def in_result(path: str) -> Path:
        return root / os.path.abspath(path).lstrip(os.sep)

    for name, path in [*task.declared.logs.items(), *reversed(task.declared.outputs.items())]:
        if in_result(path).exists():
            (result / name).parent.mkdir(exist_ok=True)
            in_result(path).replace(result / name)
    remove_files(set(map(in_result, [*task.sent.paths, *written_by(task.jobs)])))
    root.rename(result / FOLDER)
