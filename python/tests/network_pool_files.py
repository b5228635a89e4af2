"""Local files in the tasks of an executor."""

import tempfile
import unittest
from pathlib import Path

import conun


class PoolFiles(unittest.TestCase):
    def test_a_kept_process_gets_the_files_of_each_call_and_returns_large_results(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        contents = {"head": b">", "a b": b"a" * 11 * 2**20, "c": b"c", "d": b"d"}
        for name, content in contents.items():
            (folder / name).write_bytes(content)
        first, *others = (conun.File(folder / name) for name in contents)

        def load(path):
            global head
            head = path.read_bytes()

        with conun.Executor(initializer=load, initargs=(first,), pool="lab", native=True, private=True) as executor:
            results = list(executor.map(lambda path: head + path.read_bytes(), others))
        self.assertTrue(results == [b">" + Path(one).read_bytes() for one in others])
