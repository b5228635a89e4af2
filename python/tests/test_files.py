"""What is published of the requester's folders."""

import contextlib
import io
import sys
import tempfile
from pathlib import Path

from tasks import Project, called

from conun import CannotTravel
from conun.display import Display
from conun.options import JobOptions
from conun.parcel import Parcel


class Files(Project):
    def setUp(self):
        super().setUp()
        (self.outside / "private").mkdir()
        (self.outside / "private/__init__.py").write_text("KEY = 7")
        (self.folder / "inner").mkdir()
        (self.folder / "inner/a.txt").write_text("a")

    def published(self, part, function=abs):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        Parcel(function, []).write(folder)
        return sorted(path.relative_to(folder / part).as_posix() for path in (folder / part).rglob("*.*"))

    def test_small_functions_with_the_same_imports_make_the_same_program(self):
        def program_of(function, tasks=1):
            folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
            Parcel(function, [(1,)] * tasks).write(folder)
            files = [*folder.glob("program/**/*.py"), *folder.glob("data/*")]
            return {path.relative_to(folder): path.read_bytes() for path in files}

        small, medium, large = 7, bytes(30_000), bytes(40_000)
        usual = program_of(lambda x: x)
        self.assertEqual(program_of(lambda x: x + small), usual)
        self.assertEqual(program_of(lambda x: x + len(medium)), usual)
        self.assertNotEqual(program_of(lambda x: x + len(medium), tasks=200), usual)
        self.assertNotEqual(program_of(lambda x: x + len(large)), usual)
        self.assertEqual([called(lambda x: x + len(medium), 1), called(lambda x: x + len(large), 1)], [30_001, 40_001])

    def test_the_command_gets_the_named_paths_themselves(self):
        (self.folder / "again").symlink_to("inner")
        files = JobOptions.of(files=[self.folder / "again", self.folder / "inner/a.txt"]).files
        arguments = Parcel(abs, [], files).write(Path(self.enterContext(tempfile.TemporaryDirectory())))
        wanted = [f"--files={self.folder}/again", f"--files={self.folder}/inner/a.txt"]
        self.assertEqual([one for one in arguments if one.startswith("--files")], wanted)
        self.assertRaises(FileNotFoundError, JobOptions.of, files=[self.folder / "missing"])

    def test_own_requirements_are_not_given_twice(self):
        for flags in ["--requirements", "mine.txt"], ["--no-requirements"]:
            parcel = Parcel(abs, [])
            JobOptions.of(options=flags).warnings_of(parcel)
            self.assertNotIn("--requirements", parcel.write(Path(self.enterContext(tempfile.TemporaryDirectory()))))

    def test_modules_behind_links_are_refused_only_if_they_are_imported(self):
        (self.folder / "linked.py").symlink_to("../private/__init__.py")
        (self.folder / "private").symlink_to("../private")
        (self.folder / "inner/__init__.py").write_text("from . import part")
        (self.folder / "inner/part.py").symlink_to("../../private/__init__.py")
        self.assertNotIn("linked.py", self.published("program"))
        for name in "linked", "private", "inner":
            user = self.module(f"uses_{name}", f"def key():\n    import {name}\n    return {name}.KEY")
            self.assertRaisesRegex(
                CannotTravel, f"project/{name}.* through a link", self.published, "program", user.key
            )
        sys.path.append(str(self.outside))
        self.assertEqual(called(sys.modules["uses_private"].key), 7)

    def test_warnings_are_shown_without_progress(self):
        with contextlib.redirect_stderr(io.StringIO()) as shown:
            display = Display(False)
            job = display.begin(1)
            for note in "packing", "warning: skipped links", "plan\n\ntask 3 failed", "warning: posting anyway":
                display.command_note(job, note, "plan" if note.startswith("plan") else None)
            self.assertNotIn("posting anyway", shown.getvalue())
            display.posted(job, "0x1")
        self.assertRegex(shown.getvalue(), "(?s)^conun: warning: skipped links.*posting anyway.*task 3 failed")
