"""Calls that join the program of an earlier job give what a job of their own would give, or are refused."""

import copy
import decimal
import logging
import os
import random
import sys
import warnings
from unittest import mock

import numpy
from captures import Scripts
from tasks import results_of
from test_computed import MODELS, NATIVE, warnings_of

import conun
from conun.appending import MAX_INPUT_BYTES, Appender
from conun.call import Call, CallFuture
from conun.errors import Caller
from conun.initializer import CHANGED, Initializer
from conun.options import JobOptions
from conun.packer import Packer


class Stream:
    """The packing of an executor whose first job had one call."""

    def __init__(self, *first, initializer=None, **options):
        self.packer, self.count = Packer(JobOptions.of(**options), Caller(), initializer), 0
        calls = [self.call(*first)]
        self.packer.release()
        self.parcel = self.packer.parcel(calls)
        self.appender = Appender(self.packer, self.parcel, calls, [])

    def call(self, function, *arguments):
        capturer = self.packer.capturer
        call = Call([capturer.capture((function, arguments, {}))], CallFuture(None), capturer.edition)
        call.number, self.count = self.count, self.count + 1
        return call

    def append(self, *call):
        return self.appender.inputs_of([self.call(*call)])

    def results(self, inputs):
        program = copy.copy(self.parcel)
        program.inputs = inputs
        return results_of(program)


class Appending(Scripts):
    def setUp(self):
        super().setUp()
        self.enterContext(mock.patch.dict(os.environ, CONUN_COMMAND="false"))

    def test_changed_variables_arrive_and_unchanged_ones_are_neither_sent_nor_examined_again(self):
        config = self.module("config", "SCALE = 1")
        script = self.script("import config\nshift = 0\ndef f(i): return config.SCALE * len(table) + shift + i")
        script.table, config.SCALE = os.urandom(10**6), 2
        stream = Stream(script.f, 0)
        stream.append(script.f, 1)
        with mock.patch.object(stream.packer, "parcel", side_effect=AssertionError):
            same = stream.append(script.f, 2)
        script.shift, config.SCALE = 10, 1
        self.assertEqual(stream.results(same + stream.append(script.f, 3)), [2_000_002, 1_000_013])

    def test_a_new_function_needs_its_trial_and_its_imports(self):
        stream = Stream(abs, 1)
        self.assertTrue(stream.append(abs, 2))
        self.assertIsNone(stream.append(hash, 2))
        self.assertIsNone(stream.append(lambda: 1))
        stream = Stream(abs, 1, trial=False)
        self.assertTrue(stream.append(lambda: 1))
        self.assertIsNone(stream.append(lambda: numpy.zeros(1)))

    def test_a_new_class_comes_back(self):
        script = self.script("class First: pass\nclass Second: pass")
        stream = Stream(script.First, trial=False)
        self.assertIsInstance(stream.results(stream.append(script.Second))[0], script.Second)

    def test_a_change_of_what_jobs_read_needs_a_new_job(self):
        table, local = self.outside / "tables" / "a.txt", self.outside / "package" / "code.py"
        for file in table, local:
            file.parent.mkdir()
            file.touch()
        requirements = self.outside / "list.txt"
        requirements.write_text("./package")
        self.module("lazy", "")
        script = self.script("def f():\n    import lazy, later")
        self.addCleanup(logging.getLogger("mine").setLevel, 0)
        changes = {
            "files": lambda: table.write_text("new"),
            "local package": lambda: local.write_text("new"),
            "requirements": lambda: requirements.write_text("six"),
            "edited module": lambda: (self.folder / "lazy.py").write_text("A = 1"),
            "new module": (self.folder / "later.py").touch,
            "log level": lambda: logging.getLogger("mine").setLevel(logging.INFO),
            "environment": lambda: self.enterContext(mock.patch.dict(os.environ, CONUN_NETWORK="other")),
            "setting": lambda: self.enterContext(decimal.localcontext(prec=3)),
        }
        self.enterContext(warnings.catch_warnings(action="ignore", category=conun.ResultMayDiffer))
        for name, change in changes.items():
            stream = Stream(script.f, files=table.parent, options=["--requirements", requirements], trial=False)
            self.assertTrue(stream.append(script.f) and stream.append(script.f), name)
            change()
            self.assertIsNone(stream.append(script.f), name)

    def test_a_module_that_is_imported_anew_is_examined_anew(self):
        self.module("config", "SCALE = 1")
        script = self.script("def f():\n    import config\n    return config.SCALE")
        stream = Stream(script.f)
        stream.append(script.f)
        del sys.modules["config"]
        __import__("config").SCALE = 2
        self.assertEqual(stream.results(stream.append(script.f)), [2])

    def test_large_data_and_files_need_a_new_job(self):
        script = self.script("table = b''\ndef f(_): return table")
        stream = Stream(script.f, self.folder, **NATIVE)
        self.assertIsNone(stream.append(script.f, conun.File(self.folder)))
        self.assertIsNone(stream.append(script.f, os.urandom(MAX_INPUT_BYTES)))
        script.table = os.urandom(MAX_INPUT_BYTES // 2)
        self.assertIn(None, (stream.append(script.f, 1) for _ in range(130)))

    def test_random_numbers_are_those_of_a_job(self):
        def draw(generator):
            return generator.random(), random.random()

        stream, shared = Stream(draw, random.Random(0), seed=1), random.Random(1)
        calls = [stream.call(draw, one) for one in (shared, shared, random.Random(2))]
        self.assertTrue(all(map(stream.packer.needs_gathering, calls)))
        results = stream.results(stream.appender.inputs_of(calls))
        self.assertEqual(results, results_of(Packer(stream.packer.options, Caller(), None).parcel(calls)))
        self.assertEqual(len({number for pair in results for number in pair}), 6)
        self.assertFalse(stream.packer.needs_gathering(stream.call(draw, shared)))

    def test_new_warnings_come_once_unless_they_are_errors(self):
        def count():
            return os.cpu_count()

        stream = Stream(lambda: os.sep, **NATIVE)
        [said] = warnings_of(lambda: [stream.append(count) for _ in range(3)])
        self.assertIn("counts processors", said)
        with warnings.catch_warnings(action="error"):
            self.assertRaises(conun.ResultMayDiffer, stream.append, count)

    def test_a_change_that_is_not_sent_fails_each_later_call(self):
        models = self.module("models", MODELS)
        stream = Stream(models.use, 1, **NATIVE)
        stream.append(models.use, 1)
        models.TABLE.plain = 1
        for _ in range(2):
            self.assertRaisesRegex(conun.ResultDiffers, "models.TABLE", stream.append, models.use, 1)

    def test_changes_that_are_not_sent_get_their_warnings(self):
        models = self.module("models", MODELS)
        stream = Stream(models.use, 1, **NATIVE, trial=False)
        self.assertEqual(warnings_of(lambda: [stream.append(models.use, 1) for _ in range(2)]), [])
        models.TABLE.plain = 1
        self.assertIn("models.TABLE has changed", warnings_of(lambda: stream.append(models.use, 1))[0])
        with numpy.errstate(all="raise"):
            self.assertIn("numpy.seterr", warnings_of(lambda: stream.append(models.use, 1))[0])
        data = []
        stream = Stream(abs, 1, initializer=Initializer(len, [data]))
        data.append(1)
        self.assertEqual(warnings_of(lambda: stream.append(abs, 1)), [CHANGED])
