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

from snakemake_executor_plugin_conun import ExecutorSettings
from snakemake_executor_plugin_conun.results import RESULT
from snakemake_executor_plugin_conun.session import RequestFailed, Session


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
        # As --conun-exclude-files would.
        for file in Path(root, "in").rglob("*.excluded"):
            file.unlink()
        for file in Path(root, "in/task").iterdir():
            # A longer path would corrupt pickled values.
            if file.suffix != ".zip" and not re.search(rb"^\x80|pickle\.loads", file.read_bytes()):
                file.write_text(re.sub(r"(?<![\w/.])/(in|out)\b", rf"{root}/\1", file.read_text()))
        # As on a worker, all files have one time.
        subprocess.run(["find", f"{root}/in", "-exec", "touch", "-t", "200001010000", "{}", "+"], check=True)
        environment = {"PATH": f"{Path(sys.executable).parent}:{os.defpath}"}
        command = ["bash", f"{root}/in/task/run.sh"]
        ended = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=120)
        result.parent.mkdir()
        subprocess.run(["mv", f"{root}/out", result], check=True)
    if ended.returncode:
        raise RequestFailed("TASKS_FAILED", ended.stderr)


class Workflows(unittest.TestCase):
    """`posted` has the command's arguments for each task of the latest run, and `environments` their files' texts."""

    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        self.posted = []
        self.jobs = {}
        self.environments = []
        self.sent_paths = []
        # Raised by the next tasks.
        self.failures = []

        def run(_, arguments, request):
            self.posted.append(arguments)
            self.jobs[request.job.name] = request.job
            self.environments.append(path_of("--env", arguments).read_text())
            self.sent_paths += json.loads(path_of("--jsonl", arguments).read_text())["files"].values()
            if self.failures:
                raise self.failures.pop(0)
            run_task(arguments)

        self.machines = []
        self.enterContext(mock.patch.multiple(Session, run=run, machines=lambda *_: self.machines))
        self.enterContext(mock.patch.dict(os.environ, CONUN_COMMAND="false"))
        self.enterContext(mock.patch.multiple(shell, _process_prefix=None, _process_suffix=""))

    def write(self, name, text):
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(textwrap.dedent(text))

    def snakemake(self, cores=4, execution=None, **dag_settings):
        self.posted.clear()
        resources = types.ResourceSettings(nodes=2, cores=cores, default_resources=Resources.default("full"))
        with api.SnakemakeApi(types.OutputSettings(quiet={types.Quietness.ALL})) as snakemake:
            snakemake.workflow(resources).dag(types.DAGSettings(**dag_settings or {"forceall": True})).execute_workflow(
                "conun",
                execution_settings=execution,
                executor_settings=ExecutorSettings(),
                remote_execution_settings=types.RemoteExecutionSettings(seconds_between_status_checks=1),
                scheduling_settings=types.SchedulingSettings(scheduler="greedy"),
                scheduler_settings=greedy.SchedulerSettings(),
            )
