"""What tasks print, warn of and log."""

import contextlib
import ctypes
import io
import logging
import subprocess
import sys
import unittest
import warnings
from unittest import mock

import joblib
from tasks import outputs_of

from conun.decoding import Decoder
from conun.errors import Caller
from conun.messages import Messenger
from conun.parcel import Parcel
from conun.receiving import answer_of
from conun.remote.capturing import MAX_CHARACTERS
from conun.sklearn_loops import why_local


def shown(messages, decoder=None):
    with contextlib.redirect_stdout(io.StringIO()) as out, contextlib.redirect_stderr(io.StringIO()) as error:
        Messenger(decoder or Decoder(set(), {}), Caller()).show(messages)
    return out.getvalue(), error.getvalue()


def messages_of(function, **options):
    parcel = Parcel(function, [()], **options)
    return answer_of(0, *outputs_of(parcel)[0], parcel.decoder)[1], parcel.decoder


class Messages(unittest.TestCase):
    def test_streams_arrive_also_from_a_failed_task(self):
        def fail():
            print("out")
            print("10%\r100%\x1b", file=sys.stderr)
            sys.stderr.buffer.write(b"bytes\n")
            raise ValueError

        self.assertEqual(shown(*messages_of(fail)), ("out\n", "100%\nbytes\n"))

    def test_libraries_and_child_processes_are_heard_in_a_container(self):
        def noisy():
            ctypes.CDLL(None).puts(b"from C")
            subprocess.run(["/bin/sh", "-c", "echo child >&2"], stderr=sys.stderr)

        self.assertEqual(shown(*messages_of(noisy, is_native=True)), ("from C\n", "child\n"))

    def test_filters_see_warnings(self):
        class Slow(DeprecationWarning):
            pass

        def warn():
            class Unknown(RuntimeWarning):
                pass

            for kind in Slow, Slow, Unknown:
                warnings.warn("no convergence", kind, stacklevel=1)

        answer = messages_of(warn)
        with warnings.catch_warnings(record=True, action="always") as caught:
            shown(*answer)
            warnings.filterwarnings("ignore", "no conv", module=__name__)
            shown(*answer)
            warnings.simplefilter("error", Slow)
            self.assertRaises(Slow, shown, *answer)
        self.assertEqual([one.category for one in caught], [Slow, RuntimeWarning])
        self.assertEqual(caught[0].filename, "<test_messages.py>")

    def test_records_follow_the_callers_levels(self):
        def log():
            logging.getLogger("solver").debug("hidden")
            logging.getLogger("other").info("hidden")
            logging.getLogger("solver.step").info("%d%%", 5, extra={"case": 3})
            logging.getLogger("solver").error("failed", exc_info=KeyError(1))

        with self.assertLogs("solver", "INFO") as logs:
            self.assertEqual(shown(*messages_of(log)), ("", ""))
        self.assertEqual(logs.output, ["INFO:solver.step:5%", "ERROR:solver:failed\nKeyError: 1"])
        self.assertEqual((logs.records[0].case, logs.records[0].funcName), (3, "log"))

    def test_the_tasks_configuration_applies_if_the_caller_has_none(self):
        answer = messages_of(lambda: logging.basicConfig(level="INFO", format="> %(message)s") or logging.info("hi"))
        with mock.patch.object(logging.root, "handlers", []):
            self.assertEqual(shown(*answer), ("", "> hi\n"))
        with self.assertLogs(level="INFO"):
            self.assertEqual(shown(*answer), ("", ""))

    def test_a_flood_is_cut_and_hides_no_warning(self):
        messages, _ = messages_of(lambda: (sys.stderr.write("@" * 10**6), warnings.warn("late", stacklevel=1)))
        self.assertLess(len(str(messages)), MAX_CHARACTERS + 1000)
        with self.assertWarnsRegex(UserWarning, "late"):
            self.assertIn("standard error is left out", shown(messages)[1])

    def test_a_workers_notice_is_shown_once(self):
        self.assertEqual(shown([["notice", "Slow."]] * 2), ("", "conun: a worker reports: Slow.\n"))

    def test_malformed_messages_are_skipped(self):
        malformed = [
            1,
            [],
            ["stdin", "x"],
            ["cut", []],
            ["log", "x", {}, {}, []],
            ["warning", "x", [], "f", 9**99, "m"],
        ]
        self.assertEqual(shown(malformed), ("", ""))
        with self.assertWarns(UserWarning):
            shown([["warning", "x", [1, ["builtins", "SystemExit"], ["conun.errors", "ResultReplaced"]], "f", 1, "m"]])


class LocalLoops(unittest.TestCase):
    def test_a_loop_that_stays_local_says_so_once(self):
        with contextlib.redirect_stderr(io.StringIO()) as error, joblib.parallel_config("conun"):
            for _ in range(2):
                self.assertEqual(joblib.Parallel(prefer="threads")([joblib.delayed(abs)(-1)]), [1])
        self.assertRegex(error.getvalue(), r"\Aconun: the loop in test_messages.* it prefers threads\n\Z")

    def test_only_loops_that_return_models_need_allow_pickle(self):
        self.assertIsNone(why_local("sklearn.inspection._permutation_importance", "any", False, False, False, True))
        self.assertIn("allow_pickle", why_local("sklearn.feature_selection._rfe", "fit", False, True, False))
        self.assertIsNone(why_local("sklearn.feature_selection._rfe", "fit", False, False, True))
        self.assertIn("n_jobs", why_local("sklearn.ensemble._forest", "fit", True, False, True))
        self.assertIn("a step", why_local("sklearn.multiclass", "partial_fit", False, True, True))
