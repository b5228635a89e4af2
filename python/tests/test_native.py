"""Options and tasks of jobs in containers."""

import dataclasses
import json
import os
import re
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import numpy
from captures import Calls, Scripts
from tasks import outputs_of, results_of

import conun
from conun.options import JobOptions
from conun.parcel import Parcel
from conun.receiving import answer_of
from conun.remote.descriptors import open_empty


def thirds():
    def noisy(count):
        os.write(1, b"a compiled library prints this\n")
        return numpy.arange(count, dtype="float32").reshape(1, -1) / 3, numpy.float64(0.5)

    return noisy


class Native(unittest.TestCase):
    def test_options_become_those_of_the_command(self):
        job = JobOptions.of(pool="lab", native=True, private=False, gpus=1, gpu_memory=8000, tolerance=0, disk=None)
        python = f"--python=3.{sys.version_info.minor}"
        self.assertEqual(
            job.flags, ["--pool=lab", "--native", "--gpus=1", "--gpu-memory=8000", "--tolerance=0", python]
        )
        self.assertIn("--platform=linux/arm64", JobOptions.of(pool="lab", native=True, platform="linux/arm64").flags)
        self.assertEqual(job.trial_seconds, 0)

    def test_models_are_a_list_or_text(self):
        for models, flags in (["a/b", "c/d"], ["--models=a/b,c/d"]), ("a/b", ["--models=a/b"]), ([], []):
            self.assertEqual(JobOptions.of(pool="lab", native=True, models=models).flags[2:-1], flags)
        self.assertRaisesRegex(TypeError, "add native=True", JobOptions.of, models=["a/b"])

    def test_models_of_the_header_reach_the_script_of_the_job(self):
        with tempfile.TemporaryDirectory() as name, mock.patch("__main__.__file__", f"{name}/work.py"):
            Path(name, "work.py").write_text("# /// script\n# [tool.conun]\n# models = [\n#  'a/b',\n# ]\n# ///\n")
            script, *_ = Parcel(len, [("",)], is_native=True).write(Path(name))
            self.assertIn('# tool.conun.models = ["a/b"]\n# ///', Path(script).read_text())

    def test_amounts_and_options_that_are_on_by_default_become_flags(self):
        job = JobOptions.of(step_price=1e-7, relay=False, keeper=True, prepaid=True, replicas=2)
        self.assertEqual(job.flags, ["--step-price=0.000000100000000000", "--no-relay", "--prepaid", "--replicas=2"])
        self.assertRaisesRegex(TypeError, "True or False", JobOptions.of, relay="no")
        self.assertRaisesRegex(TypeError, "a path or a list of paths", JobOptions.of, files=[1])

    def test_options_that_make_no_sense_are_refused_at_once(self):
        cases = [({"native": True}, "needs a pool"), ({"gpus": 1}, "add native=True"), ({"gpu": 1}, "no option gpu=")]
        for options, message in cases:
            with self.assertRaisesRegex(TypeError, message):
                conun.map(abs, [1], **options)
            with self.assertRaisesRegex(TypeError, message):
                conun.Executor(**options)

    def test_a_bad_confidence_is_refused_by_its_keyword(self):
        for bad in 99, 1, 0.49, True, float("nan"), "high":
            with self.assertRaisesRegex(ValueError, r"^confidence= must be a number from 0\.5 to 0\.999999"):
                conun.map(abs, [1], confidence=bad)
        self.assertRaisesRegex(ValueError, "not 99", conun.Executor, confidence=99)
        for good in 0.5, 0.999999:
            self.assertEqual(JobOptions.of(confidence=good).flags, [f"--confidence={good}"])

    def test_a_result_may_fill_the_disk_and_has_250_mib_beside_a_small_one(self):
        def limits(**options):
            flags = JobOptions.of(pool="lab", native=True, **options).map_flags
            return [one for one in flags if one.startswith("--max-output")]

        self.assertEqual(limits() + limits(disk=4096), [])
        self.assertEqual(limits(disk=100) + limits(options=["--disk", "100"]), ["--max-output=250"] * 2)
        self.assertEqual(limits(disk=100, max_output=1), ["--max-output=1"])

    def test_a_compiled_function_whose_type_has_no_module_name_is_sent(self):
        class Compiled:
            __module__ = property(lambda _: "numpy.random")

            def __reduce__(self):
                return int, ("3",)

        self.assertEqual(len(Parcel(abs, [(Compiled(),)], is_native=True).inputs), 1)
        Calls().submit(abs, Compiled())

    def test_a_generator_function_is_refused_at_once(self):
        def numbers(count):
            yield count

        with self.assertRaisesRegex(conun.CannotTravel, "return a list"):
            conun.map(numbers, [1], pool="lab", native=True)
        with conun.Executor(pool="lab", native=True) as executor:
            self.assertRaisesRegex(conun.CannotTravel, "return a list", executor.submit, numbers, 1)

    def test_a_value_that_needs_pickle_is_kept_for_attach(self):
        parcel = Parcel(lambda size: (re.compile("a+"), bytes(size)), [(1,), (2**23,)], is_native=True)
        trusting = dataclasses.replace(parcel.decoder, allow_pickle=True)
        outputs = outputs_of(parcel)
        self.assertEqual([outcome == "ok" for outcome, _ in outputs], [False, False])
        for size, output in zip([1, 2**23], outputs, strict=True):
            failure, _ = answer_of(0, *output, parcel.decoder)
            self.assertIn("A Pattern cannot come back", str(failure))
            self.assertIn("conun.attach(JOB, allow_pickle=True)", failure.__notes__[0])
            self.assertTrue(answer_of(0, *output, trusting)[0] == (re.compile("a+"), bytes(size)))

    def test_a_comparison_script_gets_floats_as_numbers(self):
        [(_, output)] = outputs_of(Parcel(thirds(), [(2,)], is_native=True), has_sections=False)
        self.assertRegex(output, rb'^conun-result \d+\n.*\["list",0.0,0.33333')

    def test_arrays_come_back_exactly_although_libraries_print(self):
        [(array, scalar)] = results_of(Parcel(thirds(), [(3,)], is_native=True))
        expected = numpy.arange(3, dtype="float32").reshape(1, -1) / 3
        numpy.testing.assert_array_equal(array, expected, strict=True)
        self.assertEqual((type(scalar), scalar), (numpy.float64, 0.5))

    def test_a_file_for_output_serves_another_task_only_if_it_is_empty_and_nothing_has_it_open(self):
        path = f"{self.enterContext(tempfile.TemporaryDirectory())}/output"
        with open(open_empty(path), "w") as earlier, open(open_empty(path), "w") as later:
            self.assertFalse(os.path.sameopenfile(earlier.fileno(), later.fileno()))
            later.write("text")
        with open(open_empty(path)) as latest:
            self.assertEqual(latest.read(), "")

    def test_a_task_gets_its_own_files_and_those_of_the_function(self):
        here = Path(__file__).parent
        common, own, initial = (conun.File(here / name) for name in ("tasks.py", "jobs.py", "programs"))

        def names(parcel):
            with tempfile.TemporaryDirectory() as folder:
                lines = Path(parcel.write(Path(folder))[2]).read_text().splitlines()
            return [[Path(name).name for name in json.loads(line)["files"]] for line in lines]

        def are_siblings(paths):
            return [one.parent == common.parent and one.is_relative_to("/in") for one in paths]

        parcel = Parcel(are_siblings, [([],), ([own],)], is_native=True)
        self.assertEqual(names(parcel), [["tasks.py"], ["jobs.py", "tasks.py"]])
        self.assertEqual(results_of(parcel), [[], [True]])
        calls = Calls(print, initial, pool="lab", native=True)
        calls.submit(are_siblings, [own])
        calls.submit(abs, 1)
        self.assertEqual(names(calls.parcel()), [["jobs.py", "programs", "tasks.py"], ["programs"]])
        self.assertRaisesRegex(conun.CannotTravel, "needs native=True", conun.map, str, [own])
        self.assertRaises(FileNotFoundError, conun.File, here / "missing")

    def test_a_file_that_is_rewritten_between_calls_is_refused(self):
        path = Path(self.enterContext(tempfile.TemporaryDirectory())) / "scratch"
        calls = Calls(pool="lab", native=True)
        for text in "1", "22":
            path.write_text(text)
            calls.submit(str, conun.File(path))
        self.assertRaisesRegex(conun.CannotTravel, "scratch has changed", calls.parcel)


class InnerPools(Scripts):
    def test_a_function_gives_definitions_of_the_script_to_a_process_pool(self):
        script = self.script("""
            import concurrent.futures, dataclasses, functools, multiprocessing

            @dataclasses.dataclass
            class Cube:
                volume: int

            @functools.cache
            def cube(x):
                return x**3

            def main(x):
                return Cube(cube(x))

            def cubes(n):
                with multiprocessing.Pool(2) as pool, concurrent.futures.ProcessPoolExecutor(1) as executor:
                    return pool.map(cube, range(n)), executor.submit(main, n).result().volume

            def cubes_in_sandbox(n):
                # The sandbox's pools run in the task's own process. Of CPython's methods, only a fork is like that.
                multiprocessing.set_start_method("fork")
                return cubes(n)
        """)
        calls = Calls(pool="lab", native=True)
        calls.submit(script.cubes, 3)
        maps = Parcel(script.cubes, [(3,)], is_native=True), Parcel(script.cubes_in_sandbox, [(3,)])
        for parcel in calls.parcel(), *maps:
            self.assertEqual(results_of(parcel), [([0, 1, 8], 27)])

    def test_the_first_call_of_a_kept_process_forks(self):
        script = self.script("""
            import multiprocessing

            def method():
                return multiprocessing.get_start_method()
        """)
        calls = Calls(pool="lab", native=True)
        calls.submit(script.method)
        self.assertEqual(results_of(calls.parcel()), ["fork"])

    def test_so_it_does_to_a_pool_of_new_interpreters_which_draw_different_numbers(self):
        script = self.script("""
            import concurrent.futures, dataclasses, multiprocessing, random

            dice = random.Random()

            @dataclasses.dataclass
            class Cube:
                volume: int

            def cube(x):
                return Cube(x**3), dice.random(), random.random()

            def cubes(work):
                with multiprocessing.get_context("spawn").Pool(1) as pool:
                    first = pool.apply(cube, [2])
                with concurrent.futures.ProcessPoolExecutor(1, multiprocessing.get_context("forkserver")) as executor:
                    second = executor.submit(work, 3).result()
                return first[0].volume, second[0].volume, len({*first[1:], *second[1:]})
        """)
        calls = Calls(script.cube, 1, pool="lab", native=True)
        calls.submit(script.cubes, script.cube)
        for parcel in calls.parcel(), Parcel(script.cubes, [(script.cube,)], is_native=True):
            self.assertEqual(results_of(parcel), [(8, 27, 4)])
