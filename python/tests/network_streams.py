"""Task streams of the executor and of joblib, in a trusted lab."""

import random
import subprocess
import sys
import time
import warnings
from unittest import mock

from joblib import Parallel, delayed, parallel_config
from jobs import WithJobs, executor, result_event, tampered, until

import conun


class Streams(WithJobs):
    def test_loops_of_joblib_share_one_command_in_the_sandbox(self):
        def total(count):
            return sum(range(count))

        with parallel_config("conun", progress=False):
            # The last loop needs far more steps than the first.
            for counts in [1, 2], [3, 4], [3_000_000]:
                self.assertEqual(Parallel()(map(delayed(total), counts)), list(map(total, counts)))
        self.assertEqual(len(self.commands), 1)

    def test_another_program_gets_the_rest_of_the_budget_and_calls_share_a_generator(self):
        def draw(generator):
            return generator.random()

        # One kept process would serve both functions.
        with executor(native=True, budget=50, seed=1, max_tasks_per_child=1) as pool:
            self.assertEqual([pool.submit(abs, x).result() for x in (-1, -2)], [1, 2])
            self.assertEqual(pool.submit(draw, random.Random(1)).result(), random.Random(1).random())
            self.gather_until_shutdown()
            shared, futures = random.Random(2), []
            for _ in range(3):
                futures.append(pool.submit(draw, shared))
                self.assertEqual(pool.submit(abs, -3).result(), 3)
        self.assertEqual(len({one.result() for one in futures}), 3)
        first, second = [one["budget"] for one in self.posted]
        self.assertTrue(0 < second < first == 50)

    def test_cancelled_and_corrected_calls_leave_the_stream_open(self):
        def wrong_first(event):
            if event["index"] != 1:
                return [event]
            right.append(event)
            return [result_event(1, b'["wrong",null,""]')]

        right = []
        caught = self.enterContext(warnings.catch_warnings(record=True, action="always"))
        with self.assertRaises(conun.ResultReplaced), executor(native=True) as pool:
            pool.submit(time.sleep, 0).result()
            with tampered("result", wrong_first):
                corrected = pool.submit(abs, -1)
                self.assertEqual(corrected.result(), "wrong")
            slow = pool.submit(time.sleep, 600)
            with tampered("result", lambda event: [*right, event]):
                self.assertEqual(pool.submit(abs, -2).result(), 2)
            self.assertTrue(slow.cancel())
            self.assertEqual(pool.submit(abs, -3).result(), 3)
        self.assertEqual((pool.replaced, len(self.commands)), ({corrected: 1}, 1))
        self.assertIn(conun.ResultReplaced, [one.category for one in caught])

    def test_an_idle_stream_ends_by_itself_and_with_the_interpreter(self):
        ended = []
        self.enterContext(tampered("done", lambda event: ended.append(event) or [event]))
        with mock.patch("conun.call_stream.IDLE_SECONDS", 0), executor(native=True) as pool:
            pool.submit(abs, 1).result()
            until(lambda: ended)
        script = """import conun
conun.call_stream.IDLE_SECONDS = float("inf")
pool = conun.Executor(native=True, progress=False)
pool.submit(abs, pool.submit(abs, -7).result()).add_done_callback(lambda one: print(one.result()))"""
        self.assertEqual(subprocess.check_output([sys.executable, "-c", script], timeout=300), b"7\n")

    def test_the_last_result_of_a_map_does_not_wait_and_leaving_after_it_cancels_nothing(self):
        self.enterContext(tampered("progress", lambda _: []))
        results = conun.map(abs, [-1], native=True, progress=False)
        for value in results:
            self.assertEqual((value, results.evidence), (1, None))
            break
        self.assertIn("checked", results.evidence)
