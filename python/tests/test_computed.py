"""Changes to variables that a module computes on import stop a job before it is posted."""

import contextlib
import datetime
import glob
import os
import tempfile
import types
import warnings
from pathlib import Path
from unittest import mock

from captures import Calls
from tasks import Project

import conun
from conun.errors import Caller

NATIVE = {"pool": "lab", "native": True, "base": "image"}
MODELS = """
    import functools, logging, os, threading
    import numpy, yaml

    class Network:
        def __init__(self):
            self.weights, self.lock = numpy.zeros(3, "i1, f8"), threading.Lock()

        def __call__(self):
            return self.weights

    LOG = logging.getLogger(__name__)
    NETWORK = Network()
    # A large object of a library.
    TABLE = yaml.ScalarToken(bytes(2**17), 0, 0, 0)
    WORDS = set(map(str, range(20)))
    POWER = functools.partial(pow, 2)
    FOLDER = os.path.join("data", "a")

    def use(_):
        return LOG, NETWORK(), TABLE.value, WORDS, POWER, FOLDER
"""


FOLDER = None


def listing(_):
    return FOLDER


def warnings_of(action):
    with warnings.catch_warnings(record=True, action="always") as caught:
        action()
    return [str(one.message) for one in caught]


class Computed(Project):
    def said(self, function, **options):
        return warnings_of(lambda: conun.map(function, [1], **NATIVE, **options))

    def test_a_native_job_names_just_the_changed_variables(self):
        models = self.module("models", MODELS)
        self.assertEqual(self.said(models.use), [])
        models.TABLE.plain, models.NETWORK.weights["f1"], models.FOLDER = 1, 0.5, "other"
        with self.assertRaises(conun.ResultDiffers) as caught:
            self.said(models.use)
        said = [text.partition(" differs from a new import")[0] for text in caught.exception.args]
        self.assertEqual(said, ["models.FOLDER", "models.NETWORK", "models.TABLE"])
        self.assertEqual(self.said(models.use, trial=False), [])

    def test_numpy_errors_that_tasks_would_not_raise_are_named(self):
        models = self.module("models", MODELS)
        with models.numpy.errstate(all="raise"):
            self.assertIn("numpy.seterr", "".join(self.said(models.use)))

    def test_print_options_that_tasks_would_lack_are_named(self):
        series = self.module("series", "import numpy, pandas\ndef use(n): return str(pandas.Series(numpy.ones(n)))")
        self.assertEqual(self.said(series.use), [])
        with series.numpy.printoptions(precision=2), series.pandas.option_context("display.precision", 2):
            self.assertIn("numpy.set_printoptions and pandas.set_option", "".join(self.said(series.use)))
            self.assertNotIn("settings", "".join(self.said(abs)))

    def test_a_path_on_this_machine_is_named(self):
        for folder, count in (Path.cwd(), 1), (os.getcwd(), 1), (Path("tables"), 0), ("/data", 0):
            function = types.FunctionType(listing.__code__, {"FOLDER": folder, "__name__": "__main__"})
            said = [text for text in self.said(function) if "FOLDER is a path on this machine" in text]
            self.assertEqual(len(said), count, folder)

    def said_by_executor(self, function, argument):
        calls = Calls(**NATIVE)
        calls.submit(function, argument)
        return "".join(calls.parcel().warnings)

    def test_an_executor_names_such_a_path_too(self):
        function = types.FunctionType(listing.__code__, {"FOLDER": Path.cwd(), "__name__": "__main__"})
        self.assertIn("FOLDER is a path on this machine", self.said_by_executor(function, 1))

    def test_a_search_of_an_unsent_folder_is_named(self):
        def in_code(number):
            return glob.glob(f"runs/{number}/*")

        with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
            os.makedirs("runs/1")
            self.assertIn("may look for runs/,", "".join(self.said(in_code, trial=False)))
            self.assertEqual(self.said(in_code, files=".", trial=False), [])
            for path in Path("runs/1"), os.path.abspath("runs"):
                self.assertIn(f"may look for {path},", self.said_by_executor(lambda one: os.path.exists(one), path))
            self.assertEqual(self.said_by_executor(lambda one: len(one), "runs/1"), "")

    def test_file_times_and_local_time_are_named(self):
        self.assertIn("times of files", self.said_by_executor(lambda one: os.path.getmtime(one), "a"))
        with mock.patch("time.timezone", 3600):
            self.assertIn("is UTC", self.said_by_executor(lambda one: datetime.datetime.fromtimestamp(one), 1))
            self.assertEqual(self.said_by_executor(lambda one: one.astimezone(datetime.UTC), 1), "")

    def test_counting_processors_is_named(self):
        self.assertIn("counts processors", self.said_by_executor(lambda one: one // os.cpu_count(), 8))

    def test_a_warning_that_is_caught_as_an_error_is_named(self):
        def fitting(one):
            try:
                return abs(one)
            except RuntimeWarning:
                return None

        self.assertIn("warning filters", self.said_by_executor(fitting, 1))

    def test_an_executor_compares_the_value_that_a_call_had(self):
        models, calls = self.module("models", MODELS), Calls(**NATIVE)
        models.WORDS.add("new")
        calls.submit(models.use, 1)
        models.WORDS.remove("new")
        with self.assertRaisesRegex(conun.ResultDiffers, "models.WORDS differs"):
            calls.options.warn_of(calls.parcel(), Caller())

    def test_a_large_object_that_changes_between_the_calls_of_a_job_is_named(self):
        models, calls = self.module("models", MODELS), Calls()
        calls.submit(models.use, 1)
        self.assertEqual(calls.parcel().differences, [])
        for models.TABLE.plain in 0, 1:
            calls.submit(models.use, 1)
        with self.assertRaisesRegex(conun.ResultDiffers, "^models.TABLE has changed since a call was submitted"):
            calls.options.warn_of(calls.parcel(), Caller())

    def test_importing_again_overwrites_no_file(self):
        log = self.folder / "log"
        module = self.module("logged", f"open({str(log)!r}, 'w').close()\nNAME = str(1)")
        log.write_text("kept")
        [said] = self.said(lambda _: module.NAME)
        self.assertRegex(said, "changes that you have made to logged.NAME.* unknown")
        self.assertEqual(log.read_text(), "kept")

    def test_importing_again_leaves_nothing_and_takes_no_fallback_for_a_change(self):
        self.enterContext(contextlib.chdir(self.folder))
        source = """
            import subprocess
            with open("imports.log", "a") as log:
                log.write("once")
            NAME = str(1)
            try:
                COMMIT = subprocess.check_output(["echo", "0a1b"])
            except OSError:
                COMMIT = b"unknown"
        """
        module = self.module("versioned", source)
        [said] = self.said(lambda _: (module.NAME, module.COMMIT))
        self.assertRegex(said, r"made to versioned.COMMIT\. .* unknown")
        self.assertEqual(Path("imports.log").read_text(), "once")

    def test_the_state_of_a_generator_is_no_change(self):
        source = "import scipy.stats\nNOISE = scipy.stats.norm()\ndef draw(_): return NOISE.rvs()"
        self.assertEqual(self.said(self.module("noisy", source).draw), [])

    def test_a_property_that_has_been_cached_is_no_change(self):
        source = """
            import functools
            class Grid:
                size = functools.cached_property(lambda self: 4)
            GRID = Grid()
            def area(_):
                return GRID.size**2
        """
        module = self.module("grids", source)
        self.assertEqual((module.area(0), self.said(module.area)), (16, []))
