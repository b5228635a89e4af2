"""What a native job prints. It needs the pool of `conun dev --containers`."""

import contextlib
import io
import re
import tempfile
import unittest

import conun
from conun.command import ask

# Lines that only a slow machine, or one without the image, prints.
OCCASIONAL = r"conun: (\d+/\d+ results in|.*once for this machine|(warning: )?Members download|Some tasks are wait).*\n"


class Printing(unittest.TestCase):
    def test_an_executor_prints_the_plan_and_a_summary(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        with contextlib.redirect_stderr(io.StringIO()) as log, conun.Executor(pool="lab", native=True) as executor:
            self.assertEqual(list(executor.map(abs, range(40))), list(range(40)))
        self.assertRegex(
            re.sub(OCCASIONAL, "", log.getvalue()),
            r"conun: tasks +40, for pool 1\n( +.*\n)+ +guarantee +Trust in the pool.*\n +data .*\n"
            r"conun: job 0x\w+\n"
            r"(conun: warning: .* no other member .*\nconun: All 40 .* 40 could not be checked.*\n)?"
            r"conun: 40 results in .* CON; spot checks: .*\n$",
        )
        self.assertGreaterEqual(ask("describe", *executor.jobs)["spec"]["limits"]["steps"], 600_000_000)
