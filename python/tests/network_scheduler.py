"""Native jobs in a lab with a scheduler and two machines of one thread."""

import contextlib
import os
import sys
import tempfile
import time
import unittest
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
