"""The files that functions write in a trusted lab."""

import contextlib
import os
import tempfile
import unittest
from pathlib import Path

import joblib
from jobs import executor

import conun


class WrittenFiles(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        os.mkdir("out")
        Path("all.log").write_text("earlier\n")

        def save(n):
            for name in f"square-{n}.txt", f"out/{n}.txt", f"data/{n}.txt":
                Path(name).parent.mkdir(exist_ok=True)
                Path(name).write_text(str(n * n))
            with open("all.log", "a") as log:
                print(n, file=log)
            return 12 // (4 - n)

        self.save = save

    def assert_written(self, n):
        texts = [Path(name).read_text() for name in (f"square-{n}.txt", f"out/{n}.txt", f"data/{n}.txt")]
        self.assertEqual(texts, [str(n * n)] * 3)

    def test_those_of_a_map_in_the_sandbox_are_there_with_each_result(self):
        for n, result in enumerate(conun.map(self.save, range(5), return_exceptions=True, progress=False)):
            self.assertIsInstance(result, int if n < 4 else conun.TaskFailed)
            self.assert_written(n)
        self.assertEqual(Path("all.log").read_text().split(), ["earlier", *"01234"])

    def test_so_are_those_of_native_calls(self):
        with executor(native=True) as pool:
            for n in 2, 3, 4:
                self.assertIsInstance(
                    pool.submit(self.save, n).exception(), ZeroDivisionError if n == 4 else type(None)
                )
                self.assert_written(n)
            pool.submit(Path("large").write_bytes, b"").result()
            pool.submit(lambda: Path("large").write_bytes(bytes(11 * 2**20))).result()
        self.assertEqual(Path("all.log").read_text().split(), ["earlier", *"234"])
        self.assertEqual([os.path.getsize("large"), len(os.listdir("data"))], [11 * 2**20, 3])

    def test_a_child_extends_a_sent_file_but_does_not_replace_an_excluded_one(self):
        Path("sent.txt").write_text("earlier\n")
        options = {"files": ".", "exclude_files": "*.log", "return_exceptions": True, "progress": False}
        commands = ["echo new >> sent.txt", "echo new >> all.log"]
        sent, excluded = conun.map(os.system, commands, native=True, **options)
        self.assertEqual([sent, type(excluded)], [0, conun.FilesNotPlaced])
        self.assertEqual([Path("sent.txt").read_text(), Path("all.log").read_text()], ["earlier\nnew\n", "earlier\n"])

    def test_and_those_of_joblib(self):
        with joblib.parallel_config("conun", native=True, progress=False, trial=False):
            self.assertEqual(joblib.Parallel()(joblib.delayed(self.save)(n) for n in (1, 2)), [4, 6])
        self.assert_written(1)
        self.assert_written(2)
