"""The parts of the Snakemake plugin that need no network."""

import contextlib
import os
import tempfile
import threading
import unittest
from collections import defaultdict
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

from snakemake import api
from snakemake.io import directory
from snakemake.settings import types
from snakemake_interface_common.exceptions import WorkflowError
from workflows import Workflows

from conun.placing import Placer
from snakemake_executor_plugin_conun import Executor, ExecutorSettings
from snakemake_executor_plugin_conun.paths import sent_inputs
from snakemake_executor_plugin_conun.resources import model_flags, resource_flags
from snakemake_executor_plugin_conun.results import Declared, named, take_logs, take_outputs
from snakemake_executor_plugin_conun.session import Request, Session, SessionEnded
from snakemake_executor_plugin_conun.software import PYTHON, extended


class Job:
    name = "align"

    def __init__(self, threads=1, input=("reads",), **resources):
        self.threads = threads
        self.input = input
        self.resources = resources
        workflow = SimpleNamespace(executor_settings=ExecutorSettings(mounts="genomes"))
        self.dag = SimpleNamespace(workflow=workflow, dependencies=defaultdict(dict))


class Names(unittest.TestCase):
    def test_declared_outputs_return_under_names_that_every_system_allows(self):
        self.assertEqual(list(named("outputs", ["chr1:1.bed", "end."])), ["outputs/0-chr1_1.bed", "outputs/1-end_"])


class Process(unittest.TestCase):
    def test_a_crash_ends_the_run(self):
        command = Path(self.enterContext(tempfile.TemporaryDirectory()), "conun")
        command.write_text("""#!/bin/sh
            read request
            echo '{"id": 0, "event": "note", "note": "warning: renamed"}'
            echo '{"id": 0, "event": "delivered"}'
            read request
            echo '{"id": 1, "event": "posted", "jobId": "0x12"}'
            echo out of memory >&2""")
        command.chmod(0o700)
        self.enterContext(mock.patch.dict(os.environ, CONUN_COMMAND=str(command)))
        shown = []
        session = Session(warn=shown.append, on_failure=shown.append)
        session.run([], Request())
        self.assertEqual(shown, ["warning: renamed"])
        for _ in range(2):
            self.assertRaises(SessionEnded, session.run, [], Request())
        session.close()
        self.assertRegex(shown[-1], "unexpectedly.\nout of memory\n.*cancel 0x12 --now")


class Idle(Workflows):
    def test_a_run_without_jobs_leaves_no_status_checks_running(self):
        self.write("Snakefile", 'rule all:\n    input: "Snakefile"')
        with mock.patch.object(Executor, "_wait_for_jobs") as checks:
            self.snakemake(forceall=False)
        checks.assert_not_called()


class GroupIds(Workflows):
    def test_input_functions_get_the_id_of_a_local_run(self):
        rules = """
            rule all:
                input: "a.copy", "b.copy", "alone", "piped"
            rule index:
                output: "index.{id}"
                group: "g"
                shell: "echo {wildcards.id} > {output}"
            rule copy:
                input: lambda wildcards, groupid: f"index.{groupid}"
                output: "{name}.copy"
                group: "g"
                shell: "cp {input} {output}"
            rule alone:
                input: unpack(lambda wildcards, groupid: {"index": f"index.{groupid}"})
                output: "alone"
                shell: "cp {input.index} {output}"
            rule source:
                input: ancient(lambda wildcards, groupid: f"index.{groupid}")
                output: pipe("stream")
                shell: "cat {input} > {output}"
            rule sink:
                input: "stream"
                output: "piped"
                shell: "cat {input} > {output}"
            """
        self.write("Snakefile", rules)
        self.snakemake()
        files = {path.name: path.read_text() for path in Path().glob("[a-z]*")}
        self.assertEqual(files, dict.fromkeys(["index.local", "a.copy", "b.copy", "alone", "piped"], "local\n"))
        self.assertEqual(len(self.posted), 5)
        self.snakemake(forceall=False)
        self.assertEqual(self.posted, [])
        os.remove("a.copy")
        self.snakemake(forceall=False)
        self.assertEqual(len(self.posted), 1)


class Plugin(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))

    def test_limits_of_a_group(self):
        jobs = [Job(4, mem_mb=5, disk_mb=3000, runtime=2), Job(mem_mb=900, runtime=3, gpu=2, gpu_mem_mb=8000)]
        expected = "--threads=4 --memory=900 --disk=3001 --seconds=300 --gpus=2 --gpu-memory=8000"
        self.assertEqual(resource_flags(jobs, 10, []), expected.split())

    def test_models_of_a_group(self):
        jobs = [Job(conun_models="c/d, a/b"), Job(), Job(conun_models="a/b")]
        self.assertEqual(model_flags(jobs), ["--models=a/b", "--models=c/d"])

    def test_default_limits(self):
        flags = resource_flags([Job(input=(), mem_mb=5, disk_mb=50_000)], 0, [])
        self.assertEqual(flags, ["--threads=1", "--memory=256", "--disk=2048"])
        with self.assertRaisesRegex(WorkflowError, "gpu of rule align must be a whole number"):
            resource_flags([Job(gpu="a100:1")], 0, [])

    def test_mounted_inputs_stay_unless_the_workflow_makes_them(self):
        job = Job(input=["/mnt/genomes/ref.fa", "/mnt/genomes/ref.idx", "/mnt/genomes2/a", "mnt/genomes/b"])
        job.dag.dependencies[job] = {Job(): {"/mnt/genomes/ref.idx"}}
        self.assertEqual(sent_inputs(job), job.input[1:])

    def test_environment_keeps_its_versions_and_paths(self):
        pip = {"pip": ["-r more.txt", "-r /all.txt", "./a.whl", "six"]}
        Path("envs/own/noarch").mkdir(parents=True)
        Path("envs/own/noarch/repodata.json").touch()
        environment = {"channels": ["own", "conda-forge"], "dependencies": ["python=3.9", pip]}
        found = extended(environment, "envs", ["python", "psutil"])
        self.assertEqual(found["channels"], ["envs/own", "conda-forge"])
        pip = {"pip": ["-r envs/more.txt", "-r /all.txt", "envs/./a.whl", "six"]}
        self.assertEqual(found["dependencies"], ["python=3.9", pip, "psutil"])

    def test_psutil_comes_from_pypi_for_the_requesters_python(self):
        found = extended({"dependencies": [{"pip": ["six"]}]}, "", [PYTHON, "python", "psutil"])
        self.assertEqual(found["dependencies"], [{"pip": ["six", "psutil"]}, PYTHON])

    def test_a_result_writes_only_what_is_declared(self):
        for name in ["outputs/0-a", "outputs/1-Snakefile", "Snakefile", "logs/0-log/file"]:
            Path("result", name).parent.mkdir(parents=True, exist_ok=True)
            Path("result", name).touch()
        for outputs in [[directory("a")], ["a", "b"]]:
            with self.assertRaisesRegex(WorkflowError, "did not return"):
                take_outputs(Path("result"), Declared(named("outputs", outputs), {}), Placer(print))
        declared = Declared(named("outputs", ["a"]), named("logs", ["log"]))
        take_outputs(Path("result"), declared, Placer(print))
        take_logs(Path("result"), declared, Placer(print))
        self.assertEqual(sorted(map(str, Path().iterdir())), ["a", "result"])

    def test_refuses_a_later_rule_before_the_first_job(self):
        cases = {
            "cwl": 'cwl: "a.cwl"',
            "not in Python": 'script: "a.Rmd"',
            "installed conda": 'conda: "base"\n  shell: "true"',
            "Apptainer": 'container: "a.sif"\n  shell: "true"',
            "only on this machine": "run: print(rules.first.output)",
            "--conun-private": 'shell: "true"\nenvvars: "PATH"',
        }
        Path("a.Rmd").touch()
        earlier = set(threading.enumerate())
        first = 'rule first:\n  output: "a"\n  shell: "true"\n'
        for message, ending in cases.items():
            Path("Snakefile").write_text(f'rule last:\n  input: "a"\n  output: "b"\n  {ending}\n{first}')
            with self.subTest(message), self.assertRaisesRegex(WorkflowError, message), api.SnakemakeApi() as snakemake:
                dag = snakemake.workflow(types.ResourceSettings(nodes=1)).dag()
                dag.execute_workflow("conun", executor_settings=ExecutorSettings())
        # It would print an error when Python exits.
        self.assertNotIn("_wait_thread", str(set(threading.enumerate()) - earlier))
