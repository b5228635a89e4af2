"""Processes of an executor's native jobs. The pool has one worker, so no spot check compares these results."""

import concurrent.futures
import contextlib
import os
import tempfile

from jobs import WithJobs, executor

NATIVE = {"native": True, "pool": "lab"}


class Processes(WithJobs):
    def setUp(self):
        super().setUp()
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))

    def test_an_initializer_runs_once_in_a_process_that_only_its_executor_uses(self):
        loads = []

        def load():
            loads.append(os.urandom(8))

        def loads_in(pool):
            return set(pool.map(lambda _: tuple(loads), range(8)))

        with executor(initializer=load, seed=1, **NATIVE) as pool:
            first, second = loads_in(pool), loads_in(pool)
        with executor(initializer=load, seed=1, **NATIVE) as pool:
            other = loads_in(pool)
        with executor(initializer=load, max_tasks_per_child=1, **NATIVE) as pool:
            self.assertEqual(len(loads_in(pool)), 8)
        self.assertEqual({len(one) for one in first | second | other}, {1})
        self.assertTrue(first & second)
        self.assertFalse(other & (first | second))

    def test_without_one_imported_modules_stay_as_in_a_process_pool(self):
        def count(_):
            import json

            json.calls = getattr(json, "calls", 0) + 1
            return json.calls

        for options, wanted in ({}, [1, 2, 3]), ({}, [1, 2, 3]), ({"max_tasks_per_child": 1}, [1, 1, 1]):
            with executor(**options, **NATIVE) as pool:
                self.assertEqual(sorted(pool.map(count, range(3))), wanted)

    def test_a_failing_initializer_breaks_the_executor(self):
        with self.assertLogs("concurrent.futures"), executor(initializer=int, initargs=("x",), **NATIVE) as pool:
            self.assertRaisesRegex(concurrent.futures.BrokenExecutor, "invalid literal", list, pool.map(abs, [1, 2]))
            self.assertRaises(concurrent.futures.BrokenExecutor, pool.submit, abs, 1)

    def test_without_one_common_data_is_loaded_once_and_no_task_sees_a_change(self):
        class Load:
            def __reduce__(self):
                return os.urandom, (8,)

        model = [Load(), os.urandom(300_000)]
        with executor(**NATIVE) as pool:
            loads, sizes = zip(*pool.map(lambda x: model.append(x) or (model[0], len(model)), range(8)), strict=True)
        self.assertEqual(set(sizes), {3})
        self.assertLess(len(set(loads)), 8)
