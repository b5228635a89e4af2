"""What travels, with another process of this Python as the task."""

import collections
import datetime
import decimal
import fractions
import inspect
import os
import pickle
import random
import runpy
import tempfile
import threading
import unittest
import urllib.parse
import uuid
from pathlib import Path

import numpy
from tables import TABLES, assert_same_tables
from tasks import called

import conun
from conun.parcel import Parcel


class Travel(unittest.TestCase):
    def test_closures_and_lambdas_of_one_line(self):
        step = 3

        def count(n, by=2):
            return 0 if n == 0 else step * by + count(n - 1)

        add, times, constant, nested = (lambda x: x + step), (lambda x: x * step), (lambda: 1), (lambda: lambda: 2)
        self.assertEqual(called(lambda: [count(2), add(5), times(5), constant(), nested()()]), [12, 8, 15, 1, 2])

    def test_neither_comments_nor_paths_nor_the_environment_are_published(self):
        environ = os.environ

        def function():
            return "visible", environ  # confidential

        with tempfile.TemporaryDirectory() as folder:
            parcel = Parcel(function, [()])
            parcel.write(Path(folder))
            sent = next(Path(folder, "data").iterdir()).read_bytes() + parcel.inputs[0]
        self.assertIn(b"visible", sent)
        for secret in "confidential", os.path.dirname(__file__), environ["PATH"]:
            self.assertNotIn(secret.encode(), sent)

    def test_definitions_of_the_script(self):
        script = runpy.run_module("definitions", run_name="__main__")
        arguments = [one[0] for one in script["INPUTS"]]
        got, wanted = called(script["everything"], *arguments), script["everything"](*arguments)
        self.assertEqual((got, repr(got)), (wanted, repr(wanted)))

    def test_values_of_the_standard_library(self):
        now = datetime.datetime(2026, 1, 2, 3, tzinfo=datetime.UTC)
        values = [None, True, -(2**99), float("nan"), -0.0, "한\ud800", b"\0", bytearray(2), 1j, range(3), {(1,): {2}}]
        values += [now, now.date(), now.time(), now - now, decimal.Decimal("1.10"), fractions.Fraction(1, 3)]
        values += [collections.Counter("aab"), collections.OrderedDict(a=1), collections.deque([1], 2), uuid.uuid4()]
        self.assertEqual(repr(called(lambda one: one, values)), repr(values))

    def test_a_librarys_tuple_keeps_its_names(self):
        parts = pickle.loads(pickle.dumps(called(urllib.parse.urlsplit, "a://b/c")))
        self.assertEqual((parts, parts.netloc, parts._fields[2]), (("a", "b", "/c", "", ""), "b", "path"))
        self.assertRaisesRegex(AttributeError, "not its methods", lambda: parts.geturl())
        self.assertEqual(called(numpy.linalg.slogdet, numpy.eye(2)).sign, 1)

    def test_tasks_draw_from_their_own_generators(self):
        for draw in random.random, numpy.random.normal:
            self.assertGreater(abs(called(draw) - called(draw, seed=1)), 0)

    def test_arrays_and_frames(self):
        assert_same_tables(*called(lambda one: one, TABLES))

    def test_an_error_names_its_line(self):
        def divide(x):
            y = x

            # Lines without a statement count too.
            return 1 / y

        line = inspect.currentframe().f_lineno - 2
        self.assertIn(f'"test_travel.py", line {line}, in divide\nZeroDivisionError', str(called(divide, 0)))

    def test_what_cannot_travel_is_named(self):
        lock = threading.Lock()

        async def waiting(x):
            return x

        with open(__file__) as file:
            for words, function, inputs in [
                ("The function cannot be sent.*`lock`", lambda _: lock, [1]),
                ("Input 1 cannot be sent: an open file", str, [1, file]),
                ("source of <lambda> cannot be found", eval("lambda x: x"), [1]),
                ("without `async`", waiting, [1]),
            ]:
                self.assertRaisesRegex(conun.CannotTravel, words, conun.map, function, inputs)
        self.assertIn("A Semaphore cannot come back", str(called(threading.Semaphore)))
