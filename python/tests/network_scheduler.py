"""Native jobs in a lab with a scheduler and two machines of one thread."""

import contextlib
import io
import os
import random
import sys
import tempfile
import time
import traceback
import unittest
import warnings
from pathlib import Path

import conun

NATIVE = {"native": True, "progress": False}


def mapped(function, inputs, **options):
    return list(conun.map(function, inputs, **NATIVE, **options))


def module_named(text):
    """Imports a module with this source, in place of an earlier one."""
    Path("constants.py").write_text(text)
    sys.modules.pop("constants", None)
    return __import__("constants")


class Scheduled(unittest.TestCase):
    def setUp(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        self.enterContext(contextlib.chdir(folder))
        sys.path.insert(0, folder)
        self.addCleanup(sys.path.remove, folder)

    def test_an_executor_is_one_job(self):
        with conun.Executor(**NATIVE) as pool:
            value = 1
            for _ in range(5):
                value = pool.submit(pow, value + 1, 2).result()
            self.assertEqual(value, 458330**2)
            self.assertEqual(list(pool.map(abs, range(-1500, 0))), list(range(1500, 0, -1)))
            self.assertIsInstance(pool.submit(divmod, 1, 0).exception(), ZeroDivisionError)
        self.assertEqual(len(pool.jobs), 1)

    def test_a_detached_map_is_attached_to_later_or_cancelled(self):
        job = conun.map(lambda number: time.sleep(1) or -number, [1, 2, 3], **NATIVE).detach()
        for _ in range(2):
            self.assertEqual(list(conun.attach(job[:12], progress=False)), [-1, -2, -3])
        endless = conun.map(time.sleep, [3600], **NATIVE).detach()
        conun.attach(endless, progress=False).cancel(now=True)
        self.assertRaisesRegex(conun.ConunError, "cancelled", list, conun.attach(endless, progress=False))

    def test_cancelled_calls_free_their_machines(self):
        with conun.Executor(**NATIVE) as pool:
            pool.submit(abs, 1).result()
            sleeping = [pool.submit(time.sleep, 3600) for _ in range(3)]
            last = pool.submit(abs, -2)
            for one in sleeping:
                one.cancel()
            self.assertEqual(last.result(), 2)

    def test_a_call_with_a_secret_fails_alone(self):
        with conun.Executor(**NATIVE) as pool:
            pool.submit(len, "a").result()
            calls = [pool.submit(len, text) for text in ("ab", "ghp_" + os.urandom(18).hex(), "abc")]
            self.assertEqual(calls[1].exception().code, "SECRET_FOUND")
            self.assertEqual([calls[0].result(), calls[2].result()], [2, 3])

    def test_short_calls_share_tasks_and_keep_their_own_outcomes(self):
        def call(number):
            if number == 700:
                print("from", number)
            if number == 800:
                Path("own.txt").write_text("800")
            if number == 900:
                raise KeyError(number)
            if number == 1000:
                os.abort()
            if number == 1100:
                time.sleep(3600)
            frames = [frame.f_globals.get("__name__") for frame, _ in traceback.walk_stack(None)]
            return number, os.listdir(), "conun.remote.bundle" in frames

        with conun.Executor(**NATIVE) as pool, contextlib.redirect_stdout(io.StringIO()) as printed:
            calls = {number: pool.submit(call, number) for number in range(1500)}
            self.assertIsInstance(calls.pop(900).exception(), KeyError)
            self.assertIn("abort", str(calls.pop(1000).exception()))
            sleeping = calls.pop(1100)
            results = [one.result(120) for one in calls.values()]
            self.assertTrue(sleeping.cancel())
        self.assertEqual([one[:2] for one in results], [(one, ["own.txt"] if one == 800 else []) for one in calls])
        self.assertGreater(sum(is_bundled for *_, is_bundled in results), 100)
        self.assertEqual((printed.getvalue(), Path("own.txt").read_text()), ("from 700\n", "800"))

    def test_random_numbers_do_not_depend_on_how_calls_share_tasks(self):
        def draw(_):
            return random.random(), os.environ["CONUN_SEED"]

        def drawn():
            with conun.Executor(**NATIVE, seed=7) as pool, warnings.catch_warnings(action="ignore"):
                return list(pool.map(draw, range(1000)))

        first = drawn()
        self.assertEqual(drawn(), first)
        self.assertEqual([len(set(column)) for column in zip(*first, strict=True)], [1000, 1000])

    def test_a_map_with_a_file_does_not_take_the_program_of_the_last_one(self):
        def read(value):
            return Path(value).read_text() if isinstance(value, os.PathLike) else value

        Path("in.txt").write_text("abc")
        for value, expected in ("a", "a"), (conun.File("in.txt"), "abc"), ("b", "b"):
            self.assertEqual(mapped(read, [value]), [expected])

    def test_values_of_any_size_arrive(self):
        inputs = [os.urandom(size) for size in (10, 65_000, 66_000, 12 * 2**20)]
        self.assertEqual(mapped(lambda data: data[::-1], inputs), [one[::-1] for one in inputs])

    def test_files_go_in_and_out(self):
        Path("in.txt").write_text("abc")
        mapped(lambda file: Path("out.txt").write_text(Path(file).read_text().upper()), [conun.File("in.txt")])
        self.assertEqual(Path("out.txt").read_text(), "ABC")

    def test_a_later_map_has_its_own_program_and_limits(self):
        for text, value in ("VALUE = 1\n", 1), ("VALUE = 22\n", 22):
            constants = module_named(text)
            self.assertEqual(mapped(lambda _, module=constants: module.VALUE, [0]), [value])
        self.assertEqual(mapped(time.sleep, [2]), [None])
        with self.assertRaisesRegex(conun.TaskFailed, "time limit"):
            mapped(time.sleep, [60], seconds=1)

    def test_a_task_that_no_machine_can_run_is_refused(self):
        with self.assertRaises(conun.ConunError) as raised:
            mapped(abs, [1], memory=100_000)
        self.assertEqual(raised.exception.code, "POOL_UNFIT")
