"""Without `seed=`, the random numbers of tasks follow the generators of this process."""

import random

import numpy
from captures import Calls, Scripts, in_one_process
from tasks import results_of
from test_trial import tried

import conun

SCRIPT = """
    import random, numpy
    dice, legacy, modern = random.Random(), numpy.random.RandomState(), numpy.random.default_rng()

    def draw_global(_):
        return random.random(), numpy.random.random()
"""


def parcel_of(function, **options):
    return conun.map(function, [0, 0], **options)._run._work


def by_map(function):
    return in_one_process(parcel_of(function))


def by_executor(function):
    calls = Calls()
    for index in range(2):
        calls.tasks[index] = [calls.capturer.capture((function, (0,), {}), is_unchanged=index > 0)]
    return in_one_process(calls.parcel())


class Seeds(Scripts):
    def setUp(self):
        super().setUp()
        self.own = self.script(SCRIPT)
        self.addCleanup(random.seed)
        self.addCleanup(numpy.random.seed)

    def assert_follows(self, function, seed):
        """seed: seeds the generator that the function uses, or with None leaves that to the system."""
        for run in by_map, by_executor:
            drawn = []
            for value in 42, 42, None:
                seed(value)
                drawn.append(run(function))
            first, again, unseeded = drawn
            self.assertEqual(first, again)
            self.assertEqual(len({*first, *unseeded, *run(function)}), 6)

    def test_a_seeded_program_repeats_and_its_maps_differ(self):
        self.assert_follows(lambda _: random.random(), random.seed)

    def test_each_global_generator_follows_only_its_own_seed(self):
        drawn = []
        for _ in range(2):
            random.seed()
            numpy.random.seed(42)
            drawn += by_map(self.own.draw_global)[:1]
        drawn += by_map(self.own.draw_global)[:1]
        of_python, of_numpy = zip(*drawn, strict=True)
        self.assertEqual((len(set(of_python)), of_numpy[0], len(set(of_numpy))), (3, of_numpy[1], 2))

    def test_generators_that_the_function_has(self):
        source = "import numpy, random\ndice = random.Random()\ndef draw(_): return dice.random()"
        module = self.module("rolling", source)
        self.assert_follows(module.draw, module.dice.seed)

    def test_each_kind_of_generator_gives_seeds_that_repeat_and_keeps_its_own_numbers(self):
        kinds = numpy.random.MT19937, numpy.random.PCG64, numpy.random.Philox, numpy.random.SFC64
        makers = [lambda seed, kind=kind: numpy.random.Generator(kind(seed)) for kind in kinds]

        def seeds_of(dice):
            # The generators' part comes last but one.
            return [conun.map(lambda _: dice.random(), [0]).seed >> 64 & 2**64 - 1 for _ in range(2)]

        for make in random.Random, numpy.random.RandomState, *makers:
            dice, untouched = make(42), make(42)
            self.assertEqual(seeds_of(dice), seeds_of(make(42)))
            self.assertEqual(len({*seeds_of(make(42)), *seeds_of(make(None)), *seeds_of(make(None))}), 6)
            for _ in range(700):
                self.assertEqual(dice.random(), untouched.random())

    def test_a_map_does_not_change_what_the_program_draws_next(self):
        random.seed(42)
        numpy.random.seed(42)
        conun.map(abs, [1])
        self.assertEqual((random.random(), numpy.random.random()), (0.6394267984578837, 0.3745401188473625))

    def test_a_generator_in_a_variable_that_is_not_sent_is_reseeded_in_its_place(self):
        source = """
            import random, threading
            MODEL = {"dice": random.Random(1), "lock": threading.Lock()}
            def draw(_):
                return MODEL["dice"].random()
        """
        module = self.module("locked", source)
        self.assert_follows(module.draw, module.MODEL["dice"].seed)
        parcel = parcel_of(module.draw)
        self.assertEqual([one.shown for one in tried(parcel).reports.values()], list(map(repr, results_of(parcel))))

    def test_the_seed_of_a_map_repeats_it(self):
        first = conun.map(self.own.draw_global, [0, 0])
        again = conun.map(self.own.draw_global, [0, 0], seed=first.seed)
        self.assertEqual(*[(one._run._work.inputs, one._run._choices.flags) for one in (first, again)])

    def test_an_explicit_seed_keeps_its_numbers(self):
        dice, calls = random.Random(3), Calls(seed=7)

        def draw(_):
            return [random.random(), numpy.random.random(), dice.random()]

        calls.submit(draw, 0)
        self.assertEqual(
            results_of(parcel_of(draw, seed=7))[1], [0.06980830125573978, 0.08839036562594882, 0.6212337701669169]
        )
        self.assertEqual(results_of(calls.parcel()), [[0.6961108658526495, 0.27937471301184014, 0.23796462709189137]])
