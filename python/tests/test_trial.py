"""The local trial, with other processes of this Python as the sandbox."""

import contextlib
import ctypes
import datetime
import hashlib
import logging
import math
import multiprocessing
import os
import random
import shutil
import signal
import socket
import sqlite3
import subprocess
import sys
import tempfile
import threading
import time
import unittest
import warnings
from pathlib import Path
from unittest import mock

import numpy
import pandas
from jobs import result_event, until
from tasks import Project, outputs_of, results_of

import conun
from conun.errors import Caller
from conun.outline import differences, outline
from conun.parcel import Parcel
from conun.trial import Trial
from conun.verdict import describe_difference, obstacle_in

NAN = float("nan")


def tried(parcel, seconds=60, rounds_up=False):
    ended = threading.Event()
    trial = Trial(parcel, seconds, ended.set, rounds_up)
    ended.wait()
    return trial


def differences_of(function, inputs, results=None):
    parcel = Parcel(function, zip(inputs))
    first, repeated = (tried(parcel, rounds_up=one).reports for one in (False, True))
    results = results or results_of(parcel)
    return [describe_difference(first[index], one, parcel, repeated[index]) for index, one in enumerate(results)]


def verdicts(*arguments):
    return [one and one.text for one in differences_of(*arguments)]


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
            (0.7 + 0.1, 0.8),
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

    def test_a_function_may_start_a_pool(self):
        def total(count):
            with multiprocessing.Pool(1) as pool:
                return sum(pool.map(abs, range(count)))

        trial = tried(Parcel(total, [(4,)]))
        self.assertEqual([one.shown for one in trial.reports.values()], ["6"], trial.obstacle)

    def test_a_function_can_end_its_processes_although_the_requester_handles_sigterm(self):
        def ended(_):
            process = multiprocessing.Process(target=time.sleep, args=[600])
            process.start()
            process.terminate()
            process.join()
            return process.exitcode

        self.addCleanup(signal.signal, signal.SIGTERM, signal.signal(signal.SIGTERM, signal.SIG_IGN))
        trial = tried(Parcel(ended, [(0,)]), seconds=20)
        self.assertEqual([one.shown for one in trial.reports.values()], ["-15"], trial.obstacle)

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
        def hang(_):
            if child := os.fork():
                return child
            time.sleep(600)

        # The first call leaves a process behind, and the second one does not end.
        trial = tried(Parcel(lambda wait: time.sleep(wait) or hang(0), [(0,), (600,)]), 3)
        self.assertIn("did not return within 3 s", trial.obstacle)
        state = ["ps", "-o", "stat=", "-p", trial.reports[0].shown]
        until(lambda: subprocess.run(state, capture_output=True, text=True).stdout.strip()[:1] in ("", "Z"))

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


class Certainty(Project):
    def is_certain(self, function, there):
        [difference] = differences_of(function, [1], [there])
        return difference.is_certain

    def test_a_wrong_result_is_certain(self):
        self.enterContext(mock.patch.dict(os.environ, SCALE="7"))
        failure = conun.TaskFailed(0, "OverflowError: ")
        failure.original = OverflowError()
        for index, (function, there) in enumerate(
            [
                (lambda _: datetime.date.today().year, 2000),
                (lambda _: (time.perf_counter(), 3), (0.001, 4)),
                (lambda _: int((time.time() - 1_700_000_000) // 86400), -8390),
                (lambda _: {"finished": time.time()}, {"finished": 960_000_000.5}),
                (lambda _: (numpy.float64(0.5), 4999950000), (0.6, 704982704)),
                (lambda x: numpy.sqrt(x) * float(os.getenv("SCALE", "1")), 1.0),
                (lambda x: x / 2, 0.25),
                (lambda x: math.sqrt(x + 1) / 3, 0.2),
                (lambda x: numpy.linspace(0, x, 7) / 3, numpy.zeros(7)),
                (lambda x: [numpy.float64(x)] * 2, [1.0] * 3),
                (lambda _: hashlib.sha256(b"a").hexdigest(), "0a"),
                (lambda _: 1 / 0, 1),
                (abs, failure),
            ]
        ):
            self.assertTrue(self.is_certain(function, there), index)

    def test_an_equally_valid_result_is_not(self):
        def chaotic(x):
            values = [math.sin(x)]
            for _ in range(200):
                values.append(3.9 * values[-1] * (1 - values[-1]))
            return values[-1]

        def timed(x):
            start = time.perf_counter()
            return x, time.perf_counter() - start, f"took {time.perf_counter() - start:.1f} s"

        for index, (function, there) in enumerate(
            [
                (timed, (1, 0.5, "took 0.5 s")),
                (lambda _: time.perf_counter_ns(), 1),
                (lambda _: datetime.datetime.now(), datetime.datetime(2000, 1, 1, microsecond=1)),
                (lambda _: f"{0.7 + 0.1!r:.12}", "0.8"),
                (lambda _: 1.0, 1.00001),
                (lambda x: {"residual": math.sin(x) / 1e9, "steps": 12}, {"residual": 2e-9, "steps": 13}),
                (lambda x: {"last": chaotic(x), "steps": 12}, {"last": 2.0, "steps": 13}),
                (lambda _: (socket.gethostname(), os.getpid()), ("task", 1)),
                (lambda _: max(set("ab"), key=len).upper(), "b"),
                (lambda _: ["a", "b"], ["b", "a"]),
                (abs, conun.TaskFailed(0, "Its task ended with trap: outOfSteps.")),
            ]
        ):
            self.assertFalse(self.is_certain(function, there), index)


class EndedCommand:
    """Has posted its job early, and has ended before the local trial. No worker does that on demand."""

    def __init__(self, events):
        self._events = events

    @property
    def is_over(self):
        return not self._events

    def events(self):
        while self._events:
            yield self._events.pop(0)

    def wait(self):
        time.sleep(0.01)

    def post(self):
        pass

    cancel = wake = post


class EarlyPosting(unittest.TestCase):
    def first_result(self, function, there, running, last):
        [(_, output)] = outputs_of(Parcel(float, [(there,)]))
        trial = {"event": "trial", "results": [], "running": running}
        command = EndedCommand([trial, {"event": "posted", "jobId": "0x1"}, result_event(0, output), last])
        with mock.patch("conun.run.Command", lambda _: command):
            return next(iter(conun.map(function, [1, 2], progress=False)))

    def test_no_differing_result_is_given_however_the_job_ends(self):
        failure = {"ok": False, "code": "TASKS_UNSOLVED", "message": "A task has no result.", "hint": "Retry it."}
        for running, last in ([0, 1], failure), ([0, 1], result_event(1, b"")), (None, failure):
            with self.assertRaisesRegex(conun.ResultDiffers, "(?s)here: +1.0.*workers: 5.0.*trial=False"):
                self.first_result(lambda x: math.sqrt(x), 5, running, last)
        self.assertEqual(self.first_result(lambda x: math.sqrt(x), 1, [0, 1], failure), 1)

    def test_a_result_that_depends_on_rounding_is_given_with_a_warning(self):
        with self.assertWarnsRegex(conun.ResultMayDiffer, "amplifies rounding"):
            self.assertEqual(self.first_result(lambda x: (math.sqrt(x) + 1e-30 - x) * 1e18, 5, [0, 1], {}), 5)


class Corrections(unittest.TestCase):
    def test_a_map_that_has_given_a_forged_result_does_not_end_as_a_success(self):
        forged, first, second = (output for _, output in outputs_of(Parcel(float, [(9,), (1,), (2,)])))
        events = [{"event": "posted", "jobId": "0x1"}, result_event(0, forged)]
        with mock.patch("conun.run.Command", lambda _: EndedCommand(events)):
            results = conun.map(float, [1, 2], progress=False, trial=False)
            loop = iter(results)
            self.assertEqual(next(loop), 9)
            events.extend([result_event(0, first), result_event(1, second)])
            with self.assertRaisesRegex(conun.ResultReplaced, "attach"):
                next(loop)
        self.assertEqual(results.replaced, {0: 1, 1: 2})

    def test_a_loop_ends_while_a_thread_that_outlives_the_script_waits_for_a_dispute(self):
        first, second = (output for _, output in outputs_of(Parcel(float, [(1,), (2,)])))
        disputing = {"event": "progress", "text": "disputing", "complete": True, "disputing": True}
        events = [{"event": "posted", "jobId": "0x1"}, result_event(0, first), result_event(1, second), disputing]
        decided = threading.Event()
        self.addCleanup(decided.set)

        class Disputing(EndedCommand):
            is_over = property(lambda _: decided.is_set())
            cancel = mock.Mock()

        before = set(threading.enumerate())
        with mock.patch("conun.run.Command", lambda _: Disputing(events)):
            self.assertEqual(list(conun.map(float, [1, 2], progress=False, trial=False)), [1, 2])
        [waiting] = (one for one in set(threading.enumerate()) - before if not one.daemon)
        decided.set()
        waiting.join()
        Disputing.cancel.assert_not_called()

    def test_an_executor_that_has_given_a_forged_result_does_not_end_as_a_success(self):
        forged, first, second = (output for _, output in outputs_of(Parcel(float, [(9,), (1,), (2,)])))
        events = [{"event": "posted", "jobId": "0x1"}, result_event(0, forged)]
        self.enterContext(mock.patch("conun.run.Command", lambda _: EndedCommand(events)))
        self.enterContext(mock.patch.multiple("conun.gathering", QUIET_SECONDS=600, GATHERING_SECONDS=600))
        self.enterContext(warnings.catch_warnings(action="ignore"))
        pool = conun.Executor(progress=False, trial=False)
        future, _ = pool.submit(float, 1), pool.submit(float, 2)
        future.add_done_callback(lambda _: events.extend([result_event(0, first), result_event(1, second)]))
        with self.assertRaisesRegex(conun.ResultReplaced, "executor.replaced"), pool:
            pass
        self.assertEqual((future.result(), pool.replaced), (9, {future: 1}))
        with self.assertRaises(KeyError), pool:
            raise KeyError


class Effects(Project):
    def setUp(self):
        super().setUp()
        self.enterContext(contextlib.chdir(self.folder))
        self.enterContext(mock.patch.object(sys, "dont_write_bytecode", False))
        self.enterContext(mock.patch.object(tempfile, "tempdir", str(self.outside)))
        Path("results/old").mkdir(parents=True)
        Path("results/old/a.txt").write_text("kept")
        Path("notes.txt").write_text("kept")
        Path("lazy.py").write_text("VALUE = 3")

    def contents(self):
        return {one: one.is_file() and (one.read_bytes(), one.stat().st_mode) for one in self.outside.rglob("*")}

    def tried(self, function):
        parcel, before = Parcel(function, [(0,), (1,)]), self.contents()
        trial = tried(parcel)
        self.assertEqual(self.contents(), before)
        return trial

    def test_a_function_that_writes_files_is_compared_and_leaves_none(self):
        def save(n):
            import lazy

            Path(f"square-{n}.txt").write_text(str(n * n))
            with open("notes.txt", "a") as notes, tempfile.TemporaryDirectory() as folder:
                notes.write(str(n))
                Path(folder, "scratch").touch()
            os.makedirs("results/new", exist_ok=True)
            numpy.save("results/new/array", [n])
            sqlite3.connect("results/table.db").execute(f"create table t{n} (a)").connection.close()
            if n:
                os.chmod("results/old/a.txt", 0o600)
                os.rename("results/old/a.txt", "b.txt")
                shutil.rmtree("results")
                os.remove("lazy.py")
            return Path("notes.txt").read_text(), Path(f"square-{n}.txt").read_text(), lazy.VALUE

        reports = self.tried(save).reports.values()
        self.assertEqual([one.shown for one in reports], ["('kept0', '0', 3)", "('kept01', '1', 3)"])
        self.assertFalse(self.tried(lambda _: Path("new.txt").touch()).reports[0].is_random)

    def test_it_stops_before_any_other_effect(self):
        def in_child(_):
            if not os.fork():
                notes.write_text("lost")
            os.wait()

        notes = self.folder / "notes.txt"
        server = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        address = server.getsockname()
        for function, effect in [
            (lambda _: notes.write_text("lost"), f"changes {notes}"),
            (lambda _: notes.unlink(), f"changes {notes}"),
            (lambda _: shutil.rmtree(notes.parent), f"changes {self.folder}"),
            (lambda _: open("../../new.txt", "w").close(), "changes ../../new.txt"),
            (in_child, f"changes {notes}"),
            (lambda _: subprocess.run(["touch", "new.txt"]), "starts another program"),
            (lambda _: os.system("touch new.txt"), "starts another program"),
            (lambda _: socket.create_connection(address), "uses the network"),
        ]:
            trial = self.tried(function)
            self.assertEqual(trial.reports, {})
            self.assertIn(effect, trial.obstacle)
        server.setblocking(False)
        self.assertRaises(BlockingIOError, server.accept)

    def test_open_files_and_logs_are_untouched(self):
        source = """
            import logging
            source, logger = open("notes.txt", "rb", buffering=0), logging.getLogger("effects")
            logger.handlers = [logging.FileHandler("open.log"), logging.FileHandler("later.log", delay=True)]
            def work(_):
                logger.error("twice")
                return source.read(2)
        """
        module = self.module("logged", source)
        for one in module.source, *logging.getLogger("effects").handlers:
            self.addCleanup(one.close)
        self.assertEqual(self.tried(module.work).reports[0].error, None)
        self.assertEqual(module.source.read(), b"kept")

    def test_a_module_that_maps_a_file_is_not_run(self):
        source = "import numpy\nTABLE = numpy.memmap('notes.txt')\ndef fill(x): TABLE[0] = x"
        self.assertIn("lies in a file", self.tried(self.module("mapped", source).fill).obstacle)

    @unittest.skipUnless(sys.platform == "linux" and ctypes.CDLL(None).syscall(444, None, 0, 1) > 0, "needs Landlock")
    def test_compiled_code_cannot_write_either(self):
        self.assertEqual(self.tried(lambda _: ctypes.CDLL(None).creat(b"notes.txt", 0o600)).reports[0].shown, "-1")
