"""What the caller learns of a task that has failed."""

import errno
import json
import os
import pickle
import traceback
import urllib.error
from unittest import mock

import numpy
from captures import Scripts
from tasks import Project, called

from conun.call import CallFuture
from conun.decoding import Decoder
from conun.delivery import Delivery
from conun.receiving import answer_of, with_local_errno
from conun.remote.raising import description_of


class Failures(Project):
    def test_lines_are_right_after_statements_that_share_one(self):
        source = """def make():
            def divide(x):
                if x: x = 1; x = 2
                try: x += 0
                except OSError: pass
                return 1 / x
            return divide"""
        self.assertIn("line 6, in divide", str(called(self.module("packed", source).make(), 0)))

    def test_a_missing_file_and_an_early_exit_are_explained(self):
        self.assertIn('that path begins, such as files="."', called(open, "prices/a.csv").__notes__[0])
        self.assertIn("exited without a result", str(called(os._exit, 0)))

    def test_a_missing_network_is_explained(self):
        source = "def fetch(why): raise OSError(-2, why)"
        failure = called(self.module("fetching", source).fetch, "Name or service not known")
        self.assertIn("tasks have none", failure.__notes__[0])


RAISING = """
    import errno, json, subprocess, threading, urllib.error, xml.etree.ElementTree
    import numpy

    class Dry(Exception):
        __slots__ = ("well",)
        def __init__(self, well):
            self.well = well
        def __str__(self):
            return f"well {self.well}"

    class Locked(Exception):
        def __str__(self):
            return f"locked: {self.lock.locked()}"

    def noted():
        error = ValueError("dry well")
        error.add_note("sample 4")
        raise error

    def caused():
        try:
            try:
                {}["key"]
            except KeyError:
                1 / 0
        except ZeroDivisionError as error:
            raise RuntimeError("failed", error) from error

    def local():
        class Local(ValueError):
            pass
        raise Local("inner")

    def locked():
        error = Locked()
        error.lock, error.code = threading.Lock(), 3
        raise error

    def throw(error):
        raise error

    def caught(function):
        try:
            function()
        except Exception as error:
            return error

    def throw_all():
        raise ExceptionGroup("all", list(map(caught, CASES.values())))

    CASES = {
        "tool": lambda: throw(subprocess.CalledProcessError(3, ["tool"], b"out")),
        "slots": lambda: throw(Dry(4)),
        "note": noted,
        "module": lambda: __import__("not_" + "installed"),
        "rename": lambda: __import__("os").rename("missing", "other"),
        "cause": caused,
        "group": lambda: throw(ExceptionGroup("both", [Dry(1), ExceptionGroup("inner", [KeyError(2)])])),
        "unicode": lambda: b"\\xff".decode(),
        "xml": lambda: xml.etree.ElementTree.fromstring("<a"),
        "syntax": lambda: compile("1 +", "/dev/zero", "eval"),
        "axis": lambda: numpy.ones(2).sum(axis=3),
        "http": lambda: throw(urllib.error.HTTPError("http://a", 404, "Not Found", None, None)),
        "local": local,
        "locked": locked,
    }
"""


class Library(Exception):
    """Stands for an installed class whose methods would act on a stranger's data."""

    def __str__(self):
        raise AssertionError

    __repr__ = __getattr__ = __bool__ = __eq__ = __del__ = __str__


def original_of(written):
    return answer_of(0, "exit code 1", json.dumps([written, "x", ""]).encode(), Decoder(set(), {}))[0].original


class Exceptions(Scripts):
    def test_they_keep_their_type_and_fields(self):
        script = self.script(RAISING)
        failure = called(script.throw_all)
        got = dict(zip(script.CASES, failure.original.exceptions, strict=True))
        for name, case in script.CASES.items():
            error, wanted = got[name], script.caught(case)
            self.assertEqual(type(error).__name__, type(wanted).__name__)
            self.assertEqual(type(error) is type(wanted), name not in ("axis", "http", "local", "locked"), name)
            self.assertEqual(str(error), str(wanted).replace("(zero,", "(zero>,"))
            traceback.format_exception(error)
        self.assertEqual((got["tool"].returncode, got["tool"].cmd, got["tool"].stdout), (3, ["tool"], b"out"))
        self.assertEqual((got["slots"].well, got["note"].__notes__), (4, ["sample 4"]))
        self.assertEqual((got["module"].name, got["unicode"].start, got["xml"].position), ("not_installed", 0, (1, 0)))
        rename, cause = got["rename"], got["cause"].__cause__
        self.assertEqual((rename.errno, rename.filename, rename.filename2), (errno.ENOENT, "missing", "other"))
        self.assertEqual((type(cause), repr(cause.__context__)), (ZeroDivisionError, "KeyError('key')"))
        self.assertIs(got["cause"].args[1], cause)
        self.assertEqual(repr(got["group"].subgroup(KeyError).exceptions[0].exceptions), "(KeyError(2),)")
        for name, kind in ("axis", numpy.exceptions.AxisError), ("http", urllib.error.HTTPError), ("local", ValueError):
            self.assertIsInstance(got[name], kind)
        self.assertEqual((got["axis"].axis, got["http"].code, got["http"].reason), (3, 404, "Not Found"))
        self.assertEqual(got["locked"].code, 3)
        self.assertIn("cannot come back from the task: lock.", got["locked"].__notes__[0])
        self.assertEqual(str(pickle.loads(pickle.dumps(got["local"]))), "inner")

    def test_the_traceback_of_the_task_ends_the_chain_of_causes(self):
        failure, future = called(self.script(RAISING).caused), CallFuture(None)
        Delivery(False, False).deliver(future, failure)
        self.assertIsInstance(future.exception().__cause__, ZeroDivisionError)
        self.assertIs(future.exception().__cause__.__cause__, failure)

    def test_the_numbers_of_another_system_arrive_as_those_of_this_one(self):
        def raised(function):
            try:
                function()
            except OSError as error:
                with mock.patch.dict(errno.errorcode, {44: "ENOENT"}):
                    return original_of(description_of(error, set()))

        def throw(*arguments):
            raise OSError(*arguments)

        def spell_out():
            raise OSError(44, "a number of the requester's machine")

        error = raised(lambda: throw(44, os.strerror(44), "a.txt"))
        self.assertEqual((error.errno, str(error)), (2, f"[Errno 2] {os.strerror(2)}: 'a.txt'"))
        words = with_local_errno("FileNotFoundError: [Errno 44] No such file", error)
        self.assertEqual(words, "FileNotFoundError: [Errno 2] No such file")
        self.assertEqual((raised(lambda: throw(44, "passed on")).errno, raised(spell_out).errno), (2, 44))

    def test_no_method_of_an_installed_class_runs_by_itself(self):
        written = description_of(ValueError("text"), set())
        forged = json.loads(json.dumps(written).replace('"builtins", "ValueError"', f'"{__name__}", "Library"'))
        error, future = original_of(forged), CallFuture(None)
        future.fail(error)
        self.assertRaisesRegex(Library, "^text$", future.result)
        self.assertIn("Library: text", traceback.format_exception(error)[-1])

    def test_a_stranger_cannot_set_the_fields_that_compiled_code_relies_on(self):
        error = UnicodeDecodeError("utf-8", b"a", 0, 1, "bad")
        vars(error).update(object=1, start=99)
        self.assertEqual(original_of(description_of(error, set())).object, b"a")
