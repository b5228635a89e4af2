"""Results and messages from the pool `lab` of the local network."""

import contextlib
import io
import itertools
import logging
import os
import re
import subprocess
import sys
import tempfile
import time
import traceback
import unittest
import warnings
from pathlib import Path

import numpy

import conun

NATIVE = {"pool": "lab", "native": True}
SCRIPT = """
import multiprocessing, random, subprocess
import conun

def cube(x):
    return x**3

def work(count):
    if not count:
        subprocess.run("exit 3", shell=True, check=True)
    with multiprocessing.Pool(2) as pool:
        return random.random(), pool.map(cube, range(count))

random.seed(42)
good, bad = conun.map(work, [3, 0], pool="lab", native=True, return_exceptions=True, progress=False)
print(*good, type(bad.original).__name__, bad.original.returncode)
"""


class PoolResults(unittest.TestCase):
    def setUp(self):
        self.shown = self.enterContext(contextlib.redirect_stderr(io.StringIO()))

    def test_a_hundred_megabytes_return_and_pass_a_check_despite_noise(self):
        results = conun.map(lambda size: numpy.arange(size) * (1 + time.time() % 1 / 1e9), [12_500_000], **NATIVE)
        numpy.testing.assert_allclose(*results, numpy.arange(12_500_000))
        self.assertIn("spot checks: passed", self.shown.getvalue())

    def test_a_result_above_256_mib_returns(self):
        [result] = conun.map(lambda count: b"ab" * count + b"c", [135 * 2**20], options=["--check=0"], **NATIVE)
        self.assertTrue(result == b"ab" * 135 * 2**20 + b"c")

    def test_a_value_that_needed_allow_pickle_is_not_lost(self):
        results = conun.map(re.compile, ["a+"], **NATIVE)
        self.assertRaisesRegex(conun.TaskFailed, "cannot come back", list, results)
        self.assertEqual(list(conun.attach(results.job, allow_pickle=True)), [re.compile("a+")])

    def test_a_script_has_its_seed_its_exceptions_and_an_inner_pool(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "script.py").write_text(SCRIPT)
            printed = subprocess.check_output([sys.executable, "script.py"], cwd=folder, text=True)
        self.assertEqual(printed, "0.7391128006250987 [0, 1, 8] CalledProcessError 3\n")

    def test_a_limit_and_a_crash_are_explained(self):
        def fail(is_crash):
            if is_crash:
                os.write(2, b"last words\n")
                os._exit(3)
            return bytes(2**21)

        large, crashed = conun.map(fail, [False, True], max_output=1, return_exceptions=True, **NATIVE)
        self.assertIn("raise max_output=", str(large))
        self.assertIn("last words", crashed.__notes__[0])

    def test_logs_are_live_and_a_traceback_shows_once(self):
        def talk(seconds):
            os.write(2, b"library\n")
            logging.warning("record")
            print("epoch")
            time.sleep(seconds)
            raise ValueError("the cause")

        failed = conun.map(talk, [0], return_exceptions=True, compare_ignore=["*.log"], **NATIVE)
        report = "".join(traceback.format_exception(*failed, chain=False))
        self.assertEqual((self.shown.getvalue() + report).count("ValueError: the cause"), 1)
        *lines, end = (one for one in failed.logs(0) if one["purpose"] == "task")
        self.assertEqual([one["text"] for one in lines].count("library"), 1)
        self.assertEqual((lines[-1]["text"], end["exitCode"]), ("ValueError: the cause", 1))
        self.assertRaisesRegex(conun.ConunError, "not one of 1", list, failed.logs(1))

        endless = conun.map(talk, [9999], private=True, **NATIVE)
        endless.detach()
        self.addCleanup(endless.cancel, now=True)
        texts = [one["text"] for one in itertools.islice(endless.logs(follow=True), 3)]
        self.assertCountEqual(texts, ["library", "WARNING:root:record", "epoch"])

    def test_each_task_of_a_kept_process_has_its_own_messages(self):
        def talk(number):
            print(f"python {number} at {time.time_ns()}", file=sys.stderr)
            os.write(2, f"library {number} at {time.time_ns()}\n".encode())
            logging.getLogger("solver").info("%d", number)
            warnings.warn("slow", stacklevel=1)
            return number

        with (
            self.assertLogs("solver", "INFO") as logs,
            warnings.catch_warnings(record=True, action="always") as caught,
            conun.Executor(initializer=logging.basicConfig, private=True, **NATIVE) as executor,
        ):
            self.assertEqual(list(executor.map(talk, range(5))), list(range(5)))
        for source in "python", "library":
            self.assertCountEqual(re.findall(rf"{source} (\d) at", self.shown.getvalue()), "01234")
        self.assertCountEqual([one.getMessage() for one in logs.records], "01234")
        self.assertEqual([str(one.message) for one in caught], ["slow"] * 5)
        self.assertIn("spot checks: passed", self.shown.getvalue())

    def test_attach_unpickles_only_if_it_is_asked_to(self):
        job = conun.map(re.compile, ["a+"], pool="lab", allow_pickle=True).detach()
        self.assertRaisesRegex(conun.UnreadableResult, "needs allow_pickle", list, conun.attach(job))
        self.assertEqual(list(conun.attach(job, allow_pickle=True)), [re.compile("a+")])
