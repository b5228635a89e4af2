"""The executor and the joblib backend on the local network."""

import concurrent.futures
import errno
import json
import multiprocessing
import pickle
import statistics
import struct
import subprocess
import threading
import warnings

from called import Payload, Rejected, fail, ran
from joblib import Parallel, delayed, parallel_config
from jobs import WithJobs, executor, result_event, tampered

import conun

# Pointers have four bytes on workers, which shows that a call did not run here.
SQUARES = [(x * x, 4) for x in range(3)]


def sweep(weights):
    for weights[0] in 1, 2, 3:
        yield weights


class Calls(WithJobs):
    def test_an_executor_returns_results_and_exceptions(self):
        with conun.Executor(budget=1, trial=False) as executor:
            squares = executor.map(lambda x: (x * x, struct.calcsize("P")), range(3))
            failing = executor.submit(int, "x")
        self.assertEqual(list(squares), SQUARES)
        self.assertIsInstance(failing.exception(), ValueError)

    def test_a_loop_of_joblib_keeps_its_order(self):
        square = delayed(lambda x: (x * x, struct.calcsize("P")))
        with parallel_config(backend="conun", budget=1, trial=False):
            self.assertEqual(Parallel(n_jobs=-1)(square(x) for x in range(3)), SQUARES)

    def test_the_timeout_of_joblib_limits_only_the_calls(self):
        def cubes(count):
            with multiprocessing.Pool(2) as pool:
                return pool.map(cube, range(count))

        def cube(x):
            return x**3

        # As if a script had defined it.
        cube.__module__, cube.__qualname__ = "__main__", "cube"
        loop = Parallel(backend="conun", timeout=1, trial=False)
        self.assertEqual(loop([delayed(cubes)(3)]), [[0, 1, 8]])
        self.assertRaises(multiprocessing.TimeoutError, loop, [delayed(sum)(range(10**9))])

    def test_calls_of_several_functions_form_one_job(self):
        self.gather_until_shutdown()
        with executor(trial=True) as pool:
            futures = [pool.submit(pow, 2, 5), pool.submit(int, "11", base=2), pool.submit(lambda fn: fn, fn=4)]
            chunked = pool.map(divmod, range(10, 15), [3] * 9, chunksize=2)
        self.assertIsInstance(pool, concurrent.futures.Executor)
        self.assertEqual([one.result() for one in futures], [32, 3, 4])
        self.assertEqual(set(concurrent.futures.as_completed(futures)), set(futures))
        self.assertEqual(list(chunked), [divmod(x, 3) for x in range(10, 15)])
        self.assertEqual([(one["job"], one["tasks"]) for one in self.posted], [(pool.jobs[0], 6)])
        self.assertRaisesRegex(RuntimeError, "after shutdown", pool.submit, abs, 1)
        self.assertRaisesRegex(ValueError, "chunksize", pool.map, abs, [1], chunksize=0)

    def test_exceptions_keep_their_type_where_that_is_safe(self):
        self.gather_until_shutdown()
        ran.clear()
        with executor() as pool:
            kinds = "own", "file", "missing", "named", "spelled", "tool", "library", "json", "opaque", "stop", "exit"
            futures = [*[pool.submit(fail, kind) for kind in kinds], pool.submit(threading.Lock)]
        own, file, missing, named, spelled, tool, library, parsing, opaque, *others = [
            one.exception() for one in futures
        ]
        self.assertEqual((type(own), str(own), own.code, ran), (Rejected, "rejected: late", 7, []))
        self.assertRegex(str(own.__cause__), r"(?s)line \d+, in fail.*Rejected")
        self.assertEqual((type(file), file.errno, file.filename), (FileNotFoundError, 2, "a.txt"))
        self.assertEqual((missing.errno, missing.filename, named.errno), (errno.ENOENT, "missing.raw", errno.ENOSPC))
        self.assertEqual((type(tool), tool.returncode, spelled.errno), (subprocess.CalledProcessError, 3, 28))
        self.assertEqual(
            (type(library), type(parsing), parsing.pos), (statistics.StatisticsError, json.JSONDecodeError, 1)
        )
        self.assertRegex(repr(opaque), "ValueError.*lock")
        self.assertEqual([type(one) for one in others], [conun.TaskFailed] * 3)
        self.assertIn("cannot come back", str(others[-1]))

    def test_calls_are_sent_as_submitted_unless_they_are_cancelled_or_cannot_be(self):
        self.gather_until_shutdown()
        holder, weights = [threading.Lock()], [0] * 2000
        with warnings.catch_warnings(action="error", category=conun.ResultMayDiffer), executor(trial=True) as pool:
            first, cancelled, second = pool.submit(len, holder), pool.submit(abs, -1), pool.submit(len, holder)
            self.assertTrue(cancelled.cancel())
            self.assertEqual(concurrent.futures.wait([cancelled]).done, {cancelled})
            sums = [pool.submit(sum, one) for one in sweep(weights)]
            mapped = pool.map(lambda one: one[0] * weights[0], sweep(weights), chunksize=2)
        self.assertEqual([type(first.exception()), type(second.exception())], [conun.CannotTravel] * 2)
        self.assertEqual(([one.result() for one in sums], list(mapped)), ([1, 2, 3], [1, 4, 9]))
        self.assertEqual([one["tasks"] for one in self.posted], [5])
        with executor() as pool:
            pool.submit(abs, -1).cancel()
        self.assertEqual(pool.jobs, [])

    def test_a_loop_of_joblib_is_captured_as_it_is_read_and_has_an_initializer(self):
        state = {}
        loop = Parallel(2, "conun", batch_size=2, initializer=state.update, initargs=({"by": 10},), progress=False)
        self.assertEqual(loop(delayed(lambda one: one[0] * state["by"])(one) for one in sweep([0])), [10, 20, 30])

    def test_results_are_never_unpickled(self):
        ran.clear()
        pickled = pickle.dumps(Payload(), 0)
        forged = pickled, json.dumps([pickled.decode(), None, ""]).encode()
        with tampered("result", lambda event: [result_event(event["index"], forged[event["index"]])]):
            self.assertRaises(conun.UnreadableResult, Parallel(backend="conun", trial=False), [delayed(abs)(1)])
            self.gather_until_shutdown()
            with executor() as pool:
                raw, text = pool.submit(abs, 1), pool.submit(abs, 2)
        self.assertEqual((type(raw.exception()), type(text.result()), ran), (conun.UnreadableResult, str, []))
