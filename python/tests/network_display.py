"""What the real command makes a map, an executor and joblib print."""

import contextlib
import io
import re
import tempfile
import unittest
from unittest import mock

import joblib

import conun
from conun.display import Display

PLAN = r"conun: tasks .*\n +cost .* CON .*\n +budget .*\n +results .*\n +checks .*\nconun: job 0x\w{64}\n"
TIME_AND_COST = r"in (\d+ min )?\d+ s for about [\d.]+ CON"
ASSURANCE = r"(?:Every result was checked|The checks rule out, with 99 % confidence, .*)\. (?:No audit|Audits).*"
SUMMARY = rf"conun: 3 results {TIME_AND_COST}; spot checks: \d of 3 tasks recomputed locally\. {ASSURANCE}\n"
TOTAL = rf"conun: \d results of (\d) jobs {TIME_AND_COST}; the last job was (0x\w+)\. In the least checked job: .*\n"


class Terminal(io.StringIO):
    def isatty(self):
        return True

    def screen(self):
        return re.sub(r".*\r", "", self.getvalue())


class Printing(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        self.enterContext(mock.patch("conun.display.LINE_EVERY_SECONDS", float("inf")))

    def printed(self, text, pattern):
        match = re.fullmatch(pattern, text)
        self.assertIsNotNone(match, text)
        return match

    def test_a_map_leaves_its_plan_one_bar_and_a_summary_on_a_terminal(self):
        with contextlib.redirect_stderr(Terminal()) as terminal:
            self.assertEqual(list(conun.map(abs, range(3), trial=False)), [0, 1, 2])
        self.printed(terminal.screen(), rf"{PLAN}conun: 3/3 \|.*\| [\d:]+ *\n{SUMMARY}")

    def test_a_confidence_is_planned_and_reached(self):
        with contextlib.redirect_stderr(io.StringIO()) as log:
            results = conun.map(abs, range(12), confidence=0.99, trial=False)
            self.assertEqual(list(results), list(range(12)))
        self.assertIn("for a confidence of 0.99, this machine recomputes every task", log.getvalue())
        self.assertRegex(results.assurance, "^Every result was checked")

    def test_later_jobs_of_an_executor_add_only_a_total_to_a_log(self):
        with contextlib.redirect_stderr(io.StringIO()) as log, conun.Executor(budget=9, trial=False) as executor:
            for count in 3, 1, 1:
                list(executor.map(abs, range(count)))
        jobs, _, last = self.printed(log.getvalue(), PLAN + SUMMARY + TOTAL).groups()[-3:]
        self.assertEqual((jobs, last), ("3", executor.jobs[-1]))

    def test_a_much_larger_job_shows_its_plan_and_an_unfinished_one_is_named(self):
        with contextlib.redirect_stderr(io.StringIO()) as log:
            display = Display(True)
            for total in 1, 2, 500:
                job = display.begin(total)
                display.command_note(job, f"tasks {total}", "plan")
                display.posted(job, f"0x{total}")
                if total == 500:
                    display.completed(job, ["0x500"], 500, 10**17, {"evidence": "passed"})
                display.end(job)
        plans = "conun: tasks 1\nconun: job 0x1\nconun: tasks 500\nconun: job 0x500\n"
        self.printed(log.getvalue(), plans + r"conun: 500 results .* 0\.1 CON, not counting 2 unfinished jobs; .*\n")

    def test_a_log_gets_progress_lines_while_joblib_runs(self):
        self.enterContext(mock.patch("conun.display.LINE_EVERY_SECONDS", 0))
        with contextlib.redirect_stderr(io.StringIO()) as log, joblib.parallel_config("conun", trial=False):
            joblib.Parallel()(joblib.delayed(abs)(x) for x in range(3))
        self.assertIn("\nconun: 0/3 results in\n", log.getvalue())
        self.assertRegex(re.sub(r"conun: \d/3 results in.*\n", "", log.getvalue()), f"^{PLAN}")
