"""Results as strangers may send them."""

import base64
import contextlib
import io
import json
import pickle
import unittest

import numpy

from conun import TaskFailed, UnreadableResult
from conun.arrivals import Arrivals
from conun.decoding import Decoder
from conun.errors import Caller
from conun.messages import Messenger
from conun.receiving import answer_of

DECODER = Decoder({__name__}, {})
calls = []


def called(*arguments):
    calls.append(arguments)


class Watched:
    __init__ = __call__ = __setattr__ = __setstate__ = __iter__ = __array__ = __index__ = called
    size = property(None, called)

    def __reduce__(self):
        return called, ()


class Closing:
    __del__ = called


def read(value):
    return answer_of(3, "ok", json.dumps([value, None, ""]).encode(), DECODER)[0]


def array(values):
    file = io.BytesIO()
    numpy.save(file, values)
    return ["numpy", "array", ["bytes", base64.b64encode(file.getvalue()).decode()]]


class Receiving(unittest.TestCase):
    def tearDown(self):
        self.assertEqual(calls, [])

    def test_an_object_is_made_without_its_methods(self):
        made = read(["own", __name__, "Watched", ["dict", "size", 1, "__array_interface__", 2]])
        self.assertEqual((type(made), vars(made)), (Watched, {"size": 1}))

    def test_a_record_answers_to_no_name_that_libraries_obey(self):
        values = ["dict", "x", 1, "__array_interface__", 2, "_repr_html_", 3]
        for made in read(["Record", values, ["dict"]]), read(["Bunch", values]):
            self.assertEqual(made.x, 1)
            self.assertFalse(hasattr(made, "__array_interface__") or hasattr(made, "_repr_html_"))

    def test_what_is_no_data_is_unreadable(self):
        watched = ["own", __name__, "Watched", ["dict"]]
        for value in [
            ["own", "threading", "Event", ["dict"]],
            ["own", __name__, "Decoder", ["dict"]],
            ["own", __name__, "called", ["dict"]],
            ["own", __name__, "Closing", ["dict"]],
            [watched],
            ["deque", watched, None],
            ["bytearray", 1000],
            ["pandas", "index", watched, None],
            ["pandas", "zoned", array(numpy.zeros(1, "M8[s]")), "dateutil/UTC"],
            array(numpy.fromiter([object.__new__(Watched)], object)),
        ]:
            self.assertIsInstance(read(value), UnreadableResult, value)
        for output in b"", b"[1]", b"[" * 100_000, pickle.dumps(object.__new__(Watched)):
            self.assertIsInstance(answer_of(3, "ok", output, DECODER)[0], UnreadableResult)

    def test_a_limit_is_named(self):
        failure, _ = answer_of(3, "trap: outOfSteps", b"[1", DECODER)
        self.assertEqual((type(failure), failure.index), (TaskFailed, 3))
        self.assertIn("outOfSteps", str(failure))

    def test_words_do_not_command_the_terminal(self):
        failure, messages = answer_of(3, "exit code 1", json.dumps([None, "\x1b[2J", "a\x07\ud800"]).encode(), DECODER)
        with contextlib.redirect_stdout(io.StringIO()) as printed:
            Messenger(DECODER, Caller()).show(messages)
        self.assertEqual((failure.args[1], printed.getvalue()), ("[2J", "a"))

    def test_results_wait_for_their_turn_and_are_replaced_meanwhile(self):
        wrong, right = ("ok", b"1"), ("ok", b"2")
        for ordered, indexes in (True, [0, 1]), (False, [1, 0]):
            arrivals = Arrivals(ordered)
            self.assertFalse(arrivals.add(1, wrong) or arrivals.add(0, right) or arrivals.add(1, right))
            self.assertEqual(list(iter(arrivals.take, None)), [(index, right) for index in indexes])
            self.assertEqual([arrivals.add(0, right), arrivals.add(0, wrong), arrivals.take()], [False, True, None])
