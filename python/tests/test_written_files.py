"""The files that a function writes. Tasks run in other processes, each in a folder of its own."""

import contextlib
import os
import sqlite3
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from conun import FilesNotPlaced, TaskFailed
from conun.parcel import Parcel
from conun.placing import KEPT, Origin, Placer, Returned
from conun.receiving import answer_of
from conun.remote.writing import ANEW
from conun.written_files import WrittenFiles, require_no_files


def write(name, text, mode="w"):
    with open(name, mode) as file:
        file.write(text)
    return text


# Tasks get it as a function of a script, without importing this module.
write.__module__ = "__main__"


def contents(folder=".", pattern="[!.]*"):
    return {str(path): path.read_text("latin1") for path in Path(folder).rglob(pattern) if path.is_file()}


def kept():
    return sorted(contents(KEPT).values())


def visible():
    return {name: text for name, text in contents().items() if not name.startswith(KEPT)}


def edit(name, text):
    """Repeats it until the file system's clock, which advances in ticks, shows that it is new."""
    started = time.time_ns()
    while write(name, text) and os.stat(name).st_ctime_ns <= started:
        pass


class AtHome(unittest.TestCase):
    def setUp(self):
        self.outside = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        (self.outside / "home").mkdir()
        self.enterContext(contextlib.chdir(self.outside / "home"))


class Mapped(AtHome):
    def mapped(self, function, inputs, meanwhile=lambda: None, is_saved=True, is_new_job=True, sent=()):
        parcel = Parcel(function, zip(inputs))
        files = WrittenFiles(parcel.folders.texts, None, lambda _: None)
        files.begin(is_new_job)
        files.sent = dict(sent)
        received = {name: Path(path).read_text() for name, path in files.sent.items()}
        meanwhile()
        script, *_ = parcel.write(Path(tempfile.mkdtemp(dir=self.outside)))
        results = []
        for index, one in enumerate(parcel.inputs):
            out = Path(tempfile.mkdtemp(dir=self.outside))
            for name, text in received.items():
                write(out / name, text)
            task = subprocess.run([sys.executable, script], input=one, capture_output=True, cwd=out)
            names = [str(path.relative_to(out)) for path in out.rglob("*") if path.is_file()]
            files.add(index, {"names": names, "digest": "", **({"folder": out} if is_saved else {})})
            outcome = "exit code 1" if task.returncode else "ok"
            results.append(files.place(index, *answer_of(index, outcome, task.stdout, parcel.decoder)))
        return results

    def test_files_arrive_also_in_existing_folders_and_from_a_failed_call(self):
        os.makedirs("results/plots")
        os.mkdir("run1")

        def save(n):
            assert os.path.isdir(os.path.join("results", "plots"))
            write(f"results/plots/{n}.txt", "plot")
            write(f"run{n}/a.txt" if n else "a.txt", "run")
            return 1 // n

        failure, value = self.mapped(save, [0, 1])
        self.assertEqual([type(failure.original), value], [ZeroDivisionError, 1])
        self.assertEqual(
            sorted(contents(pattern="*")), ["a.txt", "results/plots/0.txt", "results/plots/1.txt", "run1/a.txt"]
        )

    def test_a_folder_that_was_not_sent_does_not_seem_empty(self):
        os.mkdir("samples")
        write("samples/a", "")
        [failure] = self.mapped(lambda name: len(os.listdir(name)), ["samples"])
        self.assertIsInstance(failure.original, FileNotFoundError)

    def test_the_last_task_wins_as_at_home_and_the_other_versions_are_kept(self):
        write("a.txt", "earlier")
        self.assertEqual(self.mapped(lambda text: write("a.txt", text), "12"), ["1", "2"])
        self.assertEqual([visible(), kept()], [{"a.txt": "2"}, ["1", "earlier"]])

    def test_appended_lines_are_added_in_order(self):
        write("a.log", "0")
        self.mapped(lambda text: write("a.log", text, "a"), "12")
        self.assertEqual(contents(), {"a.log": "012"})

    def test_a_file_that_the_user_has_changed_stays(self):
        [failure] = self.mapped(lambda text: write("a.txt", text), ["theirs"], lambda: edit("a.txt", "mine"))
        self.assertIsInstance(failure, FilesNotPlaced)
        self.assertRegex(str(failure), r"'a.txt': it has changed on this machine.*is \.conun-kept/.*/unplaced/a.txt")
        self.assertEqual([failure.value, visible(), kept()], ["theirs", {"a.txt": "mine"}, ["theirs"]])

    def test_a_file_that_the_task_would_have_extended_is_not_replaced(self):
        def after_a_test(name):
            write(name, "new", "a" if Path(name).exists() else "w")

        def after_a_read(name):
            with contextlib.suppress(FileNotFoundError):
                Path(name).read_text()
            write(name, "new")

        def with_header(name):
            write(name, "x\n2\n", "a")

        def in_a_child(name):
            subprocess.run(["dd", f"of={name}", "oflag=append", "conv=notrunc"], input=b"new", check=True)

        def in_a_library(name):
            sqlite3.connect(name).execute("create table t (a)").connection.close()

        for function in after_a_test, after_a_read, with_header, in_a_child, in_a_library:
            write("a.csv", "x\n1\n")
            [failure] = self.mapped(function, ["a.csv"])
            self.assertEqual([type(failure), visible()], [FilesNotPlaced, {"a.csv": "x\n1\n"}], function)

    def test_a_child_replaces_only_a_file_that_the_task_has_received_under_that_name(self):
        os.mkdir("tables")
        for sent, wanted in ({"a": "a"}, "01\n"), ({}, "0"), ({"a": "tables/a"}, "0"):
            write("a", "0")
            write("tables/a", "other")
            [result] = self.mapped(lambda name: os.system(f"echo 1 >> {name}"), ["a"], sent=sent)
            self.assertEqual([Path("a").read_text(), isinstance(result, FilesNotPlaced)], [wanted, wanted == "0"])

    def test_attach_neither_replaces_nor_appends_twice(self):
        write("a.txt", "mine")
        results = self.mapped(lambda mode: write("a.txt", "theirs", mode), "wa", is_new_job=False)
        self.assertEqual([*map(type, results), visible()], [FilesNotPlaced, FilesNotPlaced, {"a.txt": "mine"}])

    def test_a_strangers_task_fails_unless_its_files_are_temporary(self):
        def save(name):
            with tempfile.NamedTemporaryFile(dir="."):
                return write(name, "a")

        failure, value = self.mapped(save, ["a.txt", "__pycache__/a.pyc"], is_saved=False)
        self.assertRegex(str(failure), "wrote the file 'a.txt'.*Return the data")
        self.assertEqual([value, os.listdir()], ["a", []])
        require_no_files({"unsaved": [[0, "__pycache__/a.pyc"]]})
        with self.assertRaisesRegex(TaskFailed, "Return the data.*No budget was used"):
            require_no_files({"unsaved": [[0, "a.txt"]]})


class Placed(AtHome):
    def place(self, name, text="theirs", **options):
        source = Path(tempfile.mkdtemp(dir=self.outside))
        (source / name).parent.mkdir(parents=True, exist_ok=True)
        write(source / name, text)
        return Placer(lambda _: None).place(Returned(source, lambda _: ANEW, **options), Origin.now())

    def test_nothing_lands_outside_in_version_history_or_where_programs_load_it(self):
        for folder in self.outside / "other", ".git", "folder":
            os.mkdir(folder)
        for link, target in ("away", "../other"), ("broken", "../other/new"), ("history", ".git"):
            os.symlink(target, link)
        names = ["away/a", "broken", "history/config", "sub/.GIT/config", "numpy.py", ".bashrc", "folder"]
        for name in names:
            self.assertIn(repr(name), self.place(name))
        self.assertIn("outside the working folder", self.place("other/a", base=".."))
        self.assertEqual([os.listdir("../other"), os.listdir(".git"), visible()], [[], [], {}])
        self.assertEqual(len(contents(KEPT, "*")), len(names) + 2)
        self.assertEqual([path for path in Path(KEPT).rglob("*") if path.name.lower() == ".git"], [])

    def test_a_link_within_the_folder_is_followed_and_a_named_module_is_placed(self):
        os.mkdir("real")
        os.symlink("real", "link")
        self.assertEqual([self.place("link/a"), self.place("made.py", named=["made.py"])], [None, None])
        self.assertEqual(visible(), {"real/a": "theirs", "made.py": "theirs"})


class KeptProcess(AtHome):
    def test_a_task_does_not_inherit_how_an_earlier_one_wrote_a_file(self):
        two_tasks = """if True:
            import os
            from conun.remote.capturing import messages
            from conun.remote.writing import writes
            writes.watch()
            for task in lambda: open("log", "w").close(), lambda: os.system("echo new >> log"):
                task()
                writes.finish()
                print(messages.take())
        """
        reports = subprocess.check_output([sys.executable, "-c", two_tasks], text=True).splitlines()
        self.assertEqual(reports, ["[['written', '', {'log': 'anew'}]]", "[]"])
