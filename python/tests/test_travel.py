"""What travels, with both ends in this process."""

import io
import os
import pickle
import threading
import unittest

import numpy
import pandas
from conun import CannotTravel, wire
from conun.receiving import Reader
from conun.sending import pickled
from shapes import Point


def there(value):
    return pickle.loads(pickled(value, "It", set(), {}))


def back(value):
    file = io.BytesIO()
    wire.ResultWriter(file, {"shapes"}).dump(value)
    return Reader(file.getvalue(), {}, {"shapes"}).load()


class Travel(unittest.TestCase):
    def test_closures_go_as_their_own_text_alone(self):
        step = 3

        def count(n, by=2):
            return 0 if n == 0 else step * by + count(n - 1)

        first, second = (lambda x: x + step), (lambda x: x * step)
        self.assertEqual([there(count)(2), there(first)(5), there(second)(5)], [12, 8, 15])
        self.assertNotIn(b"by", pickled(first, "It", set(), {}))

    def test_frames_and_arrays_go_both_ways(self):
        frame = pandas.DataFrame({"a": [1.5, 2], "b": ["x", "y"], "c": pandas.Categorical(["u", "v"])})
        frame["d"] = pandas.array([1, None], "Int64")
        frame.index = pandas.to_datetime(["2026-01-01", "2026-06-01"]).tz_localize("Asia/Seoul")
        for way in there, back:
            pandas.testing.assert_frame_equal(way(frame), frame)
            numpy.testing.assert_array_equal(way(numpy.eye(2)), numpy.eye(2))
            self.assertEqual(way([Point(1, 2), numpy.float32(2), 1j]), [Point(1, 2), 2, 1j])

    def test_what_cannot_travel_is_named(self):
        self.assertRaisesRegex(CannotTravel, "It cannot be sent.*lock", there, threading.Lock())
        self.assertRaisesRegex(TypeError, "cannot come back", back, threading.Event())

    def test_a_result_runs_nothing(self):
        class Call:
            def __init__(self, *reduced):
                self.reduced = reduced

            def __reduce__(self):
                return self.reduced

        calls = Call(os.getpid, ()), Call(wire.rebuild, ("own", "threading", "Event", {})), Call(wire.rebuild, ("dict", []), {"a": 1})
        for call in calls:
            self.assertRaises((pickle.UnpicklingError, KeyError), Reader(pickle.dumps(call), {}, {"shapes"}).load)
