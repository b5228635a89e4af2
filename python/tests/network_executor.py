"""`conun.Executor` with several jobs, and with jobs that go wrong."""

import asyncio
import concurrent.futures
import contextlib
import decimal
import io
import re
import signal
import subprocess
import sys
import time
import warnings

from called import roll
from jobs import CON, UNTAKEN, WithJobs, executor, refunded, result_event, tampered, until

import conun
from conun.command import ask


class Executing(WithJobs):
    def test_asyncio_and_a_map_over_the_results_of_another(self):
        async def both(pool):
            loop = asyncio.get_running_loop()
            return await asyncio.gather(*[loop.run_in_executor(pool, abs, x) for x in (-1, -2)])

        with executor() as pool:
            self.assertEqual(asyncio.run(both(pool)), [1, 2])
            self.assertEqual(list(pool.map(str, pool.map(abs, [-3, -4]))), ["3", "4"])
        names = [ask("describe", one["job"])["name"] for one in (self.posted[0], self.posted[-1])]
        self.assertEqual(names, ["abs", "str"])

    def test_the_decimal_context_is_that_of_the_submit(self):
        with executor() as pool:
            with decimal.localcontext(prec=3):
                short = pool.submit(lambda: 1 / decimal.Decimal(3))
            usual = pool.submit(lambda: 1 / decimal.Decimal(3))
        self.assertEqual((str(short.result()), usual.result()), ("0.333", 1 / decimal.Decimal(3)))

    def test_a_script_waits_for_its_calls_before_it_exits(self):
        script = "import conun; conun.Executor().submit(abs, -7).add_done_callback(lambda one: print(one.result()))"
        self.assertEqual(subprocess.check_output([sys.executable, "-c", script], stderr=subprocess.DEVNULL), b"7\n")

    def test_random_numbers_differ_and_do_not_depend_on_the_jobs(self):
        with executor(seed=3) as pool:
            together = [pool.submit(roll) for _ in range(2)]
        with executor(seed=3) as pool:
            apart = [pool.submit(roll).result() for _ in range(2)]
        self.assertEqual([one.result() for one in together], apart)
        self.assertNotEqual(*apart)

    def test_a_job_is_cancelled_when_nobody_waits_for_it(self):
        def time_out(pool, results):
            self.assertRaises(TimeoutError, next, results)

        def interrupt(pool, results):
            raise KeyboardInterrupt

        for leave in time_out, interrupt, lambda pool, _: pool.shutdown(cancel_futures=True):
            with contextlib.suppress(KeyboardInterrupt), executor(**UNTAKEN) as pool:
                results = pool.map(abs, [1, 2], timeout=0)
                until(lambda: pool.jobs)
                leave(pool, results)
            self.assertEqual(list(map(refunded, pool.jobs)), [CON])

    def test_ctrl_c_cancels_outside_a_with_block(self):
        start = f"import concurrent.futures, conun\nfuture = conun.Executor(**{UNTAKEN}).submit(abs, 1)\n"
        for wait in "concurrent.futures.wait([future])", "try: future.result()\nexcept KeyboardInterrupt: pass":
            with subprocess.Popen([sys.executable, "-c", start + wait], stderr=subprocess.PIPE, text=True) as process:
                try:
                    job = next(found[0] for line in process.stderr if (found := re.search("0x[0-9a-f]{64}", line)))
                    process.send_signal(signal.SIGINT)
                    process.communicate(timeout=120)
                finally:
                    process.kill()
            self.assertEqual(refunded(job), CON)

    def test_a_failing_initializer_is_found_before_payment(self):
        with self.assertLogs("concurrent.futures"), executor(initializer=int, initargs=("x",)) as pool:
            self.assertRaisesRegex(concurrent.futures.BrokenExecutor, "invalid literal", pool.submit(abs, 1).result)
        self.assertEqual(pool.jobs, [])

    def test_the_budget_covers_all_jobs(self):
        def unsettled(event):
            return [event | {"most": str(6 * CON // 10)} if self.commands[-1]["flags"][0] == "map" else event]

        with tampered("cost", unsettled), executor(budget=1.5) as pool:
            for x in range(3):
                self.assertEqual(pool.submit(abs, x).result(), x)
        # The first job still holds 0.6 when the second starts. The third waits until that has cost much less.
        first, second, third = [one["budget"] for one in self.posted]
        self.assertEqual((first, second), (1.5, 0.9))
        self.assertTrue(0.89 < third < 0.9, third)
        self.assertEqual([one["flags"][1] for one in self.commands if one["flags"][0] == "get"], pool.jobs[:1])

    def test_a_replaced_result_is_reported(self):
        self.gather_until_shutdown()
        self.enterContext(tampered("posted", lambda event: [event, result_event(0, b'["wrong",null,""]')]))
        caught = self.enterContext(warnings.catch_warnings(record=True, action="always"))
        with contextlib.suppress(conun.ResultReplaced), executor() as pool:
            first, _ = pool.submit(list, "a"), pool.submit(abs, 1)
        # Whether the wrong one was delivered depends on how soon it was read.
        self.assertEqual(pool.replaced.get(first, first.result()), ["a"])
        self.assertEqual(len([one for one in caught if one.category is conun.ResultReplaced]), len(pool.replaced))

    def test_a_result_of_a_forged_segment_is_an_error(self):
        failure = {"code": "SEGMENT_FORGED", "message": "Task 0 has no valid result.", "causes": [], "hint": ""}
        self.enterContext(tampered("cost", lambda event: [event, {"ok": False, **failure}]))
        with self.assertRaisesRegex(conun.ConunError, "no valid result"):
            list(conun.map(abs, [1, 2], progress=False, trial=False))
        with executor() as pool:
            future = pool.submit(abs, 1)
        self.assertEqual(future.exception().code, "SEGMENT_FORGED")

    def test_the_last_result_comes_before_a_complete_job_has_closed(self):
        complete = {"event": "progress", "text": "closing the job", "complete": True}
        self.enterContext(tampered("posted", lambda event: [event, result_event(0, b'[1,null,""]'), complete]))
        results = conun.map(abs, [-1], progress=False, trial=False, **UNTAKEN)
        for value in results:
            self.assertEqual((value, refunded(results.detach())), (1, 0))

    def test_long_tasks_are_not_held_up_by_the_local_trial(self):
        def endless_here(x):
            while "conun.trial" in sys.modules:
                time.sleep(1)
            return x

        # The first two tasks seem to run on.
        progress = {"event": "progress", "text": "0/3 results in, 7 checkpoints, spent 0.1 CON"}
        self.enterContext(tampered("trial", lambda event: [event | {"results": [], "running": [0, 1]}]))
        self.enterContext(tampered("result", lambda event: [progress, event] if event["index"] == 2 else []))
        self.enterContext(tampered("progress", lambda _: [progress]))
        results = conun.map(endless_here, range(3), ordered=False, trial=0.1)
        with contextlib.redirect_stderr(io.StringIO()) as shown:
            self.assertEqual(next(iter(results)), 2)
        self.assertIn("7 checkpoints", results.status)
        self.assertIn("did not return within 0.1 s", shown.getvalue())
