"""What the functions of an executor see of its initializer."""

import concurrent.futures
import statistics
import threading

from captures import Calls, Scripts, files_of, in_one_process
from tasks import results_of
from test_trial import tried

import conun
from conun.initializer import is_initializer_failure

NATIVE = {"native": True, "pool": 1, "seed": 1}
WORKER = """
    import random

    class Holder:
        model = None

    model = None
    hidden = None
    factor = 1
    cache = {}
    holder = Holder()

    def load(name):
        global model, dice, served
        model = Holder.model = holder.own = globals()["hidden"] = name
        cache["loads"] = cache.get("loads", 0) + 1
        dice, served = {"dice": random.Random(1)}, []

    def read():
        served.append(1)
        return [model + Holder.model + holder.own + hidden, cache["loads"], len(served), factor]

    def roll():
        return dice["dice"].random()
"""


class Initializers(Scripts):
    def assert_kept(self, module):
        calls = Calls(module.load, "m", **NATIVE)
        module.hidden = "stale"
        for module.factor in 2, 1:
            calls.submit(module.read)
        first = calls.parcel()
        module.model, module.factor = threading.Lock(), 3
        cache, holder, read = module.cache, module.holder, module.read
        calls.submit(lambda: [*read(), cache, holder.own, statistics.mean([1])])
        for _ in range(2):
            calls.submit(module.roll)
        second = calls.parcel()
        self.assertEqual(files_of(first), files_of(second))
        *seen, one, other = in_one_process(first, second)
        self.assertEqual(seen, [["mmmm", 1, 1, 2], ["mmmm", 1, 2, 1], ["mmmm", 1, 3, 3, {"loads": 1}, "m", 1]])
        self.assertNotEqual(one, other)
        self.assertEqual(first.warnings, [])
        self.assertIn("of the initializer has changed", second.warnings[0])

    def test_a_kept_process_has_the_variables_of_a_script_in_all_jobs(self):
        self.assert_kept(self.script(WORKER))

    def test_and_those_of_a_module(self):
        self.assert_kept(self.module("worker", WORKER))

    def test_what_a_task_changes_in_its_argument_does_not_reach_the_next(self):
        script = self.script("""
            START = [0]
            def load(*_):
                pass
            def step(weights, delta):
                weights[0] += delta * len(START)
                return weights
        """)
        for initargs in (), (script.START,):
            with self.subTest(initargs):
                calls = Calls(script.load, *initargs, **NATIVE)
                for delta in 1, 2, 3:
                    calls.submit(script.step, script.START, delta)
                self.assertEqual(in_one_process(calls.parcel()), [[1], [2], [3]])

    def test_what_it_assigns_changes_only_those_variables(self):
        source = """
            class Settings:
                scale = 1
            READY = False
            DEFAULTS = [1]
            CHOSEN = DEFAULTS
            def load(name):
                global READY, CHOSEN
                READY, CHOSEN = True, [2]
                setattr(Settings, name, 5)
        """
        module = self.module("worker", source)
        module.Settings.scale, calls = 2, Calls(module.load, "scale", **NATIVE)
        calls.submit(lambda flag=False, old=module.CHOSEN: [flag, old, module.CHOSEN, module.Settings.scale])
        self.assertEqual(in_one_process(calls.parcel()), [[False, [1], [2], 5]])

    def test_a_kept_process_keeps_classes_and_reseeds_generators_in_closures(self):
        script = self.script("""
            import dataclasses, enum, random
            class Color(enum.Enum):
                RED = 1
            @dataclasses.dataclass(frozen=True)
            class Key:
                color: Color = Color.RED
            class Plain:
                pass
            def load():
                global seen, draw
                seen, dice = set(), random.Random(1)
                draw = lambda: dice.random()
            def read():
                seen.add((Key(), Plain))
                return len(seen), hasattr(Plain, "added"), draw()
        """)
        calls = Calls(script.load, **NATIVE)
        script.Plain.added = 1
        calls.submit(script.read)
        del script.Plain.added
        calls.submit(script.read)
        parcel = calls.parcel()
        first, second = in_one_process(parcel)
        self.assertEqual((first[:2], second[:2]), ([1, True], [1, False]))
        self.assertEqual([one[2] for one in results_of(parcel)], [first[2], second[2]])

    def test_in_the_sandbox_it_runs_for_each_task_with_new_random_numbers(self):
        script = self.script(WORKER)
        calls = Calls(script.load, "m")
        for function in script.read, script.roll, script.roll:
            calls.submit(function)
        parcel = calls.parcel()
        seen, one, other = results_of(parcel)
        self.assertEqual((seen, parcel.keeps_process), (["mmmm", 1, 1, 1], False))
        self.assertNotEqual(one, other)
        self.assertEqual([report.shown for report in tried(parcel).reports.values()], [repr(seen), repr(one)])

    def test_without_one_a_process_is_kept_unless_its_data_is_large(self):
        for size, is_kept in (1000, True), (300_000, False):
            seen = [bytes(size)]
            calls = Calls(**NATIVE)
            for number in range(3):
                calls.submit(lambda one, seen=seen: seen.append(one) or len(seen), number)
            parcel = calls.parcel()
            self.assertEqual(parcel.keeps_process, is_kept)
            self.assertEqual(in_one_process(parcel) if is_kept else results_of(parcel), [2, 2, 2])

    def test_its_failure_differs_from_that_of_a_call(self):
        for text, wanted in ("x", True), ("1", False):
            calls = Calls(int, text)
            calls.submit(int, "x")
            self.assertEqual(is_initializer_failure(*results_of(calls.parcel())), wanted)

    def test_the_constructor_is_that_of_a_process_pool(self):
        state = None

        def assign():
            nonlocal state
            state = 1

        self.assertIsInstance(conun.Executor(4, None, abs, (1,), max_tasks_per_child=2), concurrent.futures.Executor)
        self.assertWarnsRegex(conun.ResultMayDiffer, "max_workers=1", conun.Executor, 1)
        self.assertRaisesRegex(ValueError, "greater than 0", conun.Executor, max_workers=0)
        self.assertRaisesRegex(ValueError, "max_tasks_per_child", conun.Executor, max_tasks_per_child=0)
        self.assertRaisesRegex(TypeError, "mp_context", conun.Executor, 4, abs, (1,))
        self.assertRaisesRegex(TypeError, "must be a callable", conun.Executor, initializer=1)
        self.assertRaisesRegex(conun.CannotTravel, "nonlocal state", conun.Executor, initializer=assign)
