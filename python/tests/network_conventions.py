"""The executor, detached jobs and requirements on the local network."""

import json
import os
import subprocess
import sys
import zipfile
from decimal import Decimal

from network_cancelling import CON, UNTAKEN, refunded
from tasks import Project

import conun

LONG = 6_000_000
POSTING = """
# /// script
# dependencies = ["conun", "torch", "doubling @ {wheel}"]
# ///
import dataclasses, conun

@dataclasses.dataclass
class Pair:
    point: object
    twice: int

def work(x):
    from doubling import double
    from geometry import Point
    return Pair(Point(x), double(x))

print(conun.map(work, [3, 4], budget=1, trial=False).detach())
"""
ATTACHING = """
import conun, sys

class Pair:
    pass

results = conun.attach(sys.argv[1])
print(len(results), [(type(one) is Pair, one.point, one.twice) for one in results])
"""


def described(job):
    return json.loads(
        subprocess.check_output([os.environ["CONUN_COMMAND"], "job", "describe", job, "--output", "json"])
    )


class Conventions(Project):
    def script(self, source, *arguments):
        (self.folder / "script.py").write_text(source)
        return subprocess.check_output([sys.executable, self.folder / "script.py", *arguments], text=True).strip()

    def test_another_process_attaches_and_imports_the_classes(self):
        wheel = self.outside / "doubling-1.0-py3-none-any.whl"
        with zipfile.ZipFile(wheel, "w") as archive:
            archive.writestr("doubling.py", "def double(x): return 2 * x")
            archive.writestr("doubling-1.0.dist-info/METADATA", "Metadata-Version: 2.1\nName: doubling\nVersion: 1.0\n")
            archive.writestr("doubling-1.0.dist-info/WHEEL", "Wheel-Version: 1.0\nTag: py3-none-any\n")
        (self.folder / "geometry.py").write_text("import typing\nclass Point(typing.NamedTuple):\n    x: int")
        job = self.script(POSTING.format(wheel=wheel.as_uri()))
        self.assertEqual(self.script(ATTACHING, job[:12]), "2 [(True, Point(x=3), 6), (True, Point(x=4), 8)]")

    def test_a_detached_job_runs_on_until_it_is_cancelled(self):
        results = conun.map(abs, [1], **UNTAKEN)
        job = results.detach()
        self.assertRaisesRegex(conun.ConunError, "conun.attach", list, results)
        attached = conun.attach(job, options=["--timeout", "1"])
        self.assertRaisesRegex(conun.ConunError, "still running", list, attached)
        self.assertFalse(described(job)["closed"])
        attached.cancel()
        self.assertEqual(refunded(job), CON)
        with self.assertRaises(conun.ConunError) as unknown:
            conun.attach("0x" + "1" * 64)
        self.assertEqual(unknown.exception.code, "JOB_UNKNOWN")

    def test_a_long_task_goes_on_while_it_is_detached_and_can_be_topped_up(self):
        def total(count):
            result = 0
            for x in range(count):
                result = (result + x * x) % 1_000_003
            return result

        # The shortest segments that the task's memory allows.
        results = conun.map(total, [LONG], budget=1, trial=0.001, options=["--segment-steps", "1"])
        job = results.detach()
        results.top_up(0.5)
        attached = conun.attach(job)
        self.assertEqual(list(attached), [total(LONG)])
        self.assertRegex(attached.status, r"\d+ segments, .* spent .* left")
        # The network has one worker.
        self.assertRegex(attached.evidence, r"^0 of \d+ segments confirmed")

    def test_a_later_job_gets_what_is_left_of_the_budget(self):
        with conun.Executor(budget=Decimal(1)) as pool:
            self.assertEqual(pool.submit(abs, -1).result(), 1)
            self.assertIsInstance(pool.submit(int, "x").exception(), ValueError)
        first, second = map(described, pool.jobs)
        self.assertEqual(int(first["spec"]["budget"]), CON)
        self.assertTrue(CON / 2 <= int(second["spec"]["budget"]) < CON)
        self.assertLessEqual(int(first["spent"]) + int(second["spec"]["budget"]), CON)
