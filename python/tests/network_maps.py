"""Maps on the local network."""

import contextlib
import datetime
import io
import json
import logging
import os
import struct
import tempfile
import time
import traceback
import unittest
import warnings
from pathlib import Path
from unittest import mock

from nbclient import NotebookClient
from nbformat.v4 import new_code_cell, new_notebook

import conun

HERE = Path(__file__).parent
CELL = """
import conun, sys

def work(trial, span):
    print("seed", trial.seed)
    return everything(trial, span), 1 / (trial.seed - 2), sys.version_info[:2], Path("/data/shapes.py").exists()

good, bad = [one async for one in conun.map(work, *INPUTS, return_exceptions=True, files="shapes.py")]
assert good == (next(map(everything, *INPUTS)), -1, (3, 15), True), good
assert bad.index == 1 and "ZeroDivisionError" in str(bad), bad
"""


class Maps(unittest.TestCase):
    def refusal(self, kind, words, results):
        self.assertRaisesRegex(kind, words, list, results)
        self.assertIsNone(results.job)

    def test_a_notebook_sends_its_definitions_and_has_a_bar(self):
        notebook = new_notebook(cells=[new_code_cell((HERE / "definitions.py").read_text()), new_code_cell(CELL)])
        NotebookClient(notebook).execute(cwd=HERE)
        printed = [one.text for one in notebook.cells[1].outputs if one.get("name") == "stdout"]
        self.assertEqual("".join(printed), "seed 1\nseed 2\n")
        warned = [one.text for one in notebook.cells[1].outputs if one.get("name") == "stderr"]
        self.assertRegex("".join(warned), "(?s)ResultMayDiffer: Input 0.*here: .*workers: ")
        [widgets] = notebook.metadata.widgets.values()
        [bar] = [one["state"] for one in widgets["state"].values() if one["model_name"] == "FloatProgressModel"]
        self.assertEqual((bar["value"], bar["max"], bar["bar_style"]), (2, 2, "success"))

    def test_a_missing_package_is_told_though_no_tried_input_needs_it(self):
        def train(x):
            if x == 50:
                import torch

                return torch.ones(x)

        self.refusal(conun.CannotTravel, "'torch'", conun.map(train, range(100), return_exceptions=True))

    def test_a_task_that_uses_the_date_fails_with_the_remedy(self):
        def age(born):
            return datetime.date.today().year - born if born else None

        *others, last = conun.map(age, [0] * 20 + [1990], return_exceptions=True)
        self.assertEqual(others, [None] * 20)
        self.assertIsInstance(last, conun.TaskFailed)
        self.assertRegex("".join(traceback.format_exception(last)), "today's date.*Pass the date as an argument")
        self.refusal(conun.ResultDiffers, "(?s)today's date.*Pass the date", conun.map(age, [1990]))

    def test_a_function_may_print_and_log_the_date(self):
        def stamped(number):
            print(time.strftime("%H:%M:%S"), number)
            logging.info("%s", datetime.datetime.now())
            return number, time.time()

        with contextlib.redirect_stdout(io.StringIO()):
            [(number, reading)] = conun.map(stamped, [1], trial=False)
        self.assertEqual((number, type(reading)), (1, float))

    def test_warnings_come_before_payment_also_without_progress(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        Path(folder, "runs/.conun-results").mkdir(parents=True)
        Path(folder, "table.csv").touch()
        results = conun.map(lambda x: x * struct.calcsize("P"), [2**40], files=folder, progress=False, budget=1)
        with contextlib.redirect_stderr(io.StringIO()) as shown, warnings.catch_warnings():
            warnings.simplefilter("error", conun.ResultMayDiffer)
            self.refusal(conun.ResultMayDiffer, f"(?s){2**43}.*{2**42}.*32-bit", results)
        self.assertRegex(shown.getvalue(), r"^conun: warning: left out results.*runs")

    def test_a_secret_in_files_or_values_is_refused_until_it_is_excluded_or_allowed(self):
        folder, token = self.enterContext(tempfile.TemporaryDirectory()), "ghp_" + "a1" * 18
        Path(folder, ".env").write_text("KEY=1")
        self.refusal(conun.ConunError, r"\.env \(environment file\)", conun.map(abs, [1], files=folder))
        self.refusal(conun.ConunError, "likely secret", conun.map(lambda _: len(token), [1]))
        chosen = {"files": folder, "exclude_files": [".env"], "allow_secret": "inputs"}
        results = conun.map(lambda _: (len(token), os.path.exists("/data/.env")), [1], **chosen)
        self.assertEqual(list(results), [(40, False)])

    def test_another_result_stops_the_job_before_payment(self):
        self.refusal(conun.ResultDiffers, "(?s)here: +8.*workers: 4", conun.map(struct.calcsize, ["P"]))
        self.refusal(conun.ConunError, "2000|date", conun.map(lambda _: datetime.date.today().year, [0]))

    def test_slow_tasks_are_posted_first_and_compared_before_the_first_result(self):
        def slow(x):
            width = struct.calcsize("P")
            for _ in range(300_000_000 if width == 4 else 0):
                pass
            return x * width

        # Workers refuse that much memory, so only the trial computes.
        results = conun.map(slow, range(1, 21), options=["--memory", "2048"])
        with contextlib.redirect_stderr(io.StringIO()) as shown:
            self.assertRaisesRegex(conun.ResultDiffers, "(?s)Input 0.*here: +8.*workers: 4", next, iter(results))
        self.assertRegex(shown.getvalue(), "(?s)measuring continues.*job 0x")

    def test_a_function_that_writes_a_file_is_not_posted_to_strangers(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        results = conun.map(lambda x: Path("o.csv").write_text(x), ["ab"], progress=False)
        self.refusal(conun.TaskFailed, "wrote the file 'o.csv'.*Return the data", results)
        self.assertEqual(os.listdir(), [])

    def test_a_function_that_always_fails_is_not_posted(self):
        self.refusal(conun.TaskFailed, "ZeroDivisionError", conun.map(lambda x: 1 / x, [0]))

    def test_the_configured_network_is_taken_and_real_money_needs_a_budget(self):
        local = json.loads(Path(os.environ["CONUN_DATA_DIR"], "local-network.json").read_text())["local"]
        networks = Path(os.environ["CONUN_CONFIG_DIR"], "networks.json")
        networks.parent.mkdir(exist_ok=True)
        with networks.open("x") as file:
            json.dump({"real": local | {"playMoney": False}}, file)
        self.addCleanup(networks.unlink)
        with mock.patch.dict(os.environ, CONUN_NETWORK="real"):
            self.refusal(conun.ConunError, "budget=", conun.map(abs, [1]))

    def test_no_inputs_need_no_job(self):
        self.assertEqual(list(conun.map(abs, [], network="nowhere")), [])
        self.refusal(conun.ConunError, 'no network "nowhere"', conun.map(abs, [1], network="nowhere"))
