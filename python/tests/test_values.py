"""A value comes back as it was, or says what it has lost, or is refused. CONUN_SEED repeats or varies a run."""

import collections
import dataclasses
import datetime
import decimal
import http.cookies
import io
import itertools
import json
import os
import re
import threading
import time
import unittest
import zoneinfo

import dateutil.tz
import numpy
import pandas
from graphs import Key, Node, Tally, described, graph
from pandas.tests.extension.decimal.array import DecimalArray
from scipy import sparse
from tables import ARRAYS, FRAME, SUBCLASSES
from tasks import called

import conun
from conun.decoding import Decoder
from conun.options import JobOptions
from conun.outline import NOT_COMPARED, outline
from conun.parcel import Parcel
from conun.receiving import answer_of
from conun.remote.arrays import alignment_of
from conun.remote.sparse import CLASSES
from conun.remote.task import write_answer
from conun.remote.values import Encoder, encoded

SEED = int(os.environ.get("CONUN_SEED") or 1)
SEEDS = range(SEED, SEED + (3000 if os.environ.get("CONUN_SEED") else 150))
OWN = {__name__, "graphs"}
PADDED = numpy.ones(2, {"names": ["a", "b"], "formats": ["u1", "(2,)f8"], "offsets": [0, 8]})
SCIENTIFIC = [*ARRAYS[:2], *SUBCLASSES, FRAME.zoned, PADDED, PADDED[0], numpy.int8(1), numpy.array(1.5)]
SCIENTIFIC += [numpy.ones(2, name) for name in ("?", ">f4", "f2", "g", "c8", "u2", "S2", "M8[D]", "m8[ms]")]
SCIENTIFIC += [getattr(sparse, name)(numpy.tri(2, 4, dtype="f4")) for name in sorted(CLASSES)]
SCIENTIFIC += [datetime.datetime(2026, 10, 25, 2, 30, fold=1, tzinfo=zoneinfo.ZoneInfo("Europe/Berlin"))]


class Settings(dict):
    def __init__(self, **values):
        super().__init__(values)
        self.__dict__ = self


class Restored(list):
    def __setstate__(self, state):
        raise AssertionError


class Offset(datetime.tzinfo):
    def utcoffset(self, _):
        return datetime.timedelta(hours=1)


def output_of(value, allow_pickle=False):
    encoder = Encoder(OWN, allow_pickle)
    file = io.BytesIO()
    written = encoder.encode(value)
    write_answer(file, written, None, encoder.sections, [["loss", one] for one in encoder.losses])
    return file.getvalue()


def returned(value, allow_pickle=False):
    """With what it has lost."""
    got, messages = answer_of(0, "ok", output_of(value, allow_pickle), Decoder(OWN, {}, allow_pickle=allow_pickle))
    return got, " ".join(text for _, text in messages).strip()


def read(written):
    return answer_of(0, "ok", json.dumps([written, None, ""]).encode(), Decoder(OWN, {}))[0]


def doubled(times, make=tuple):
    value = 1
    for _ in range(times):
        value = make((value, value))
    return value


class RoundTrip(unittest.TestCase):
    def test_generated_graphs(self):
        for allow_pickle in False, True:
            for seed in SEEDS:
                sent = graph(seed, SCIENTIFIC)
                got, lost = returned(sent, allow_pickle)
                self.assertEqual((described(got), lost), (described(sent), ""), f"CONUN_SEED={seed}, {allow_pickle}")

    def test_generated_graphs_from_a_task(self):
        got = called(lambda seeds: [graph(seed) for seed in seeds], SEEDS)
        self.assertEqual(described(got), described([graph(seed) for seed in SEEDS]), f"CONUN_SEED={SEED}")

    def test_a_dict_stays_its_own_attributes(self):
        got, _ = returned(Settings(rate=1))
        got.rate = 2
        self.assertEqual((type(got), got), (Settings, {"rate": 2}))

    def test_each_definition_of_a_name_stays_its_own_class(self):
        def define(factor):
            @dataclasses.dataclass
            class Scaled:
                __module__ = "__main__"
                a: int

                def value(self):
                    return self.a * factor

            return Scaled

        self.assertEqual([one.value() for one in called(list, (define(1)(1), define(10)(2)))], [1, 20])

    def test_a_loss_is_named(self):
        class Local(dict):
            pass

        locked = Tally(a=1)
        locked.data, locked.lock = b"x" * 99, threading.Lock()
        for value, words in [
            (collections.defaultdict(lambda: 1, a=2), "without its default_factory"),
            ([locked, b"y" * 98, locked.data], "Tally arrives without its attributes"),
            (Restored([1]), "__setstate__ is not called"),
            (Local(a=1), "not defined here"),
            (http.cookies.SimpleCookie(), "as a plain dict"),
            (datetime.datetime(2026, 1, 1, tzinfo=Offset()), "fixed offset"),
        ]:
            got, lost = returned(value)
            self.assertEqual(got, value)
            self.assertIn(words, lost)
        self.assertEqual(returned(time.gmtime(0))[0].tm_year, 1970)

    def test_a_value_that_would_change_is_refused(self):
        moment = datetime.datetime(2026, 1, 1, tzinfo=dateutil.tz.gettz("Europe/Paris"))
        column = pandas.Series(DecimalArray([decimal.Decimal(1)]))
        for value in moment, column:
            self.assertRaisesRegex(TypeError, "cannot come back", output_of, value)
            self.assertEqual(repr(returned(value, allow_pickle=True)[0]), repr(value))
        self.assertRaisesRegex(conun.ResultDiffers, "column of type decimal", conun.map, len, [column])

    def test_texts_and_aligned_records_of_numpy_go_there_and_back(self):
        strings = numpy.dtypes.StringDType
        inner = numpy.dtype("u1, f8", align=True)
        sent = [
            numpy.array([["a\0", "b" * 99]], strings()),
            numpy.array(["a", None], strings(na_object=None)),
            numpy.array(["a", numpy.nan], strings(na_object=numpy.nan, coerce=False)),
            numpy.bytes_(b"a\0"),
            numpy.str_("a\0"),
            numpy.ones(2, inner),
            numpy.ones(2, inner)[0],
            numpy.ones(0, [("a", "u1"), ("b", inner, (2,))]),
        ]
        for got, wanted in zip(called(lambda values: values, sent), sent, strict=True):
            self.assertEqual((repr(got), repr(got.dtype)), (repr(wanted), repr(wanted.dtype)))
            self.assertEqual(alignment_of(got.dtype), alignment_of(wanted.dtype))

    def test_an_iterator_of_itertools_is_refused_by_name(self):
        groups = itertools.groupby("aab")
        self.assertRaisesRegex(conun.CannotTravel, "itertools.groupby .* pass a list", conun.map, len, groups)
        with self.assertRaisesRegex(conun.CannotTravel, "itertools.count .* pass a list"):
            Parcel(next, [(itertools.count(3),)], is_native=True)

    def test_arrays_are_binary(self):
        array = numpy.random.default_rng(0).random(10_000, "f4")
        self.assertLess(len(output_of(array)), array.nbytes + 300)

    def test_only_scikit_learns_times_are_left_out_of_spot_checks(self):
        times = {"fit_time": numpy.ones(2), "score_time": 0.5, "test_score": numpy.ones(2)}
        for value, unchecked in (times, 2), (pandas.DataFrame(times), 2), ({"fit_time": numpy.ones(2)}, 0):
            self.assertEqual(output_of(value).partition(b"\n")[0].count(b"~"), unchecked)
            self.assertEqual(repr(returned(value)[0]), repr(value))

    def test_a_zone_without_a_name_needs_pickling(self):
        moment = pandas.Timestamp("2020", tz="dateutil/Europe/Paris")
        self.assertRaisesRegex(TypeError, "Paris.* cannot come back", output_of, moment)
        self.assertEqual(repr(returned(moment, allow_pickle=True)[0]), repr(moment))

    def test_results_of_earlier_releases_are_read(self):
        for written, value in [
            (["Counter", ["dict", "a", 2]], collections.Counter("aa")),
            (["OrderedDict", ["dict", "a", ["bytes", "AA=="]]], collections.OrderedDict(a=b"\0")),
            (["deque", ["list", 1], 2], collections.deque([1], 2)),
            (["datetime", "2026-01-02 00:00:00+00:00"], datetime.datetime(2026, 1, 2, tzinfo=datetime.UTC)),
            (["own", "graphs", "Key", ["dict", "number", ["Decimal", "1"]]], Key(decimal.Decimal(1))),
            (["numpy", "floats", "float32", ["tuple", 1, 1], ["list", 0.5]], numpy.float32([[0.5]])),
        ]:
            self.assertEqual(repr(read(written)), repr(value))
        self.assertEqual(answer_of(0, "ok", b'[1,null,"hi"]', Decoder(OWN, {})), (1, [["stdout", "hi"]]))


class Limits(unittest.TestCase):
    def test_shared_values_are_not_written_out(self):
        got, _ = returned(doubled(100))
        self.assertIs(got[0], got[1])
        for value in got, [bytearray(50_000)] * 200, [2**800_000] * 200, pandas.RangeIndex(10**9):
            self.assertTrue(outline(value, OWN) == NOT_COMPARED, type(value))

    def test_references_cannot_make_decoding_costly(self):
        tuples = encoded(doubled(100), OWN)
        chain = [["shared", at + 1, "tuple", ["ref", at]] for at in range(1000)]
        for written in [
            ["set", tuples],
            ["dict", encoded(doubled(60, Key), OWN), 0],
            ["numpy", "objects", ["tuple", 1], ["list", tuples]],
            ["list", ["shared", 0, "tuple"], *chain, ["frozenset", ["ref", 1000]]],
            ["list", ["shared", 0, "list", *range(10_000)], *[["deque", ["last", ["ref", 0]], None]] * 1000],
            ["set", ["shared", 0, "own", "graphs", "Key", ["dict", "number", ["ref", 0]]]],
        ]:
            self.assertIn("repeats shared values too often", str(read(written)))
        holder = ["own", "graphs", "Node", ["dict", "link", tuples]]
        raised = json.dumps([["tuple", "builtins", "ValueError", ["tuple", holder], ["dict"]], "", ""]).encode()
        self.assertTrue(answer_of(0, "exit code 1", raised, Decoder(OWN, {}))[0].original is None)

    def test_a_dense_graph_of_plain_objects_is_cheap(self):
        nodes = [Node() for _ in range(30)]
        for node in nodes:
            node.neighbours = set(nodes)
        got, _ = returned(nodes)
        self.assertEqual(got[7].neighbours, set(got))

    def test_indices_of_sparse_matrices_are_checked(self):
        def matrix(name, *arrays):
            return read(["scipy", name, ["list", 2, 3], *[encoded(numpy.array(one, int), OWN) for one in arrays]])

        self.assertEqual(matrix("csr_array", [5], [2], [0, 0, 1])[1, 2], 5)
        for case in [
            ("csr_array", [5], [3], [0, 0, 1]),
            ("csr_matrix", [5], [-1], [0, 0, 1]),
            ("lil_matrix", [], [], [0, 99, 0]),
            ("csc_array", [5], [2], [0, 0, 0, 1]),
            ("bsr_array", [[[5, 5, 5]]], [1], [0, 0, 1]),
            ("coo_array", [5], [2], [0]),
            ("dia_array", [[5]], [2**31 - 1]),
        ]:
            self.assertIn("no valid sparse matrix", str(matrix(*case)), case)

    def test_a_worker_cannot_choose_what_is_called_later(self):
        own = ["own", "graphs", "Node", ["dict"]]
        head = ["instance", "collections", "defaultdict", "defaultdict"]
        self.assertIsNone(read([*head, own, ["dict"], ["dict", "default_factory", own]]).default_factory)
        for written in [
            [*head, "input", ["dict"], ["dict"]],
            ["instance", __name__, "Settings", "dict", None, ["dict", "__array_interface__", 1], None],
            ["ZoneInfo", "../zone.tab"],
            ["numpy", "long", 7, *encoded(numpy.ones(1), OWN)[1:]],
        ]:
            self.assertIsInstance(read(written), conun.UnreadableResult, written)

    def test_a_hint_names_only_the_option_of_its_limit(self):
        for outcome, options in ("trap: outputLimit", ["max_output"]), ("trap: timeLimit", ["seconds"]), ("exit", []):
            failure, _ = answer_of(0, outcome, output_of(bytes(99))[:-9], Decoder(OWN, {}))
            self.assertEqual(re.findall(r"raise (\w+)=", str(failure)), options)


class Pickling(unittest.TestCase):
    def test_objects_and_functions_return(self):
        step = 2
        sent = re.compile("a+"), collections.defaultdict(lambda: step + SEED), type(None), numpy.sin, KeyError(1)
        (pattern, counts, *others), lost = returned(sent, allow_pickle=True)
        self.assertEqual((pattern, counts["a"], repr(others), lost), (sent[0], 2 + SEED, repr(list(sent[2:])), ""))
        self.assertRaisesRegex(TypeError, "A lock cannot come back", output_of, threading.Lock(), True)

    def test_nothing_is_unpickled_without_the_option(self):
        got, _ = answer_of(0, "ok", output_of(re.compile("a"), allow_pickle=True), Decoder(OWN, {}))
        self.assertIn("needs allow_pickle=True", str(got))
        self.assertIn("unknown kind", str(read(["object", encoded(Node(), OWN), ["list"]])))

    def test_the_option_needs_a_pool(self):
        for options in {}, {"pool": 0}, {"pool": "0"}, {"pool": "lab", "options": ["--pool=0"]}:
            self.assertRaisesRegex(TypeError, "pool that you trust", conun.map, abs, [1], allow_pickle=True, **options)
            self.assertRaisesRegex(TypeError, "pool that you trust", conun.Executor, allow_pickle=True, **options)
        self.assertRaisesRegex(TypeError, "True or False", conun.attach, "0x1", allow_pickle="no")
        self.assertTrue(JobOptions.of(pool=10, allow_pickle=True).allow_pickle)
