"""A job gets only the entries of `config` that its code can read."""

import json
from pathlib import Path
from unittest import mock

from snakemake_interface_common.exceptions import WorkflowError
from workflows import Workflows, path_of

from snakemake_executor_plugin_conun.paths import files_in
from snakemake_executor_plugin_conun.session import RequestFailed, Session
from snakemake_executor_plugin_conun.used_config import UNNAMED_FILE, keys_in_script, reduced

CONFIG = {"db": {"host": "near", "password": "hunter2"}, "threads": 3, "database_password": "not-a-real-password"}


class UsedConfig(Workflows):
    def workflow(self, code):
        helper = 'def host():\n    return config["db"].get("host")'
        self.write(
            "Snakefile", f'config.update({CONFIG})\nALL = config\n{helper}\nrule one:\n    output: "out"\n    {code}'
        )

    def uploaded(self, code):
        """The content of the task's files, by name."""
        files = {}

        def note(_, arguments, _request):
            for path in json.loads(path_of("--jsonl", arguments).read_text())["files"].values():
                files.update({file.name: file.read_bytes() for file in files_in(Path(path))})
            raise RequestFailed("TASKS_FAILED", "")

        self.workflow(code)
        with mock.patch.object(Session, "run", note), self.assertRaises(WorkflowError):
            self.snakemake()
        return files

    def test_no_kind_of_job_carries_a_password_that_it_does_not_read(self):
        self.write("a.py", 'import b\n# snakemake.config["database_password"]')
        self.write("b.py", 'from snakemake.script import snakemake\nsnakemake.config["db"]["host"]')
        self.write("other.py", 'snakemake.config["database_password"]')
        self.write("a.R", 'snakemake@config[["db"]]$host')
        self.write("a.jl", 'snakemake.config["db"]["host"]')
        for code in ['script: "a.py"', 'script: "a.R"', 'script: "a.jl"', "run: host()"]:
            step = self.uploaded(code)["step-0"]
            self.assertIn(b"near", step, code)
            self.assertNotRegex(step, b"hunter2|not-a-real", code)

    def test_a_run_block_and_its_functions_get_what_they_read(self):
        self.workflow('run: shell("echo {config[threads]} " + host() + " > {output}")')
        self.snakemake()
        self.assertEqual(Path("out").read_text(), "3 near\n")

    def test_the_command_is_shown_the_entries_that_code_gets_without_naming_them(self):
        self.write("a.py", 'print(snakemake.config, "host")')
        for code in ['script: "a.py"', 'run: print(config.get("a" + rule), "host")', 'run: print(ALL, "host")']:
            lines = self.uploaded(code)[UNNAMED_FILE].split()
            self.assertEqual(lines, [b"password=hunter2", b"database_password=not-a-real-password"], code)

    def test_code_gets_every_entry_that_it_may_read(self):
        cases = [
            ("python", "pass", {}),
            ("python", "c = snakemake.config\nc.get('threads', 1)", {"threads": 3}),
            ("python", "snakemake.config['db'][name]", {"db": CONFIG["db"]}),
            ("python", "snakemake.config.get('thr' + end)", CONFIG),
            ("python", "library.main(snakemake)", CONFIG),
            ("python", "globals()['snakemake'].config", CONFIG),
            ("r", 'if (exists("snakemake")) snakemake@config$thr', {"threads": 3}),
            ("r", 'source("lib/helpers.R")', CONFIG),
            ("bash", ". lib/helpers.sh", CONFIG),
            ("bash", "echo ${snakemake_config[threads]}", {"threads": 3}),
            ("bash", 'echo ${snakemake_config["$name"]}', CONFIG),
        ]
        for language, code, expected in cases:
            used = keys_in_script(code, language, is_wrapper=False)
            self.assertEqual(reduced(CONFIG, used, matches_start=language == "r"), expected, code)
