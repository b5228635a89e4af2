"""A call is captured when it is submitted."""

import functools
import importlib
import io
import multiprocessing.managers
import multiprocessing.shared_memory
import pickle
import random
import subprocess
import sys
import unittest
from unittest import mock

import numpy
from captures import Calls, Scripts, in_one_process, size_of
from tasks import called, results_of
from test_trial import tried

import conun
from conun.chunks import MAX_BYTES, ChunkFile, ChunkStore
from conun.iterables import is_passive
from conun.parcel import Parcel
from conun.remote.captured import Reader
from conun.sharing import CommonData
from conun.snapshot import Snapshot

SWEPT = """
    import dataclasses, functools

    @dataclasses.dataclass(frozen=True)
    class Point:
        x: int = 0

    class Loan:
        FEE = 0
        def read(self):
            return self.rate, self.FEE, factor, table["a"][0], cached(), Point().x

    def cached():
        return scale

    factor = 0
    scale = 0
    table = {"a": [0]}
"""


class Sweeps(Scripts):
    def assert_sweep(self, module):
        calls, loan, weights, cell, wanted = Calls(), module.Loan(), [0] * 20_000, 0, []
        loan.rate = 0

        def read(method, weights):
            return repr((method(), weights[-1], cell))

        def set_cell(value):
            nonlocal cell
            cell = value

        attributes = (loan, "rate"), (module.Loan, "FEE"), (module, "factor"), (module, "scale")
        changes = [functools.partial(setattr, *one) for one in attributes]
        changes += [functools.partial(one.__setitem__, -1) for one in (weights, module.table["a"])]
        for change in *changes, set_cell:
            for value in 1, 1, 1.0, 0:
                change(value)
                calls.submit(read, loan.read, weights)
                wanted.append(read(loan.read, weights))
        for change in changes:
            change(9)
        parcel = calls.parcel()
        self.assertEqual((in_one_process(parcel), parcel.warnings), (wanted, []))
        self.assertEqual([one.shown for one in tried(parcel).reports.values()], list(map(repr, wanted[:2])))

    def test_of_a_script(self):
        self.assert_sweep(self.script(SWEPT))

    def test_of_a_module(self):
        self.assert_sweep(self.module("swept", SWEPT))

    def test_a_variable_whose_source_tells_nothing_is_sent_once_it_changes(self):
        calls, module = Calls(), self.module("swept", "MODE = chr(97)\ndef read():\n    return MODE")
        for module.MODE in "aba":
            calls.submit(module.read)
        parcel = calls.parcel()
        self.assertEqual(in_one_process(parcel), list("aba"))
        self.assertEqual(calls.options.warnings_of(parcel), [])

    def test_of_a_large_variable_of_a_module(self):
        calls, module = Calls(), self.module("swept", "W = bytearray(10**6)\ndef read():\n    return W[0]")
        for module.W[0] in range(3):
            calls.submit(module.read)
        self.assertEqual(in_one_process(calls.parcel()), [0, 1, 2])

    def test_only_inputs_that_run_no_code_skip_the_comparison(self):
        self.assertTrue(is_passive(enumerate(zip([1], {}.items(), strict=False))))
        self.assertFalse(is_passive(enumerate(zip([1], (one for one in [1]), strict=False))))

    def test_calls_do_not_share_a_job_across_a_reload(self):
        calls, module = Calls(), self.module("swept", "def read():\n    return 1")
        calls.submit(module.read)
        (self.folder / "swept.py").write_text("def read():\n    return 22")
        calls.submit(importlib.reload(module).read)
        self.assertEqual(calls.capturer.edition, 1)

    def test_an_argument_is_a_variable_only_while_it_is_that_object(self):
        calls, script = Calls(), self.script("rows = [[1]]\ndef read(row):\n    return row, row is rows[0]")
        old = script.rows[0]
        calls.submit(script.read, old)
        script.rows[0] = [1]
        old.append(2)
        calls.submit(script.read, old)
        self.assertEqual(in_one_process(calls.parcel()), [[[1], True], [[1, 2], False]])


class CommonDataIsSentOnce(Scripts):
    def test_within_other_arguments(self):
        calls, data = Calls(), random.Random(1).randbytes(10**6)
        for at in range(20):
            calls.submit(lambda one: one["data"][one["at"]], {"data": data, "at": at})
        parcel = calls.parcel()
        self.assertEqual(in_one_process(parcel), list(data[:20]))
        self.assertLess(size_of(parcel), 1.1 * len(data))

    def test_beside_what_changes(self):
        calls, script = Calls(), self.script("def read(array):\n    return name, words[-1], array[5, 7]")
        script.words, array = [f"word {one}" for one in range(50_000)], numpy.asfortranarray(numpy.eye(600))
        array += numpy.random.default_rng(1).random(array.shape)
        for step in range(8):
            script.name, array[5, 7] = "x" * step, step // 4
            calls.submit(script.read, array)
        parcel = calls.parcel()
        self.assertEqual(in_one_process(parcel), [["x" * step, "word 49999", step // 4] for step in range(8)])
        self.assertLess(size_of(parcel), 1.1 * len(pickle.dumps((script.words, array))))

    def test_also_if_few_tasks_use_each_part(self):
        calls, sets = Calls(), [random.Random(seed).randbytes(2**17) for seed in range(20)]
        for one in sets * 5:
            calls.submit(len, one)
        self.assertLess(size_of(calls.parcel()), 1.1 * sum(map(len, sets)))

    def test_and_is_not_measured_for_each_object_that_refers_to_it(self):
        calls, world = Calls(), list(range(10_000))
        agents = [[world] for _ in range(500)]
        with mock.patch("conun.capturing.Snapshot", wraps=Snapshot) as measure:
            for _ in range(3):
                calls.submit(lambda all: len({id(one[0]) for one in all}), agents[:])
        self.assertLess(measure.call_count, 50)
        self.assertEqual(in_one_process(calls.parcel()), [1] * 3)

    def test_and_is_not_serialized_for_each_call(self):
        calls, script, array = Calls(), self.script(SWEPT), numpy.ones(100_000)
        for at in range(20):
            calls.submit(lambda *_: 0, script.Loan(), {"array": array, "at": at})
        captured = [one for [one] in calls.tasks.values()][1:]
        self.assertEqual(len({one.context for one in captured}), 1)
        self.assertLess(sum(map(len, captured[-1].chunks)), 1000)

    def test_generated_pickles_survive_their_chunks(self):
        dice, store = random.Random(1), ChunkStore()
        kinds = dice.randbytes, bytearray, "é".__mul__, pickle.FRAME.__mul__, lambda size: [None] * size
        for _ in range(100):
            sizes = [dice.choice([0, 1, 300, MAX_BYTES + dice.randint(-140, 2), 2 * MAX_BYTES]) for _ in range(4)]
            values, file = [dice.choice(kinds)(size) for size in sizes], ChunkFile(store)
            pickler = pickle.Pickler(file, 5)
            for part in values[0], tuple(values):
                pickler.dump(part)
            common = CommonData(one for one in file.chunks() if dice.random() < 0.7)
            load = pickle.Unpickler(io.BufferedReader(Reader(common.pieces(file.chunks()), common.data))).load
            self.assertTrue((load(), load()) == (values[0], tuple(values)), sizes)


class RandomNumbers(Scripts):
    def test_differ_and_do_not_depend_on_the_jobs(self):
        script = self.script("import random\nDICE = random.Random()\ndef roll():\n    return DICE.random()")
        together, apart, rolled = Calls(seed=3), Calls(seed=3), []
        for _ in range(2):
            together.submit(script.roll)
            apart.submit(script.roll)
            rolled += results_of(apart.parcel())
        self.assertEqual(in_one_process(together.parcel()), rolled)
        self.assertNotEqual(*rolled)

    def test_only_the_generator_of_a_single_call_keeps_its_state(self):
        calls = Calls()
        for dice in random.Random(1), *[random.Random(1)] * 2:
            calls.submit(dice.random)
        drawn = in_one_process(calls.parcel())
        self.assertEqual((drawn[0], len(set(drawn))), (random.Random(1).random(), 3))

    def test_a_resumed_task_draws_new_numbers(self):
        calls = Calls()
        calls.submit(lambda: [random.random(), numpy.random.random()])
        parcel = calls.parcel()
        [first] = in_one_process(parcel)
        self.assertEqual(in_one_process(parcel), [first])
        drawn = set(first)
        for resumed in "0x01", "0x02":
            with mock.patch.dict("os.environ", CONUN_RESUME_SEED=resumed):
                drawn.update(*in_one_process(parcel))
        self.assertEqual(len(drawn), 6)


class SharedMemory(Scripts):
    def test_a_mapped_array_can_be_read_but_not_written(self):
        def store(*arrays):
            for one in arrays:
                try:
                    one[0] = 9
                    yield "written"
                except ValueError:
                    yield int(one[0])

        table = numpy.memmap(self.folder / "table", "int64", "w+", shape=6)
        table[:] = range(6)
        private = numpy.memmap(self.folder / "table", "int64", "c")
        raw = numpy.frombuffer(multiprocessing.RawArray("d", [4]))
        arrays = table, table[2:], numpy.asarray(table)[3::2], raw, table + 1, private
        parcel, wanted = Parcel(lambda: list(store(*arrays)), [()]), [0, 2, 3, 4, "written", "written"]
        self.assertEqual((results_of(parcel), tried(parcel).reports[0].shown), ([wanted], repr(wanted)))
        self.assertEqual(table.tolist(), list(range(6)))
        self.assertIn("return what the function writes", called(table.fill, 1).__notes__[0])

    def test_other_shared_objects_are_refused(self):
        memory = multiprocessing.shared_memory.SharedMemory(create=True, size=8)
        self.addCleanup(memory.unlink)
        manager = self.enterContext(multiprocessing.Manager())
        values = multiprocessing.Value("i"), multiprocessing.RawValue("i"), multiprocessing.Pipe()[0]
        for one in memory, manager.dict(), multiprocessing.Queue(), *values:
            self.assertRaisesRegex(conun.CannotTravel, "do not share memory", Calls().submit, id, [one])


class Magics(unittest.TestCase):
    def test_functions_in_timed_cells_are_sent(self):
        cells = [
            f"import sys; sys.path += {sys.path}; from tasks import called",
            "%%time\n\ndef double(x):\n    return x * 2\nold = double",
            "%%capture\n%%time\n\ndef double(x):\n    return x * 20",
            "%time got = called(lambda x: (old(x), double(x)), 1)",
            "assert got == (2, 20), got",
        ]
        script = "import IPython; shell = IPython.InteractiveShell.instance()\n"
        script += f"for cell in {cells}: shell.run_cell(cell, store_history=True).raise_error()"
        ended = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True)
        self.assertEqual(ended.returncode, 0, ended.stdout)
