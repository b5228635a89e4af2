"""`conun.Executor`, with a stand-in for the command."""

import asyncio
import concurrent.futures
import contextlib
import decimal
import io
import json
import pickle
import random
import statistics
import subprocess
import sys
import threading
import time
import warnings

from called import Payload, Rejected, fail, ran, roll
from stand_in import WithStandIn

import conun
from conun.decoding import Decoder
from conun.receiving import answer_of


def executor(**options):
    return conun.Executor(**{"progress": False, "trial": False} | options)


def until(condition):
    while not condition():
        time.sleep(0.01)


class Executing(WithStandIn):
    def test_calls_of_several_functions_form_one_job(self):
        with executor(trial=True) as pool:
            futures = [pool.submit(pow, 2, 5), pool.submit(int, "11", base=2), pool.submit(lambda fn: fn, fn=4)]
            chunked = pool.map(divmod, range(10, 15), [3] * 9, chunksize=2)
        self.assertIsInstance(pool, concurrent.futures.Executor)
        self.assertEqual([one.result() for one in futures], [32, 3, 4])
        self.assertEqual(set(concurrent.futures.as_completed(futures)), set(futures))
        self.assertEqual(list(chunked), [divmod(x, 3) for x in range(10, 15)])
        self.assertEqual([(one["job"], one["tasks"]) for one in self.logged("posted")], [(pool.jobs[0], 6)])
        self.assertRaisesRegex(RuntimeError, "after shutdown", pool.submit, abs, 1)
        self.assertRaisesRegex(ValueError, "chunksize", pool.map, abs, [1], chunksize=0)

    def test_wrong_arguments_get_advice(self):
        self.assertRaisesRegex(TypeError, "A job id is a string", conun.attach, 9999)

    def test_asyncio_and_a_map_over_the_results_of_another(self):
        async def both(pool):
            loop = asyncio.get_running_loop()
            return await asyncio.gather(*[loop.run_in_executor(pool, abs, x) for x in (-1, -2)])

        self.start_at_once()
        with executor() as pool:
            self.assertEqual(asyncio.run(both(pool)), [1, 2])
            self.assertEqual(list(pool.map(str, pool.map(abs, [-3, -4]))), ["3", "4"])

    def test_exceptions_keep_their_type_where_that_is_safe(self):
        ran.clear()
        with executor() as pool:
            kinds = "own", "file", "library", "json", "opaque", "stop", "exit"
            futures = [*[pool.submit(fail, kind) for kind in kinds], pool.submit(threading.Lock)]
        own, file, library, parsing, opaque, *others = [one.exception() for one in futures]
        self.assertEqual((type(own), str(own), own.code, ran), (Rejected, "rejected: late", 7, []))
        self.assertRegex(str(own.__cause__), r"(?s)line \d+, in fail.*Rejected")
        self.assertEqual((type(file), file.errno, file.filename), (FileNotFoundError, 2, "a.txt"))
        self.assertEqual(
            (type(library), type(parsing), parsing.pos), (statistics.StatisticsError, json.JSONDecodeError, 1)
        )
        self.assertRegex(repr(opaque), "ValueError.*lock")
        self.assertEqual([type(one) for one in others], [conun.TaskFailed] * 3)
        self.assertIn("cannot come back", str(others[-1]))

    def test_a_worker_cannot_choose_a_class_that_runs_code(self):
        def original(module, name, *arguments):
            raised = ["tuple", module, name, ["tuple", *arguments], ["dict", "__class__", 1]]
            return answer_of(0, "exit code 1", json.dumps([raised, "x", ""]).encode(), Decoder(set(), {}))[0].original

        self.assertEqual(repr(original("builtins", "ValueError", "\x1b[2J")), "ValueError('[2J')")
        for module, name in [
            ("builtins", "KeyboardInterrupt"),
            ("builtins", "SyntaxError"),
            ("builtins", "eval"),
            ("subprocess", "Popen"),
            ("subprocess", "CalledProcessError"),
            ("conun.errors", "CannotTravel"),
            ("this", "Error"),
        ]:
            self.assertIsNone(original(module, name, "1"), name)
        self.assertNotIn("this", sys.modules)

    def test_results_are_never_unpickled(self):
        ran.clear()
        pickled = pickle.dumps(Payload(), 0)
        for forged, kind in (pickled, conun.UnreadableResult), ([pickled.decode(), None, ""], str):
            file = self.market / "forged"
            file.write_bytes(forged if forged is pickled else json.dumps(forged).encode())
            with executor(options=["--forge", file]) as pool:
                future = pool.submit(abs, 1)
            self.assertIsInstance(future.exception() or future.result(), kind)
        self.assertEqual(ran, [])

    def test_a_call_that_cannot_be_sent_fails_alone(self):
        holder = [threading.Lock()]
        with executor() as pool:
            first, good, second = pool.submit(len, holder), pool.submit(abs, -1), pool.submit(len, holder)
        self.assertEqual([type(first.exception()), type(second.exception())], [conun.CannotTravel] * 2)
        self.assertEqual(good.result(), 1)

    def test_common_data_is_sent_once(self):
        data = random.randbytes(10**6)
        with executor() as pool:
            futures = [pool.submit(lambda one: one["data"][one["at"]], {"data": data, "at": at}) for at in range(20)]
        self.assertEqual([one.result() for one in futures], list(data[:20]))
        self.assertLess(self.logged("posted")[0]["bytes"], 1.1 * len(data))

    def test_random_numbers_differ_and_do_not_depend_on_the_jobs(self):
        with executor(seed=3) as pool:
            together = [pool.submit(roll) for _ in range(2)]
        self.start_at_once()
        with executor(seed=3) as pool:
            apart = [pool.submit(roll).result() for _ in range(2)]
        self.assertEqual([one.result() for one in together], apart)
        self.assertNotEqual(*apart)

    def test_the_decimal_context_is_that_of_the_submit(self):
        with executor() as pool:
            with decimal.localcontext(prec=3):
                short = pool.submit(lambda: 1 / decimal.Decimal(3))
            usual = pool.submit(lambda: 1 / decimal.Decimal(3))
        self.assertEqual((str(short.result()), usual.result()), ("0.333", 1 / decimal.Decimal(3)))

    def test_a_cancelled_call_is_not_sent(self):
        with executor() as pool:
            cancelled, kept = pool.submit(abs, -1), pool.submit(abs, -2)
            self.assertTrue(cancelled.cancel())
            self.assertEqual(concurrent.futures.wait([cancelled]).done, {cancelled})
        self.assertEqual((kept.result(), self.logged("posted")[0]["tasks"]), (2, 1))
        with executor() as pool:
            pool.submit(abs, -1).cancel()
        self.assertEqual(pool.jobs, [])

    def test_a_job_is_cancelled_when_nobody_waits_for_it(self):
        def time_out(pool, results):
            self.assertRaises(TimeoutError, next, results)

        def interrupt(pool, results):
            raise KeyboardInterrupt

        self.start_at_once()
        for leave in time_out, interrupt, lambda pool, _: pool.shutdown(cancel_futures=True):
            with contextlib.suppress(KeyboardInterrupt), executor(options=["--hang"]) as pool:
                results = pool.map(abs, [1, 2], timeout=0)
                until(lambda: pool.jobs)
                leave(pool, results)
            self.assertEqual([self.logged("cancelled")[-1]["job"]], pool.jobs)

    def test_the_budget_covers_all_jobs(self):
        self.start_at_once()
        with executor(budget=1.5) as pool:
            for x in range(3):
                self.assertEqual(pool.submit(abs, x).result(), x)
        # The first job still holds 0.6 when the second starts. The third waits until it has cost 0.1.
        self.assertEqual([float(one["budget"]) for one in self.logged("posted")], [1.5, 0.9, 0.8])
        self.assertEqual([one["job"] for one in self.logged("settled")], pool.jobs[:1])
        with executor(budget=0.1) as pool:
            pool.submit(abs, 1).result()
            self.assertRegex(str(pool.submit(abs, 1).exception()), "budget of 0.1 CON is used up")
        self.assertRaisesRegex(TypeError, "budget=", executor, options=["--budget=2"])

    def test_a_replaced_result_is_reported(self):
        with warnings.catch_warnings(record=True, action="always") as caught, executor(options=["--correct"]) as pool:
            first, _ = pool.submit(list, "a"), pool.submit(abs, 1)
        # Whether the wrong one was delivered depends on how soon it was read.
        self.assertEqual(pool.replaced.get(first, first.result()), ["a"])
        self.assertEqual(len([one for one in caught if one.category is conun.ResultReplaced]), len(pool.replaced))

    def test_a_result_of_a_forged_segment_is_an_error(self):
        with self.assertRaisesRegex(conun.ConunError, "no valid result"):
            list(conun.map(abs, [1, 2], options=["--refute"], progress=False, trial=False))
        with executor(options=["--refute"]) as pool:
            future = pool.submit(abs, 1)
        self.assertEqual(future.exception().code, "SEGMENT_FORGED")

    def test_a_script_waits_for_its_calls_before_it_exits(self):
        script = "import conun; conun.Executor().submit(abs, -7).add_done_callback(lambda one: print(one.result()))"
        self.assertEqual(subprocess.check_output([sys.executable, "-c", script], stderr=subprocess.DEVNULL), b"7\n")

    def test_long_tasks_are_not_held_up_by_the_local_trial(self):
        def endless_here(x):
            while "conun.trial" in sys.modules:
                time.sleep(1)
            return x

        results = conun.map(endless_here, range(3), ordered=False, trial=0.1, options=["--slow"])
        with contextlib.redirect_stderr(io.StringIO()) as shown:
            self.assertEqual(next(iter(results)), 2)
        self.assertIn("7 checkpoints", results.status)
        self.assertIn("did not return within 0.1 s", shown.getvalue())
