"""State of the requester's process: tasks get it, or an error or a warning names it."""

import dataclasses
import decimal
import enum
import os
import random
import re
import runpy
import subprocess
import sys
import threading
import typing
import warnings
from unittest import mock

import numpy
from tasks import Project, called, mapped

import conun

SETTINGS = """
    import dataclasses, enum, functools, os

    class Mode(enum.Enum):
        SLOW, FAST = 1, 2

    @dataclasses.dataclass
    class Config:
        depth: int = 1

    class Model:
        SCALE = 1

        def size(self):
            return self.SCALE * STEP

    RATE = 1
    STEP = 1 / 4
    TOKEN = None
    TABLE = {"a": 1}
    FIRST = [1]
    ORIGINAL = FIRST
    MODE = Mode.SLOW
    CONFIG = Config()
    HERE = os.path.dirname(__file__)
    MISSING = object()

    def cost():
        return 1

    @functools.cache
    def lookup(table=TABLE):
        return table["a"], MODE.name
"""


def script_class(kind):
    """As if a script had defined it."""
    kind.__module__ = "__main__"
    return kind


def warnings_of(function, inputs=(1,), **options):
    with warnings.catch_warnings(record=True, action="always") as caught:
        conun.map(function, inputs, **options)
    assert all((one.category, one.filename) == (conun.ResultMayDiffer, __file__) for one in caught), caught
    return "\n".join(str(one.message) for one in caught)


class ComputedVariables(Project):
    def test_numbers_are_sent_whatever_their_source_computes(self):
        computed = self.module("computed", "import math\nT = math.sqrt(4)\nSIZES = sorted({2, 1})\n")
        computed.T = 10.0
        computed.SIZES.append(3)
        self.assertEqual(mapped(lambda x: (x * computed.T, computed.SIZES), [3]), [(30.0, [1, 2, 3])])

    def test_a_changed_text_stops_a_job_in_the_sandbox_and_a_cache_or_the_time_of_the_import_does_not(self):
        source = "import datetime\nMODE, STARTED, cache = 'slow'.upper(), datetime.datetime.now(), dict(a=1)"
        module = self.module("modes", source)
        module.cache["b"] = 2
        self.assertEqual(warnings_of(lambda _: (module.MODE, module.STARTED, module.cache)), "")
        self.assertEqual(called(lambda: module.STARTED), module.STARTED)
        module.MODE = "FAST"
        self.assertRaisesRegex(conun.ResultDiffers, "modes.MODE differs", conun.map, lambda _: module.MODE, [1])


class Generators(Project):
    def assert_independent(self, draw, inputs=(0, 0)):
        first, second = mapped(draw, inputs)
        self.assertEqual(len({*first, *second}), 2 * len(first), (first, second))

    def test_generators_from_outside_the_function_get_a_stream_for_each_task(self):
        dice, system, modern = random.Random(), random.SystemRandom(), numpy.random.default_rng(1)
        legacy, draw = numpy.random.RandomState(1), random.Random(1).random
        legacy.normal()  # it keeps a second number for the next call
        self.assert_independent(
            lambda _: [
                dice.random(),
                system.random(),
                draw(),
                legacy.normal(),
                modern.random(),
                modern.spawn(1)[0].random(),
            ]
        )

    def test_so_do_those_that_a_module_seeds(self):
        source = """
            import random
            random.seed(1)
            dice = random.Random(1)
            class Model:
                noise = random.Random(2)
            def draw(_, own=random.Random(3)):
                return random.random(), dice.random(), Model.noise.random(), own.random()
        """
        self.assert_independent(self.module("simulation", source).draw)

    def test_a_generator_keeps_its_state_only_if_a_single_input_has_it(self):
        self.assert_independent(lambda dice: [dice.random()], [random.Random(1)] * 2)
        wanted = [random.Random(seed).random() for seed in (1, 2)]
        self.assertEqual(mapped(lambda dice: dice.random(), map(random.Random, (1, 2))), wanted)

    def test_a_seed_repeats_the_numbers_and_each_map_has_a_new_one(self):
        def draws(seed):
            dice = random.Random()
            return called(lambda: (dice.random(), random.random()), seed=seed)

        self.assertEqual(draws(5), draws(5))
        self.assertEqual(len({*draws(5), *draws(6)}), 4)
        self.assertNotEqual(conun.map(abs, [1]).seed, conun.map(abs, [1]).seed)
        for wrong in {"seed": -1}, {"seed": 2**256}, {"seed": "index"}, {"options": ["--seed=1"]}, {"trial": -1}:
            self.assertRaises((TypeError, ValueError), conun.map, abs, [1], **wrong)


class Settings(Project):
    def setUp(self):
        super().setUp()
        self.settings = self.module("settings", SETTINGS)

    def test_changed_variables_of_a_module_arrive(self):
        s = self.settings
        s.RATE, s.STEP, s.Model.SCALE, s.MODE, s.ADDED, s.FIRST = 5, 2, 3, s.Mode.FAST, 8, [2]
        s.TABLE["a"], s.CONFIG.depth, s.cost = 4, 6, lambda: 7

        def read():
            return (
                s.RATE,
                s.Model().size(),
                s.lookup(),
                s.CONFIG.depth,
                s.cost(),
                getattr(s, "ADDED", 0),
                s.FIRST,
                s.ORIGINAL,
            )

        self.assertEqual(called(read), (5, 6, (4, "FAST"), 6, 7, 8, [2], [1]))

    def test_variables_that_are_unchanged_or_unused_are_not_published(self):
        s = self.settings
        s.TOKEN = "confidential"
        function = lambda _: (s.RATE, s.HERE, s.lookup(), s.CONFIG, s.Model().size(), s.MISSING)  # noqa: E731
        sent = conun.parcel.Parcel(function, [])._function
        self.assertNotRegex(sent, b"confidential|project|restoring")
        self.assertEqual(warnings_of(function), "")

    def test_a_variable_that_cannot_or_must_not_be_sent_stops_the_job(self):
        s = self.settings
        s.RATE, s.TOKEN = threading.Lock(), "Bearer 0123456789"
        with mock.patch.dict(os.environ, SERVICE_KEY="0123456789"):
            said = warnings_of(lambda _: (s.RATE, s.TOKEN), trial=False)
            self.assertRaisesRegex(conun.ResultDiffers, re.escape(said), conun.map, lambda _: (s.RATE, s.TOKEN), [1])
        self.assertRegex(said, "settings.RATE has changed.*serialized")
        self.assertRegex(said, "settings.TOKEN has changed.*SERVICE_KEY")

    def test_settings_of_the_interpreter_arrive(self):
        def read():
            return (
                round(decimal.Decimal("2.665"), 2),
                decimal.Decimal(1) / 3,
                sys.getrecursionlimit(),
                len(str(10**5000)),
            )

        self.addCleanup(sys.setrecursionlimit, sys.getrecursionlimit())
        self.addCleanup(sys.set_int_max_str_digits, sys.get_int_max_str_digits())
        sys.setrecursionlimit(5000)
        sys.set_int_max_str_digits(0)
        with decimal.localcontext(prec=5, rounding=decimal.ROUND_HALF_UP):
            self.assertEqual(called(read), read())

    def test_environment_variables_are_named(self):
        self.enterContext(mock.patch.dict(os.environ, SCALE="7"))
        module = self.module("scaled", "from os import getenv\nSCALE = getenv('SCALE')")
        for function in lambda _: os.environ["SCALE"], lambda name: os.environ.get(name), lambda _: module.SCALE:
            self.assertIn("environment variable SCALE.", warnings_of(function, ["SCALE"]))
        self.assertEqual(warnings_of(lambda _: os.getenv("NOT_SET_ANYWHERE")), "")

    def test_objects_keep_their_identity(self):
        @script_class
        class Station:
            pass

        north, sentinel, s, missing = Station(), object(), self.settings, self.settings.MISSING
        heights = {north: 5, sentinel: 6}

        def find(one):
            return heights.get(one[0]), one[0] is s.MISSING, missing is s.MISSING

        wanted = [(5, False, True), (6, False, True), (None, True, True), (None, False, True)]
        self.assertEqual(mapped(find, [[north], [sentinel], [missing], [Station()]]), wanted)

    def test_an_object_that_changes_between_inputs_is_sent_as_it_was(self):
        config = self.settings.Config()

        def sweep():
            for config.depth in 1, 2:
                yield config

        self.assertEqual(mapped(lambda one: (one.depth, config.depth), sweep()), [(1, 2), (2, 2)])


class Definitions(Project):
    def test_nothing_next_to_the_script_hides_an_installed_package(self):
        def read():
            import colorsys

            from cloudpickle import CloudPickler

            return CloudPickler.__module__, colorsys.ONE_THIRD

        (self.outside / "colorsys.py").write_text("ONE_THIRD = 0")
        sys.path.append(str(self.outside))
        self.assertEqual(called(read), ("cloudpickle.cloudpickle", 1 / 3))

    def test_an_edited_module_is_refused(self):
        source = (
            "def outer(x):\n    return inner(x)\ndef inner(x):\n    if x:\n        x += 1\n    x *= 2\n    return x\n"
        )
        module = self.module("edited", source)
        for old, new in (
            ("2", "1000"),
            ("2", "2.0"),
            ("*=", "-="),
            ("    x *=", "        x *="),
            ("def inner", "def other"),
        ):
            (self.folder / "edited.py").write_text(source.replace(old, new))
            os.utime(self.folder / "edited.py", (0, hash(new) % 2**30))
            self.assertRaisesRegex(
                conun.CannotTravel, "edited.py has been edited since inner", conun.map, module.outer, []
            )
        (self.folder / "edited.py").write_text(f"# A comment changes nothing.\n{source}")
        self.assertEqual(called(module.outer, 1), 4)

    def test_an_edit_outside_of_functions_is_refused(self):
        self.enterContext(mock.patch.object(sys, "dont_write_bytecode", False))
        module = self.module("edited", "def scaled(x, by=2):\n    return x * by")
        self.assertEqual(warnings_of(module.scaled), "")
        (self.folder / "edited.py").write_text("def scaled(x, by=1000):\n    return x * by")
        words = "edited.py has been edited since it was imported"
        self.assertRaisesRegex(conun.ResultDiffers, words, conun.map, module.scaled, [1])
        # The cached bytecode may then be older than the import.
        with mock.patch.object(sys, "dont_write_bytecode", True):
            self.assertIn(words, warnings_of(module.scaled))

    def test_a_script_sends_what_it_has_loaded(self):
        source = "import conun, pathlib\nme = pathlib.Path(__file__)\ndouble = lambda x: x * 2\n"
        source += "me.write_text(me.read_text().replace('x * 2', 'x * 1000', 1))\n"
        script = self.folder / "script.py"
        script.write_text(source)
        loaded = runpy.run_path(str(script))
        self.assertRaisesRegex(conun.CannotTravel, "has been edited", conun.map, loaded["double"], [])
        script.write_text(f"{source}import sys\nsys.path += {sys.path}\nimport tasks\nprint(tasks.called(double, 3))")
        self.assertEqual(subprocess.check_output([sys.executable, script], text=True), "6\n")

    def test_type_hints_arrive_where_code_reads_them(self):
        @script_class
        @dataclasses.dataclass
        class Inner:
            size: int

        @script_class
        @dataclasses.dataclass
        class Options:
            rate: float
            sizes: list[int] | None
            inner: Inner
            data: numpy.ndarray

        class Span(typing.NamedTuple):
            start: int

        def read(count: int):
            rate, sizes, inner, data = [one.type for one in dataclasses.fields(Options)]
            hints = typing.get_type_hints(Span), read.__annotations__
            return (
                rate is float,
                sizes == list[int] | None,
                inner(1).size,
                data,
                hints == ({"start": int}, {"count": int}),
            )

        self.assertEqual(called(read, 1), (True, True, 1, "ndarray", True))

    def test_flags_come_back_in_every_combination(self):
        @script_class
        class Side(enum.Flag):
            LEFT, RIGHT, TOP = 1, 2, 4
            BOTH = 3

        @script_class
        class Bits(enum.IntFlag):
            ONE = 1

        def combine(side):
            return [side | Side.TOP, Side(0), ~side, Side["BOTH"], Bits.ONE | 8, {side | Side.RIGHT: 1}]

        self.assertEqual(repr(called(combine, Side.LEFT)), repr(combine(Side.LEFT)))

    def test_members_of_enums_keep_their_attributes_and_aliases(self):
        @script_class
        class Paper(enum.Enum):
            A4 = USUAL = (210, 297)

            def __init__(self, width, height):
                self.width, self._height = width, height

        @script_class
        class Coin(enum.Enum):
            def __new__(cls, value, label):
                made = object.__new__(cls)
                made._value_, made.label = value, label
                return made

            DIME = 10, "dime"

        got = called(lambda one: (one.width, one._height, Paper["USUAL"], Coin(10).label), Paper.A4)
        self.assertEqual(got, (210, 297, Paper.A4, "dime"))
        self.assertIn("cannot come back", str(called(lambda: re.IGNORECASE)))
