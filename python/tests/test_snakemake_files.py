"""A job finds and leaves the files that it would on a shared file system, as far as its rule names them."""

import os
import tempfile
from pathlib import Path
from unittest import mock

from snakemake.logging import logger
from snakemake.settings.types import ExecutionSettings
from snakemake_interface_common.exceptions import WorkflowError
from workflows import Workflows

from conun.placing import KEPT
from snakemake_executor_plugin_conun import mentions
from snakemake_executor_plugin_conun.links import restore_links
from snakemake_executor_plugin_conun.results import Declared
from snakemake_executor_plugin_conun.session import RequestFailed, Session


class Files(Workflows):
    def setUp(self):
        super().setUp()
        self.warnings = self.enterContext(mock.patch.object(logger, "warning"))

    def rule(self, *lines, output="out/result"):
        self.write("Snakefile", "\n    ".join(["rule one:", f'output: "{output}"', *lines]))
        self.snakemake()
        return Path(output).read_text().split()

    def failure(self, *lines):
        with mock.patch.object(logger, "error") as error, self.assertRaises(WorkflowError):
            self.rule(*lines)
        return str(error.call_args_list)

    def kept(self):
        return sorted(path.read_text() for path in Path(KEPT).glob("*/**/*") if path.is_file())

    def warned(self):
        return " ".join(call.args[0] for call in self.warnings.call_args_list)


class Sent(Files):
    def sent(self, *lines, command=""):
        return self.rule(*lines, f"""shell: ": {command}; find . -type f ! -name result | sort > {{output}}" """)

    def test_indexes_travel_with_their_file_and_an_aligners_only_to_that_aligner(self):
        for name in ["a.bam", "a.bam.bai", "g.fa", "g.fa.fai", "g.dict", "g.fa.bwt", "g.fa.old", "ref/g.1.bt2"]:
            self.write(name, "")
        usual = ["./a.bam", "./a.bam.bai", "./g.dict", "./g.fa", "./g.fa.fai"]
        self.assertCountEqual(self.sent('input: "a.bam", "g.fa"'), usual)
        self.assertCountEqual(self.sent('input: "a.bam", "g.fa"', command="bwa"), [*usual, "./g.fa.bwt"])
        self.assertEqual(self.sent('params: index="ref/g"', command="bowtie2"), ["./ref/g.1.bt2"])

    def test_files_keep_their_times_and_their_links_to_each_other(self):
        for name, time in [("a.bam", 4e9), ("a.bam.bai", 1e8), ("unsent", 2e8)]:
            self.write(name, "")
            os.utime(name, (time, time))
        os.symlink("a.bam", "link")
        os.symlink("unsent", "copy")
        command = 'shell: "(stat -c %Y a.bam a.bam.bai copy; readlink link) > {output}"'
        found = self.rule('input: "a.bam", "link", "copy"', command)
        self.assertEqual(found, ["4000000000", "100000000", "200000000", "a.bam"])
        self.assertFalse(Path(KEPT).exists())

    def test_named_files_folders_and_patterns_are_sent_and_nothing_else(self):
        for name in ["a.txt", "b c.txt", "secret", "set/x", "tables/1.csv", "tables/1.tsv", "out/earlier"]:
            self.write(name, "")
        elsewhere = self.enterContext(tempfile.NamedTemporaryFile())
        found = self.sent(
            'params: more={"b": ["b c.txt"]}', command=f"-i=a.txt set tables/*.csv out * {elsewhere.name}"
        )
        self.assertEqual(found, ["./a.txt", "./b", "c.txt", "./set/x", "./tables/1.csv"])
        self.assertNotIn(elsewhere.name, self.sent_paths)
        self.assertIn("also gets a.txt, b c.txt, set/x, tables/1.csv, which its rule names", self.warned())
        self.assertFalse(Path(KEPT).exists())

    def test_a_large_folder_is_not_sent_and_the_user_hears_of_it(self):
        self.write("set/x", "large")
        with mock.patch.object(mentions, "MAX_BYTES", 4):
            self.assertEqual(self.sent(command="set"), [])
            self.assertIn("names set, which has too much", self.warned())

    def test_a_python_file_gets_its_package(self):
        for name in ["tools/__init__.py", "tools/inner/__init__.py", "tools/inner/main.py", "tools/notes", "other.py"]:
            self.write(name, "")
        found = self.sent('input: "tools/inner/main.py"')
        self.assertEqual(found, ["./tools/__init__.py", "./tools/inner/__init__.py", "./tools/inner/main.py"])

    def test_a_script_gets_the_files_of_its_type_beside_it(self):
        self.write("tools/main.sh", "find tools -type f | sort > out/result")
        for name in ["tools/__init__.py", "tools/shared.sh"]:
            self.write(name, "")
        self.assertEqual(self.rule('script: "tools/main.sh"'), ["tools/main.sh", "tools/shared.sh"])

    def test_source_path_works_in_params_also_within_a_text(self):
        self.write("note.txt", "found")
        params = """params: a=workflow.source_path("note.txt"), b="< " + workflow.source_path("note.txt")"""
        # Only paths in the task begin with its root.
        command = """shell: "(cat {params.a} - {params.b}; echo; echo '{params}' | grep -o out/root) > {output}" """
        self.assertEqual(self.rule(params, command), ["foundfound", "out/root", "out/root"])

    def test_code_gets_the_files_of_the_config_entries_that_it_names(self):
        for name in ["limits.json", "other.json"]:
            self.write(name, "")
        self.write("scripts/main.py", 'snakemake.config["limits"]')
        start = 'config.update(limits={"file": "limits.json"}, other="other.json")\nrule one:\n    output: "out"\n    '
        for code in ['script: "scripts/main.py"', 'run: config["limits"]']:
            self.write("Snakefile", start + code)
            self.sent_paths.clear()
            self.failures = [RequestFailed("TASKS_FAILED", "")]
            with self.assertRaises(WorkflowError):
                self.snakemake()
            self.assertEqual([Path(path).name for path in self.sent_paths if path.endswith(".json")], ["limits.json"])

    def test_a_file_that_is_also_sent_with_its_folder_does_not_count_as_written(self):
        self.write("scripts/tool.sh", "")
        os.utime("scripts/tool.sh", (1e9, 1e9))
        self.rule('input: "scripts/tool.sh"', 'shell: "touch {output}; printf mine > $OLDPWD/scripts/tool.sh"')
        self.assertEqual(Path("scripts/tool.sh").read_text(), "mine")

    def test_a_comment_sends_no_file(self):
        self.write("patients.csv", "")
        self.write("used.csv", "")
        self.write("look.py", """'''Not "patients.csv".'''\n# Never read "patients.csv" here.\nopen("used.csv")""")
        self.write("look.R", 'read.csv("used.csv")  # not "patients.csv"')
        self.write("look.sh", "echo $# 'used.csv' # not 'patients.csv'")
        self.write("look.jl", '#= not\n"patients.csv" =#\nread("used.csv")')
        scripts = [f'script: "look.{ending}"' for ending in ("py", "R", "sh", "jl")]
        block = 'run:\n        "patients.csv"\n        shell("cat used.csv # patients.csv")'
        for code in [*scripts, 'shell: "cat used.csv # patients.csv, or run snakemake"', block]:
            self.sent_paths.clear()
            self.failures = [RequestFailed("TASKS_FAILED", "")]
            self.failure(code)
            self.assertEqual([Path(path).name for path in self.sent_paths if path.endswith(".csv")], ["used.csv"], code)

    def test_a_failed_job_names_the_unsent_files_beside_its_inputs(self):
        for name in ["g.fa", "g.fa.fai", "g.fa.mmi", "other.mmi"]:
            self.write(name, "")
        with mock.patch.object(logger, "error") as error, self.assertRaises(WorkflowError):
            self.rule('input: "g.fa"', 'shell: "false"')
        self.assertIn("were not sent: g.fa.mmi. If", str(error.call_args_list))

    def test_a_warning_names_the_files_that_a_job_may_look_for_under_a_computed_name(self):
        for name in ["settings/a.cfg", "settings/a.txt", "b.cfg"]:
            self.write(name, "")
        self.write("main.sh", 'n=a; test -f "settings/$n.cfg" || touch out/result')
        self.write("main.py", 'if os.path.exists(f"{folder}/{sample}.cfg"): pass')
        cases = {
            'script: "main.sh"': True,
            'script: "main.py"': True,
            'shell: "[ -e settings/$n.cfg ]"': True,
            'run: Path(rule + ".cfg").exists()': True,
            # These fail if the file is missing.
            'shell: "cat settings/$n.cfg"': False,
            'run: open(rule + ".cfg")': False,
        }
        for code, is_optional in cases.items():
            self.warnings.reset_mock()
            self.failures = [RequestFailed("TASKS_FAILED", "")]
            with self.assertRaises(WorkflowError):
                self.rule('input: "b.cfg"', code)
            self.assertEqual("does not get settings/a.cfg. If" in self.warned(), is_optional, code)


class Returned(Files):
    def test_a_link_to_a_lasting_input_stays_a_link(self):
        self.write("set/x", "data")
        self.write("other/x", "data")
        rules = """
            rule links:
                input: "set", "other", "brief"
                output: "out/file", "out/absolute", directory("out/folder"), directory("out/changed"), "out/brief"
                shell:
                    "ln -s $PWD/set/x out/absolute; cd out; ln -s ../set/x file; ln -s ../set folder; "
                    "ln -s ../other changed; touch changed/new; ln -s ../brief brief"
            rule brief:
                output: temp(touch("brief"))
            """
        self.write("Snakefile", rules)
        self.snakemake()
        links = {path.name: os.readlink(path) for path in Path("out").iterdir() if path.is_symlink()}
        self.assertEqual(links, {"file": "../set/x", "absolute": os.path.abspath("set/x"), "folder": "../set"})
        self.assertTrue(Path("out/changed/new").is_file() and Path("out/brief").is_file())
        self.snakemake()
        self.assertEqual(Path("set/x").read_text(), "data")

    def test_a_worker_cannot_choose_another_target_for_a_link(self):
        for name in ["input", "private", "output"]:
            self.write(name, "same")
        self.write("different", "other")
        for text in ["private", "different", "output", "input/../private", "missing", "in\0put", "", "input"]:
            self.write("result/0.link", text)
            restore_links(Path("result"), Declared({"0": "output"}, {}), ["input", "different", "output", "missing"])
            self.assertEqual(Path("output").is_symlink(), text == "input", text)
            self.assertEqual(Path("output").read_text(), "same")

    def test_the_task_log_has_the_last_line_of_a_log_that_appears_late(self):
        with mock.patch.object(logger, "error") as error, self.assertRaises(WorkflowError):
            self.rule('log: "out/log"', 'shell: "sleep 0.3; expr 6000 + 7 > {log}; exit 1"')
        self.assertIn("6007", str(error.call_args_list[0]))

    def test_a_script_is_kept_only_on_request(self):
        self.write("main.sh", "touch out/result")
        self.rule('script: "main.sh"')
        self.assertEqual(os.listdir(".snakemake/scripts"), [])
        self.snakemake(execution=ExecutionSettings(cleanup_scripts=False))
        [kept] = Path(".snakemake/scripts").glob("*.main.sh")
        self.assertRegex(kept.read_text(), "(?s)snakemake_output.*touch out/result")

    def test_undeclared_files_come_back_from_anywhere_in_the_working_folder(self):
        self.write("count", "1")
        self.write("there/other", "")
        command = (
            "(cat count; echo 2) > new; mv new count; n=a; echo 3 > there/$n; mkdir -p empty/__pycache__; "
            "touch empty/__pycache__/a.pyc {output}; echo 4 > old; touch -d 2001-01-01 old; ln -s old link"
        )
        self.rule(f'shell: "{command}"')
        texts = [Path(name).read_text() for name in ("count", "there/a", "old", "link")]
        self.assertEqual([*texts, os.listdir("empty"), self.kept()], ["12\n", "3\n", "4\n", "4\n", [], ["1"]])

    def test_the_workflow_sees_the_undeclared_files_of_a_checkpoint(self):
        rules = """
            rule all:
                input: "count.txt"
            checkpoint split:
                output: "split.done"
                shell: "mkdir -p parts; for p in a b c; do echo $p > parts/$p.txt; done; touch {output}"
            def parts(_):
                checkpoints.split.get()
                return expand("parts/{p}.txt", p=glob_wildcards("parts/{p}.txt").p)
            rule count:
                input: parts
                output: "count.txt"
                shell: "echo {input} | wc -w > {output}"
            """
        self.write("Snakefile", rules)
        self.write("parts/a.txt", "earlier")
        self.snakemake()
        self.assertEqual([Path("count.txt").read_text(), Path("parts/a.txt").read_text()], ["3\n", "a\n"])

    def test_a_failed_job_returns_its_other_files_and_its_outputs_only_on_request(self):
        self.failure('shell: "echo why > trace; echo half > {output}; false"')
        self.assertEqual([Path("trace").read_text(), Path("out/result").exists()], ["why\n", False])
        with self.assertRaises(WorkflowError):
            self.snakemake(execution=ExecutionSettings(keep_incomplete=True))
        self.assertEqual(Path("out/result").read_text(), "half\n")

    def test_a_job_that_is_stopped_returns_its_log_and_its_other_files(self):
        self.write("reads", "mine")
        command = "echo why | tee {log} trace reads > {output}; kill -KILL $PPID $(cat /proc/$PPID/task/$PPID/children)"
        self.failure('input: "reads"', 'log: "log"', f'shell: "{command}"')
        self.assertEqual([Path(name).read_text() for name in ("log", "trace", "reads")], ["why\n", "why\n", "mine"])
        self.assertFalse(Path("out/result").exists())

    def test_nothing_is_lost_that_the_user_writes_while_the_job_runs(self):
        def edit_and_run(session, arguments, request, run=Session.run):
            run(session, arguments, request)
            self.write("notes", "my notes")
            self.write("out/result", "my result")

        with mock.patch.object(Session, "run", edit_and_run):
            message = self.failure('shell: "printf theirs > notes; touch {output}"')
        self.assertIn("it has changed on this machine", message)
        self.assertEqual([Path("notes").read_text(), self.kept()], ["my notes", ["my result", "theirs"]])

    def test_a_file_outside_the_working_folder_fails_the_job_and_is_kept(self):
        os.mkdir("inner")
        os.chdir("inner")
        self.assertIn("outside the working folder", self.failure('shell: "printf a > ../beside; touch {output}"'))
        self.assertEqual([os.listdir(".."), self.kept()], [["inner"], ["a"]])

    def test_a_file_that_the_job_did_not_get_is_not_replaced(self):
        for name in "a.log", "a.txt", "tables/a.excluded", "tables/b":
            self.write(name, "earlier")
        command = (
            "n=a; printf new >> $n.log; printf new | dd of=$n.txt oflag=append conv=notrunc; "
            "printf new >> {input}/$n.excluded; printf new >> {input}/b; touch {output}"
        )
        self.assertIn("read or extend", self.failure('input: "tables"', f'shell: "{command}"'))
        texts = [Path(name).read_text() for name in ("a.log", "a.txt", "tables/a.excluded", "tables/b")]
        self.assertEqual(texts, ["earlier", "earlier", "earlier", "earliernew"])

    def test_a_picture_replaces_that_of_an_earlier_job(self):
        self.write("Rplots.pdf", "earlier")
        self.rule('shell: "n=Rplots; printf new > $n.pdf; touch {output}"')
        self.assertEqual([Path("Rplots.pdf").read_text(), self.kept()], ["new", ["earlier"]])

    def test_jobs_at_the_same_time_all_append_to_a_shared_file(self):
        self.write("all.log", "earlier\n")
        rules = """
            rule all:
                input: "a", "b", "c"
            rule one:
                output: touch("{name,[a-c]}")
                shell: "echo {wildcards.name} >> all.log"
            """
        self.write("Snakefile", rules)
        self.snakemake()
        self.assertCountEqual(Path("all.log").read_text().split(), ["earlier", "a", "b", "c"])

    def test_none_come_back_from_a_shadow_rule(self):
        self.rule('shadow: "minimal"', 'shell: "touch {output} {output}.bai"')
        self.assertEqual(os.listdir("out"), ["result"])

    def test_a_group_removes_a_temporary_file_after_its_last_reader(self):
        rules = """
            rule third:
                input: "b"
                output: "c"
                group: "g"
                shell: "ls > {output}"
            rule second:
                input: "a"
                output: temp("b")
                group: "g"
                shell: "touch {output}"
            rule first:
                output: temp("a")
                group: "g"
                shell: "touch {output}"
            """
        self.write("Snakefile", rules)
        self.snakemake()
        self.assertEqual(Path("c").read_text().split(), ["b", "c"])
