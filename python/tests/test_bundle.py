"""Calls that share a task give the answers that they would give alone."""

import io
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from captures import Calls, Scripts
from tasks import outputs_of

from conun.receiving import answer_of
from conun.remote import bundle

# Runs a program with two folders in place of /out and /checkpoint, and without a bundle's time limit.
IN_FOLDERS = """
import os, runpy, sys
sys.path.insert(0, os.path.dirname(sys.argv[1]))
from conun.remote import bundle
bundle.OUTPUT_FOLDER, bundle.CHECKPOINT_FOLDER, bundle.MAX_SECONDS = *sys.argv[2:4], float(sys.argv[4])
runpy.run_path(sys.argv[1], run_name="__main__")
"""
SCRIPT = """
import atexit, os, random, subprocess, threading, time

def call(kind):
    match kind:
        case "prints": print("text")
        case "writes": os.write(2, b"text")
        case "raises": raise KeyError(kind)
        case "makes a folder": os.mkdir("folder")
        case "starts a thread": threading.Timer(0.2, int).start()
        case "starts a process": subprocess.Popen(["sleep", "0.5"])
        case "adds an exit handler": atexit.register(int)
        case "returns much": return "a" * 50_000
        case "silences": os.dup2(os.open(os.devnull, os.O_WRONLY), 2)
        case "measures": return os.fstat(0).st_size
        case "moves": os.chdir("/")
        case "looks": return os.path.basename(os.getcwd()), os.environ["CONUN_SEED"]
    return random.random()
"""


@unittest.skipUnless(sys.platform == "linux", "Containers run Linux.")
class Bundles(Scripts):
    def setUp(self):
        super().setUp()
        self.call = self.script(SCRIPT).call

    def parcel(self, *kinds):
        calls = Calls(native=True, pool="lab", seed=1)
        for kind in kinds:
            calls.submit(self.call, kind)
        return calls.parcel()

    def run_bundle(self, parcel, seconds=60, saved=()):
        """Returns the task's exit code and its answers."""
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        script, *_ = parcel.write(folder)
        for name in "out", "checkpoint", *[f"checkpoint/{one}" for one in saved]:
            (folder / name).mkdir()
        with (folder / "stdin").open("w+b") as stdin:
            bundle.write_parts(stdin, [part for at, one in enumerate(parcel.inputs) for part in (b"%d" % at, one)])
            stdin.seek(0)
            words = [sys.executable, "-c", IN_FOLDERS, script, folder / "out", folder / "checkpoint", str(seconds)]
            task = subprocess.run(words, stdin=stdin, capture_output=True, cwd=folder / "out")
        Path("/tmp/.conun-stderr").unlink(missing_ok=True)
        return task.returncode, bundle.read_parts(io.BytesIO(task.stdout))

    def test_answers_equal_those_of_single_tasks_and_the_exit_code_is_the_last_one(self):
        parcel = self.parcel("plain", "plain", "raises", "plain")
        alone = [output for _, output in outputs_of(parcel)]
        self.assertEqual(self.run_bundle(parcel), (1, alone[:3]))
        self.assertNotEqual(alone[0], alone[1])

    def test_each_call_has_its_seed_and_the_working_folder(self):
        parcel = self.parcel("looks", "moves", "looks")
        values = [answer_of(0, "ok", one, parcel.decoder)[0] for one in self.run_bundle(parcel)[1]]
        self.assertEqual(values[::2], [("out", "0"), ("out", "2")])

    def test_a_call_with_more_than_a_small_value_is_the_last(self):
        kinds = "prints", "writes", "makes a folder", "starts a thread", "starts a process", "adds an exit handler"
        for kind in *kinds, "returns much":
            with self.subTest(kind):
                code, answers = self.run_bundle(self.parcel("plain", kind, "plain"))
                self.assertEqual((code, len(answers)), (0, 2))

    def test_a_call_finds_neither_the_input_nor_the_redirection_of_an_earlier_one(self):
        parcel = self.parcel("long" * 100, "measures", "silences", "writes")
        answers = [answer_of(0, "ok", one, parcel.decoder) for one in self.run_bundle(parcel)[1]]
        self.assertEqual(answers[1][0], len(parcel.inputs[1]))
        self.assertIn(["stderr", "text"], answers[3][1])

    def test_no_call_begins_late(self):
        self.assertEqual(len(self.run_bundle(self.parcel("plain", "plain"), seconds=0)[1]), 1)

    def test_no_call_gets_the_checkpoint_of_another(self):
        self.assertEqual(self.run_bundle(self.parcel("plain", "plain"), saved=["state"]), (0, []))
