"""Ways to leave a map on the local network."""

import asyncio
import os
import signal
import subprocess
import sys
import threading
import time
import unittest
from unittest import mock

from jobs import CON, UNTAKEN, refunded

import conun
from conun.command import ask


class Cancelling(unittest.TestCase):
    def test_break(self):
        results = conun.map(abs, range(-5000, 0), budget=1, ordered=False, options=["--batch-size", "2"])
        for index, result in results.indexed():
            self.assertEqual(result, 5000 - index)
            break
        self.assertTrue(0.999 * CON < refunded(results.job) < CON)
        self.assertRaisesRegex(conun.ConunError, "run the tasks again", list, results)

    def test_cancel_from_a_thread_before_it_is_posted(self):
        results = conun.map(abs, [1], **UNTAKEN)
        threading.Timer(0.1, results.cancel).start()
        self.assertEqual((list(results), results.job), ([], None))

    def test_cancel_and_a_cancelled_task(self):
        async def read(results):
            return [one async for one in results]

        async def both():
            tasks = [asyncio.create_task(read(one)) for one in maps]
            while not all(one.job for one in maps) and not any(task.done() for task in tasks):
                await asyncio.sleep(0.1)
            maps[0].cancel()
            tasks[1].cancel()
            self.assertEqual(await tasks[0], [])
            with self.assertRaises(asyncio.CancelledError):
                await tasks[1]

        maps = [conun.map(abs, [1], **UNTAKEN) for _ in range(2)]
        asyncio.run(both())
        self.assertEqual([refunded(one.job) for one in maps], [CON, CON])

    def test_cancel_now_asks_workers_to_stop(self):
        def stop_once_posted():
            while not results.job:
                time.sleep(0.1)
            results.cancel(now=True)

        results = conun.map(abs, [1], **UNTAKEN)
        stopping = threading.Thread(target=stop_once_posted, daemon=True)
        with mock.patch("conun.results.ask", wraps=ask) as asked:
            stopping.start()
            self.assertEqual(list(results), [])
            stopping.join()
        self.assertIn("--now", asked.call_args.args)
        self.assertEqual(refunded(results.job), CON)

    def ended_by(self, number):
        script = [sys.executable, "-c", f"import conun; list(conun.map(abs, [1], **{UNTAKEN}))"]
        with subprocess.Popen(script, stderr=subprocess.PIPE, text=True, start_new_session=True) as process:
            job = next(line.split()[-1] for line in process.stderr if line.startswith("conun: job "))
            os.killpg(process.pid, number)
            return job, process.stderr.read()

    def test_ctrl_c(self):
        job, said = self.ended_by(signal.SIGINT)
        self.assertRegex(said, "(?s)1 CON refunded.*KeyboardInterrupt")
        self.assertEqual(refunded(job), CON)

    def test_python_is_killed(self):
        job, _ = self.ended_by(signal.SIGKILL)
        deadline = time.monotonic() + 60
        while refunded(job) != CON:
            self.assertLess(time.monotonic(), deadline)
