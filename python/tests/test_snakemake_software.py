"""A job gets the software and the threads that a local run would give it."""

import sys
from importlib.metadata import version
from pathlib import Path
from unittest import mock

import yaml
from snakemake.logging import logger
from snakemake_interface_common.exceptions import WorkflowError
from workflows import Workflows

from snakemake_executor_plugin_conun.machines import Machine
from snakemake_executor_plugin_conun.session import RequestFailed

SIDE_PYTHON = f"# conun-side-python: {sys.version_info.major}.{sys.version_info.minor}\n"
PINS = "@EXPLICIT\nhttps://example.org/linux-64/tool-1.0-0.conda\n"
GIB = 2**30


class Software(Workflows):
    def environment_for(self, *lines):
        self.write("Snakefile", "\n    ".join(["rule one:", 'output: touch("done")', *lines]))
        self.snakemake()
        return self.environments[-1]

    def setUp(self):
        super().setUp()
        self.write("env.yaml", "dependencies: [tool]")

    def test_a_pin_file_replaces_its_environment(self):
        self.write("env.linux-64.pin.txt", PINS)
        self.assertEqual(self.environment_for('conda: "env.yaml"', 'shell: "true"'), PINS)
        self.assertEqual(self.environment_for('conda: "env.yaml"', 'shell: ": python"'), SIDE_PYTHON + PINS)

    def test_a_script_gets_another_python_only_if_the_pinned_one_cannot_run_it(self):
        self.write("main.py", "")
        for pinned, comment in [("2.7.18", SIDE_PYTHON), ("3.9.1", "")]:
            pins = f"{PINS}https://example.org/linux-64/python-{pinned}-0.conda\n"
            self.write("env.linux-64.pin.txt", pins)
            self.failures = [RequestFailed("TASKS_FAILED", "")]
            with self.assertRaises(WorkflowError):
                self.environment_for('conda: "env.yaml"', 'script: "main.py"')
            self.assertEqual(self.environments[-1], comment + pins)

    def test_pins_that_cannot_be_installed_are_replaced_with_a_warning(self):
        self.write("env.linux-64.pin.txt", PINS)
        self.failures = [RequestFailed("IMAGE_BUILD_FAILED", "A package is gone.")]
        with mock.patch.object(logger, "warning") as warning:
            self.assertEqual(self.environment_for('conda: "env.yaml"', 'shell: "true"'), "dependencies: [tool]")
        self.assertIn("other versions than its pin file lists. A package is gone.", str(warning.call_args_list))

    def test_a_post_deploy_script_is_refused(self):
        self.write("env.post-deploy.sh", "")
        with self.assertRaisesRegex(WorkflowError, "post-deploy script"):
            self.environment_for('conda: "env.yaml"', 'shell: "true"')

    def test_a_rule_without_an_environment_gets_the_usual_programs_that_it_names(self):
        self.assertIn("dependencies:\n- perl\n- python\n", self.environment_for('shell: ": perl a.py gzip makefile"'))

    def test_it_gets_the_installed_versions_of_what_its_code_and_params_need(self):
        self.write("main.py", "import json, helper")
        self.write("helper.py", "import tqdm")
        self.write("unused.py", "import pandas")
        for code in ['script: "main.py"', "run: import tqdm"]:
            self.failures = [RequestFailed("TASKS_FAILED", "")]
            with self.assertRaises(WorkflowError):
                self.environment_for('params: n=__import__("numpy").int64(1)', code)
            pip = yaml.safe_load(self.environments[-1])["dependencies"][1]["pip"]
            self.assertEqual(pip, [f"{name}=={version(name)}" for name in ("numpy", "tqdm")])

    def test_it_gets_the_variables_that_the_snakefile_sets_but_no_secret_or_search_path(self):
        rules = """
            import os
            os.environ["MODE"] = "strict"
            os.environ["API_TOKEN"] = "secret"
            os.environ["PATH"] += ":/mine"
            rule one:
                output: "seen"
                shell: "env > seen"
            """
        self.write("Snakefile", rules)
        with mock.patch.object(logger, "warning") as warning:
            self.snakemake()
        self.assertRegex(Path("seen").read_text(), "MODE=strict")
        self.assertNotRegex(Path("seen").read_text(), "secret|/mine")
        self.assertIn("value of API_TOKEN, PATH.", str(warning.call_args_list))


class Threads(Workflows):
    def threads(self, cores, resources="mem_mb=1000"):
        self.machines = [Machine(4, 2 * GIB, 0), Machine(2, 8 * GIB, 0)]
        lines = ["rule one:", 'output: "n"', "threads: 8", f"resources: {resources}", 'shell: "echo {threads} > n"']
        self.write("Snakefile", "\n    ".join(lines))
        self.snakemake(cores=cores)
        return Path("n").read_text().strip(), next(word for word in self.posted[-1] if word.startswith("--threads"))

    def test_they_are_reduced_to_the_largest_machine(self):
        self.assertEqual(self.threads(None), ("4", "--threads=4"))

    def test_a_job_reserves_no_more_than_a_machine_with_its_memory_has(self):
        self.assertEqual(self.threads(None, "mem_mb=4000")[1], "--threads=2")

    def test_with_cores_a_rule_sees_the_number_of_a_local_run(self):
        self.assertEqual(self.threads(6), ("6", "--threads=4"))
