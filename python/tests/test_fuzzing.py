"""Mutated and hostile results. CONUN_SEED repeats or varies a run."""

import base64
import collections
import copy
import dataclasses
import datetime
import decimal
import enum
import fractions
import io
import json
import os
import random
import sys
import tracemalloc
import typing
import unittest
import urllib.parse
import uuid
import warnings
from pathlib import Path

import numpy
from scipy import sparse
from tables import ARRAYS, FRAME, FRAMES, SUBCLASSES

from conun import TaskFailed, UnreadableResult
from conun.decoding import Decoder, Reader
from conun.limits import MAX_COLLISIONS, MAX_DEPTH, MAX_NUMBER_BITS
from conun.receiving import answer_of
from conun.remote.values import encoded

SEED = int(os.environ.get("CONUN_SEED") or 1)
RUNS = 500
MAX_BYTES = 16 * 2**20
MAX_CALLS = 300_000
DECODER = Decoder({__name__}, {})
calls = []


class Watched:
    def called(self, *arguments, **named):
        calls.append(sys._getframe(1).f_code)

    __init__ = __call__ = __iter__ = __array__ = __index__ = __float__ = __str__ = __repr__ = __len__ = called


class Side(enum.Flag):
    LEFT, RIGHT = 1, 2


class Span(typing.NamedTuple):
    start: int


@dataclasses.dataclass(slots=True)
class Point:
    x: int


def npy(shape, dtype):
    """A header without its data."""
    file = io.BytesIO()
    numpy.lib.format.write_array_header_1_0(file, {"shape": shape, "descr": dtype, "fortran_order": False})
    return ["numpy", "array", ["bytes", base64.b64encode(file.getvalue()).decode()]]


def parts_in(written):
    if isinstance(written, list):
        yield written
        for part in written:
            yield from parts_in(part)


NOW = datetime.datetime(2026, 1, 2, tzinfo=datetime.UTC)
VALUES = [2**99, b"x", bytearray(1), 1j, range(3), {(1,): {2}}, frozenset([1]), NOW, NOW.date(), NOW.time(), NOW - NOW]
VALUES += [decimal.Decimal(1), fractions.Fraction(1, 3), collections.Counter("a"), collections.deque([1]), Path("a")]
VALUES += [uuid.UUID(int=1), urllib.parse.urlsplit("a://b"), Side(3), Span(1), Point(1), *ARRAYS, *SUBCLASSES]
VALUES += [FRAMES[0], FRAMES[3], *[FRAME[name] for name in FRAME], *[FRAME[name].array for name in FRAME]]
LOOP = [VALUES[5], VALUES[5], collections.defaultdict(list, a=[1])]
LOOP.append((LOOP,))
VALUES += [LOOP, sparse.csr_array(numpy.eye(2)), sparse.coo_matrix(numpy.eye(2))]
HONEST = [encoded(one, DECODER.own) for one in VALUES]
WATCHED, ENDLESS = ["own", __name__, "Watched", ["dict"]], ["range", 0, 10**9, 1]
HOSTILE = [None, True, -1, 10**9, 2**63, 1e308, float("nan"), "", "\x1b[2J\ud800", "9" * 5000, "999999999B", {}, []]
HOSTILE += [WATCHED, ENDLESS, ["pandas", "range", ENDLESS, None], npy((10**9,), "<f8"), npy((0,), "<U99999999")]
HOSTILE += [["numpy", "objects", ["tuple", 2], ["list", one, one]] for one in (WATCHED, ENDLESS)]
PIECES = [part for one in HONEST for part in parts_in(one)]


def mutated(dice):
    written = copy.deepcopy(dice.choice(HONEST))
    for _ in range(dice.choice([1, 1, 2, 4])):
        part = dice.choice([one for one in parts_in(written) if one] or [[None]])
        at, piece = dice.randrange(len(part)), copy.deepcopy(dice.choice(dice.choice([HOSTILE, HOSTILE, PIECES])))
        start, end = dice.choice([(at, at + 1)] * 4 + [(at, at)])
        part[start:end] = dice.choice([[piece]] * 4 + [[], piece[:2] if isinstance(piece, list) else []])
    output = bytearray(json.dumps([written, None, ""]).encode())
    if dice.random() < 0.2:
        output[dice.randrange(len(output))] = dice.randrange(256)
    return bytes(output)


class Fuzzing(unittest.TestCase):
    def read(self, output):
        """Counts function calls in place of time."""
        made = 0

        def count(*_):
            nonlocal made
            made += 1

        tracemalloc.reset_peak()
        before = tracemalloc.get_traced_memory()[0]
        sys.setprofile(count)
        try:
            value, _ = answer_of(3, "ok", output, DECODER)
        finally:
            sys.setprofile(None)
        case = f"CONUN_SEED={SEED}: {output[:2000]}"
        self.assertLess(tracemalloc.get_traced_memory()[1] - before, MAX_BYTES, case)
        self.assertLess(made, MAX_CALLS, case)
        self.assertEqual(calls, [], case)
        if isinstance(value, TaskFailed):
            self.assertNotRegex(str(value), "[\x1b\ud800]|MemoryError|RecursionError", case)
        return value

    def setUp(self):
        self.enterContext(warnings.catch_warnings(action="ignore"))
        for one in HONEST:  # libraries load some of their parts on first use
            Reader(DECODER, one).read()
        tracemalloc.start()
        self.addCleanup(tracemalloc.stop)
        self.addCleanup(calls.clear)

    def test_mutated_results_give_a_value_or_a_failure(self):
        dice = random.Random(SEED)
        refused = sum(isinstance(self.read(mutated(dice)), UnreadableResult) for _ in range(RUNS))
        self.assertTrue(0.5 * RUNS < refused < 0.98 * RUNS, refused)

    def test_hostile_results_are_refused(self):
        colliding = [["int", hex(n * sys.hash_info.modulus)] for n in range(MAX_COLLISIONS + 1)]
        large = ["int", hex(2**MAX_NUMBER_BITS)]
        for written, words in [
            (["set", *colliding], "same hash"),
            (["dict", *[one for key in colliding for one in (key, 0)]], "same hash"),
            (["Fraction", large, 3], "bits"),
            (["range", 0, large, 3], "bits"),
            (npy((10**9,), "<f8"), "no array"),
            (["own", __name__, "Span", ["tuple"]], "no Span"),
            (["pandas", "regular", encoded(FRAME.index.array, set()), None, "9" * 5000], "no column"),
            (["pandas", "sparse", encoded(numpy.zeros(1), set()), WATCHED], "no column"),
        ]:
            self.assertIn(words, str(self.read(json.dumps([written, None, ""]).encode())))

    def test_nesting_is_limited_whatever_the_recursion_limit(self):
        def nested(depth):
            return b"[" + b'["list","]\\\\","\\"]",' * (depth - 1) + b"1" + b"]" * (depth - 1) + b',null,""]'

        self.assertIsInstance(self.read(nested(MAX_DEPTH)), list)
        self.addCleanup(sys.setrecursionlimit, sys.getrecursionlimit())
        sys.setrecursionlimit(10**7)
        for output in nested(MAX_DEPTH + 1), b"[" * 10**6, b'{"a":' * 10**5:
            self.assertIn("levels deep", str(self.read(output)))
