"""`conun.Executor`, where it needs no job."""

import itertools
import json
import sys
import unittest
from unittest import mock

from jobs import CON, executor

import conun
from conun.budget import Budget
from conun.decoding import Decoder
from conun.dispatcher import Dispatcher
from conun.receiving import answer_of
from conun.run import Cost


class Executing(unittest.TestCase):
    def test_wrong_arguments_get_advice(self):
        self.assertRaisesRegex(TypeError, "A job id is a string", conun.attach, 9999)

    def test_a_buffer_limits_how_far_map_reads_ahead_of_its_loop(self):
        def complete(_, calls):
            for call in calls:
                submitted.append(call)
                call.future.set_result([len(submitted)] * len(call.parts))

        submitted, inputs = [], itertools.count()
        self.enterContext(mock.patch.object(Dispatcher, "submit", complete))
        results = executor().map(abs, inputs, chunksize=2, buffersize=3)
        self.assertEqual((len(submitted), repr(inputs)), (3, "count(6)"))
        self.assertEqual(list(itertools.islice(results, 4)), [1, 1, 2, 2])
        self.assertEqual((len(submitted), repr(inputs)), (5, "count(10)"))
        self.assertEqual(list(executor().map(abs, range(3), buffersize=1)), [6, 7, 8])
        for wrong, error in (0, ValueError), (2.0, TypeError):
            self.assertRaisesRegex(error, "buffersize", executor().map, abs, [1], buffersize=wrong)

    def test_a_worker_cannot_choose_a_class_that_runs_code(self):
        def original(module, name, *arguments):
            raised = ["tuple", module, name, ["tuple", *arguments], ["dict", "__class__", 1]]
            return answer_of(0, "exit code 1", json.dumps([raised, "x", ""]).encode(), Decoder(set(), {}))[0].original

        self.assertEqual(repr(original("builtins", "ValueError", "\x1b[2J")), "ValueError('[2J')")
        for module, name in [
            ("builtins", "KeyboardInterrupt"),
            ("builtins", "StopIteration"),
            ("builtins", "eval"),
            ("subprocess", "Popen"),
            ("conun.errors", "CannotTravel"),
            ("this", "Error"),
        ]:
            self.assertIsNone(original(module, name, "1"), name)
        self.assertNotIn("this", sys.modules)

    def test_a_job_gets_what_earlier_ones_cannot_cost(self):
        budget = Budget(15, [])
        self.assertEqual(budget.grant(lambda: True), 15)
        budget.charge(["first"], 15, Cost(1, 6))
        self.assertEqual(budget.grant(lambda: True), 9)
        budget = Budget(CON // 10, [])
        budget.charge(["first"], CON // 10, Cost(CON // 10, CON))
        self.assertRaisesRegex(conun.ConunError, r"used up \(budget=0.1\)", budget.grant, lambda: True)
        self.assertRaisesRegex(TypeError, "budget=", executor, options=["--budget=2"])
