"""A rule sees the same values in a task as in a local run."""

import textwrap
from pathlib import Path

from snakemake_interface_common.exceptions import WorkflowError
from workflows import Workflows

GROUP = """
import os
rule second:
    input: "copy"
    output: "result"
    group: "g"
{second}
rule first:
    input: "reads"
    output: {copy}
    group: "g"
    shell: "cp {{input}} {{output}}"
"""
COUNT = "params: n=lambda wildcards, input: len(open(input[0]).readlines())"
ECHO = 'shell: "echo {params.n} > {output}"'


class Groups(Workflows):
    def group(self, *second, copy='"copy"'):
        self.write("Snakefile", GROUP.format(second=textwrap.indent("\n".join(second), "    "), copy=copy))

    def result(self, lines):
        self.write("reads", "a\n" * lines)
        self.snakemake()
        return Path("result").read_text().strip()

    def test_a_rule_with_a_log_leaves_no_process_that_keeps_the_task_waiting(self):
        self.group('log: "log"', 'shell: "echo line | tee {log} > {output}"')
        self.assertEqual([self.result(1), Path("log").read_text()], ["line", "line\n"])

    def test_params_are_computed_from_this_runs_files(self):
        self.group(COUNT, ECHO)
        self.assertEqual([self.result(3), self.result(7)], ["3", "7"])

    def test_so_are_those_that_do_not_fail_without_the_file_or_do_not_ask_for_the_input(self):
        for function in "os.path.exists('copy') and os.path.getsize('copy')", "len(Path('copy').read_text())":
            self.group(f"params: n=lambda wildcards: {function}", ECHO, copy='temp("copy")')
            self.assertEqual(self.result(3), "6")
            self.assertFalse(Path("copy").exists())

    def test_resources_and_threads_are_computed_from_this_runs_files(self):
        self.group(
            "resources: mem_mb=lambda wildcards, input: 1000 * os.path.getsize(input[0])",
            "threads: lambda wildcards: os.path.getsize('copy') if os.path.exists('copy') else 1",
            'shell: "echo {resources.mem_mb} {threads} > {output}"',
        )
        self.assertEqual([self.result(1), self.result(2)], ["2000 2", "4000 4"])
        self.assertLessEqual({"--memory=4000", "--threads=4"}, set(self.posted[-1]))

    def test_a_group_whose_functions_read_no_file_stays_one_task(self):
        self.group(
            "params: n=lambda wildcards, input, resources: [input[0].upper(), resources.tmpdir, resources.mem_mb]",
            ECHO,
        )
        self.assertEqual(self.result(1), "COPY /tmp 2048")
        self.assertEqual(len(self.posted), 1)

    def test_a_command_gets_the_default_sizes_of_a_local_run(self):
        self.group('shell: "echo {resources.mem_mb} {resources.disk_mb} > {output}"')
        self.assertEqual(self.result(1), "1000 1000")

    def test_a_pipe_is_read_when_it_is_complete(self):
        self.group(COUNT, ECHO, copy='pipe("copy")')
        self.assertEqual(self.result(3), "3")
        self.assertFalse(Path("copy").exists())

    def test_a_function_of_the_groups_own_checkpoint_is_refused_before_posting(self):
        function = "lambda wildcards: checkpoints.first.get().output[0]"
        for inputs, params in (function, "1"), ('"copy"', function):
            self.group(f"params: n={params}", ECHO)
            text = Path("Snakefile").read_text().replace("rule first", "checkpoint first")
            self.write("Snakefile", text.replace('input: "copy"', f"input: {inputs}"))
            self.assertRaisesRegex(WorkflowError, "second .* checkpoint that is in the same group", self.result, 3)

    def test_a_failure_in_a_later_task_fails_the_group(self):
        self.group(COUNT, 'shell: "false"', copy='temp("copy")')
        self.assertRaises(WorkflowError, self.result, 1)
        self.assertEqual(len(self.posted), 2)
        self.assertFalse(Path("copy").exists())

    def test_a_param_without_a_value_is_refused_before_posting(self):
        self.write(
            "Snakefile",
            """
            def missing(wildcards, input):
                raise WorkflowError("FileNotFoundError")
            rule only:
                output: "result"
                params: n=missing
                shell: "echo {params.n:q} > {output}"
            """,
        )
        self.assertRaises(WorkflowError, self.snakemake)
        self.assertEqual(self.posted, [])


class Prefixes(Workflows):
    def test_scripts_wrappers_and_commands_get_the_prefix_and_the_suffix(self):
        script = "import os\nopen(snakemake.output[0], 'w').write(os.environ.get('MODE', ''))"
        self.write("scripts/mode.py", script)
        self.write("wrapper/wrapper.py", script)
        self.write("wrapper/environment.yaml", "dependencies: [python]")
        self.write("scripts/mode.sh", 'printf %s "${MODE-}" > "${snakemake_output[0]}"')
        self.write("scripts/settings", "export MODE=strict")
        self.write(
            "Snakefile",
            """
            shell.prefix("source {workflow.basedir}/scripts/settings; ")
            shell.suffix("; printf . >> ended")
            rule shell:
                input: "python", "bash", "wrapped"
                output: "result"
                group: "g"
                shell: "(cat {input} ended; echo $MODE) > {output}"
            rule python:
                output: "python"
                group: "g"
                script: "scripts/mode.py"
            rule bash:
                output: "bash"
                group: "g"
                script: "scripts/mode.sh"
            rule wrapped:
                output: "wrapped"
                wrapper: f"file://{workflow.basedir}/wrapper"
            """,
        )
        self.snakemake()
        self.assertEqual(Path("result").read_text(), "strictstrictstrict...strict\n")
