"""Runs a workflow with the plugin, and with other processes as its workers."""

import contextlib
import json
import os
import re
import subprocess
import sys
import tempfile
import textwrap
import unittest
from pathlib import Path
from unittest import mock

from snakemake import api
from snakemake.resources import Resources
from snakemake.scheduling import greedy
from snakemake.settings import types
from snakemake.shell import shell
from snakemake_interface_common.exceptions import WorkflowError

from snakemake_executor_plugin_conun import ExecutorSettings
from snakemake_executor_plugin_conun.results import RESULT
from snakemake_executor_plugin_conun.session import Session


def path_of(flag, arguments):
    return next(Path(word.partition("=")[2]) for word in arguments if word.startswith(f"{flag}="))


def run_task(arguments):
    """In a temporary folder that stands for the container's root."""
    result = path_of("--out", arguments) / RESULT
    task = json.loads(path_of("--jsonl", arguments).read_text())
    with tempfile.TemporaryDirectory() as root:
        Path(root, "in").mkdir()
        for name, path in task["files"].items():
            subprocess.run(["cp", "-R", path, f"{root}/in/{name}"], check=True)
        for file in Path(root, "in/task").iterdir():
            # A longer path would corrupt pickled values.
            if file.suffix != ".zip" and not re.search(rb"^\x80|pickle\.loads", file.read_bytes()):
                file.write_text(re.sub(r"(?<![\w/.])/(in|out)\b", rf"{root}/\1", file.read_text()))
        environment = {"PATH": f"{Path(sys.executable).parent}:{os.defpath}"}
        command = ["bash", f"{root}/in/task/run.sh"]
        ended = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=120)
        result.parent.mkdir()
        subprocess.run(["mv", f"{root}/out", result], check=True)
    if ended.returncode:
        raise WorkflowError(ended.stderr)


class Workflows(unittest.TestCase):
    """`posted` has the command's arguments for each task of the latest run."""

    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        self.posted = []
        self.jobs = {}

        def run(_, arguments, request):
            self.posted.append(arguments)
            self.jobs[request.job.name] = request.job
            run_task(arguments)

        self.enterContext(mock.patch.object(Session, "run", run))
        self.enterContext(mock.patch.dict(os.environ, CONUN_COMMAND="false"))
        self.enterContext(mock.patch.multiple(shell, _process_prefix=None, _process_suffix=""))

    def write(self, name, text):
        Path(name).parent.mkdir(exist_ok=True)
        Path(name).write_text(textwrap.dedent(text))

    def snakemake(self, **dag_settings):
        self.posted.clear()
        resources = types.ResourceSettings(nodes=2, cores=4, default_resources=Resources.default("full"))
        with api.SnakemakeApi(types.OutputSettings(quiet={types.Quietness.ALL})) as snakemake:
            snakemake.workflow(resources).dag(types.DAGSettings(**dag_settings or {"forceall": True})).execute_workflow(
                "conun",
                executor_settings=ExecutorSettings(),
                remote_execution_settings=types.RemoteExecutionSettings(seconds_between_status_checks=1),
                scheduling_settings=types.SchedulingSettings(scheduler="greedy"),
                scheduler_settings=greedy.SchedulerSettings(),
            )
