"""The local trial, with other processes of this Python as the sandbox."""

import datetime
import multiprocessing.connection
import os
import random
import subprocess
import sys
import threading
import time
import unittest
import warnings
from pathlib import Path
from unittest import mock

import numpy
import pandas
from tasks import Project, results_of

import conun
from conun.errors import Caller
from conun.outline import differences, outline
from conun.parcel import Parcel
from conun.trial import Trial
from conun.verdict import describe_difference, obstacle_in

NAN = float("nan")


def tried(parcel, seconds=60):
    ended = threading.Event()
    trial = Trial(parcel, seconds, ended.set)
    ended.wait()
    return trial


def verdicts(function, inputs, results=None):
    parcel = Parcel(function, zip(inputs))
    pairs = zip(tried(parcel).reports.values(), results or results_of(parcel), strict=True)
    return [describe_difference(report, result, parcel) for report, result in pairs]


class Strictness(unittest.TestCase):
    def test_only_a_filter_that_can_stop_the_job_delays_its_posting(self):
        for action, kind, is_strict in [
            ("error", conun.ResultMayDiffer, True),
            ("error", Warning, True),
            ("error", DeprecationWarning, False),
            ("always", conun.ResultMayDiffer, False),
        ]:
            with warnings.catch_warnings(action=action, category=kind):
                self.assertEqual(Caller().is_strict, is_strict, (action, kind))


class Comparison(unittest.TestCase):
    def differ(self, one, other):
        return bool(list(differences(outline(one, set()), outline(other, set()))))

    def test_rounding_order_of_keys_and_widths_are_allowed_for(self):
        for one, other in [
            (sum([0.1] * 10), 1.0),
            ([NAN, 1e-17, 1j], [NAN, 0.0, 1.0000000001j]),
            ({"a": {8, 0}, "b": 2}, {"b": 2, "a": {0, 8}}),
            (numpy.datetime64(1, "s"), numpy.datetime64(10**9, "ns")),
            (numpy.arange(3), numpy.arange(3, dtype="i4")),
            (numpy.float32([1, NAN]), numpy.float32([1.00001, NAN])),
            (
                pandas.DataFrame({"a": [0.3, NAN], "b": pandas.NaT}),
                pandas.DataFrame({"a": [0.1 + 0.2, NAN], "b": pandas.NaT}),
            ),
        ]:
            self.assertFalse(self.differ(one, other), one)

    def test_other_differences_are_found(self):
        for one, other in [
            (1.0, 1.0001),
            (10**30, 10**30 + 1),
            (NAN, 0.0),
            (["float", 1.0], ["float", 2.0]),
            ({1}, {2}),
            (numpy.zeros((2, 3)), numpy.zeros((3, 2))),
            (numpy.ma.masked_equal([1, 2], 2), numpy.array([1, 2])),
            (pandas.Series([None], dtype=object), pandas.Series([NAN])),
            (pandas.DataFrame({"a": [1]}), pandas.DataFrame({"b": [1]})),
            (datetime.date(2026, 1, 1), datetime.date(2000, 1, 1)),
        ]:
            self.assertTrue(self.differ(one, other), one)


class Trials(Project):
    def test_equal_results_errors_and_random_draws_pass(self):
        dice = random.Random()
        self.assertEqual(verdicts(lambda x: (1 / x, random.random(), dice.random()), [1, 0]), [None, None])

    def test_both_values_and_the_cause_are_shown(self):
        path = str(self.folder / "rate.txt")
        Path(path).write_text("3")
        state = self.module("state", "MODE = __name__.upper()")
        state.MODE = "fast"
        self.enterContext(mock.patch.dict(os.environ, SCALE="7"))
        calls = []
        for function, results, words in [
            (lambda _: os.getenv("SCALE", "1"), None, "here: +'7'.*workers: '1'.*environment .SCALE"),
            (lambda _: state.MODE, None, "here: +'fast'.*workers: 'STATE'.*state.MODE"),
            (lambda x: calls.append(x) or len(calls), None, "Input 1.*keeps state"),
            (lambda _: [0, 4999950000], [[0, 704982704]] * 2, "4999950000 and 704982704.*32-bit"),
            (lambda _: ["a", "b"], [["b", "a"]] * 2, "order of a set"),
            (lambda _: time.time(), [0.0] * 2, "year 2000"),
            (lambda _: Path(path).read_text(), [conun.TaskFailed(0, "OSError: ")] * 2, "OSError.*rate.txt"),
            (lambda _: 1 / 0, [1, 1], "raises ZeroDivisionError.*workers: 1"),
        ]:
            self.assertRegex(verdicts(function, [1, 2], results)[1], f"(?s){words}")
        self.assertEqual(calls, [])

    def test_randomness_of_the_system_is_recognized(self):
        for draw in lambda _: os.urandom(1), lambda _: random.Random().random(), lambda _: numpy.random.default_rng():
            parcel = Parcel(draw, [(1,)])
            self.assertIn("random numbers", obstacle_in(tried(parcel).reports[0], parcel))
        self.assertFalse(tried(Parcel(lambda x: random.Random(x).random(), [(1,)])).reports[0].is_random)

    def test_the_limit_kills_the_child_and_what_it_has_started(self):
        ended, held = os.pipe()

        def hang(_):
            subprocess.Popen(["sleep", "600"], pass_fds=[held])
            time.sleep(600)

        trial = tried(Parcel(hang, [(1,)]), 0.3)
        os.close(held)
        self.assertTrue(multiprocessing.connection.wait([ended], 60))
        os.close(ended)
        self.assertEqual((trial.reports, trial.obstacle[:42]), ({}, "the function did not return within 0.3 s i"))

    def test_a_crash_and_a_changed_input_are_no_difference(self):
        self.assertIn("without a result", tried(Parcel(os._exit, [(3,)])).obstacle)
        values = [1]
        parcel = Parcel(len, [(values,)])
        values.append(2)
        self.assertEqual(tried(parcel).reports[0].shown, "1")
        parcel = Parcel(lambda: len(values), [()])
        values.append(3)
        self.assertEqual(tried(parcel).reports[0].shown, "2")

    def test_the_script_does_not_run_again_and_nothing_is_printed(self):
        (self.folder / "script.py").write_text(
            "import atexit, threading\nfrom conun.parcel import Parcel\nfrom conun.trial import Trial\n"
            "print('start'); atexit.register(print, 'exit'); ended = threading.Event()\n"
            "trial = Trial(Parcel(lambda x: print(x, flush=True) or exit(), [(1,)]), 60, ended.set)\n"
            "ended.wait(); print(trial.reports[0].error)"
        )
        printed = subprocess.check_output([sys.executable, self.folder / "script.py"], text=True)
        self.assertEqual(printed, "start\nSystemExit\nexit\n")
