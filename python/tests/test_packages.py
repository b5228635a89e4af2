"""Which installed packages a native job without a declaration gets."""

import contextlib
import io
import json
import os
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import numpy

import conun
from conun.imports import Need, third_party_imports
from conun.modules import imported_sources, own_modules
from conun.packages import packages_for
from conun.parcel import Parcel


class Packages(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.site = self.folder / "env/lib/python3/site-packages"
        self.enterContext(mock.patch.object(sys, "path", [str(self.folder), str(self.site), *sys.path]))
        self.enterContext(contextlib.chdir(self.folder))

    def install(self, name, *requires, files=None, origin=None):
        info = self.site / f"{name}-1.0.dist-info"
        info.mkdir(parents=True)
        lines = [f"Name: {name}", "Version: 1.0", *[f"Requires-Dist: {one}" for one in requires]]
        (info / "METADATA").write_text("\n".join(lines))
        (info / "RECORD").write_text("".join(f"{one},,\n" for one in files or [f"{name}/__init__.py"]))
        if origin:
            (info / "direct_url.json").write_text(json.dumps(origin))
        # File times are coarser than the pauses of a test.
        os.utime(self.site, (0, len(os.listdir(self.site))))

    def select(self, code, *flags):
        """For a function of an own module with this code."""
        (self.folder / "work.py").write_text(code)
        own = own_modules()
        imports = third_party_imports([("import work", False)], imported_sources(["import work"], own), own)
        return packages_for(imports, flags)

    def listed(self, code, field="isRequired"):
        packages = json.loads(self.select(code).write(self.folder).read_text())["packages"]
        return {one["name"]: one[field] for one in packages}

    def test_dependencies_and_installed_extras_come_along(self):
        requires = ["core[fast]>=1", 'mac; sys_platform == "darwin"', 'old; python_version < "3.99"']
        extras = ['better; extra == "better"', 'absent; extra == "better"', 'checker; extra == "tests"']
        self.install("fit_kit", *requires, *extras, files=["fit/__init__.py"])
        self.install("~it_kit", files=["fit/__init__.py"])
        self.install("core", "Fit.Kit", "turbo; extra == 'fast'", "checker; extra == 'other'")
        for name in "mac", "old", "better", "checker", "turbo", "unused":
            self.install(name)
        expected = {"fit-kit": True, "core": True, "turbo": True, "old": False, "better": False}
        self.assertEqual(self.listed("import os\nfrom fit.models import Line"), expected)

    def test_only_the_imported_part_of_a_namespace_is_taken(self):
        self.install("space_a", files=["space/a/__init__.py"])
        self.install("space_b", files=["space/b.cpython-311-darwin.so"])
        self.assertEqual(self.listed("from space import b"), {"space-b": True})
        self.assertEqual(self.listed("import space"), {"space-a": True, "space-b": True})
        self.assertRaisesRegex(conun.CannotTravel, r"provides space\.c", self.select, "import space.c")

    def test_a_missing_module_is_refused_only_if_every_task_imports_it(self):
        (self.folder / "helper.py").write_text("import later")
        self.assertRaisesRegex(conun.CannotTravel, "provides later.*No budget was used", self.select, "import helper")
        self.assertRegex(self.select("def plot():\n import helper").warnings[0], "provides later")
        for code in "try:\n import helper\nexcept ImportError:\n pass", "if TYPE_CHECKING:\n import later":
            self.assertEqual(self.select(code).warnings, [])
        self.assertEqual(self.select("import helper", "--base=image.tar").warnings, [])
        self.install("later")
        self.assertEqual(self.listed("import helper"), {"later": True})

    def test_packages_from_folders_and_repositories_are_not_taken_from_an_index(self):
        self.install("edited", files=["__editable___finder.py"], origin={"dir_info": {"editable": True}})
        self.install("forked", origin={"vcs_info": {}})
        self.install("zipped", origin={"url": "https://host.example/main.zip", "archive_info": {}})
        self.assertRaisesRegex(conun.CannotTravel, "source archive", self.select, "import zipped")
        self.install("user", "forked")
        self.install("built", origin={"url": "file:///built-1.0-py3-none-any.whl", "archive_info": {}})
        self.assertRaisesRegex(conun.CannotTravel, "edited was installed from a folder", self.select, "import edited")
        self.assertRaisesRegex(conun.CannotTravel, "user needs forked", self.select, "import user")
        self.assertEqual(self.listed("def plot():\n import user"), {})
        self.assertEqual(self.listed("import built", "url"), {"built": "file:///built-1.0-py3-none-any.whl"})

    def test_packages_of_conda_forge_have_their_names_there(self):
        (self.folder / "env/conda-meta").mkdir(parents=True)
        for name, channel in ("flame", "https://mirror.example/conda-forge/osx-arm64"), ("ours", "lab"):
            self.install(name, origin={"url": "file:///build/work", "dir_info": {}})
            files = [f"lib/python3/site-packages/{name}-1.0.dist-info/METADATA"]
            record = {"name": f"py{name}", "version": "1.0", "channel": channel, "files": files}
            (self.folder / f"env/conda-meta/py{name}-1.0-0.json").write_text(json.dumps(record))
        self.assertEqual(self.listed("import flame, ours", "conda"), {"flame": "pyflame==1.0", "ours": None})

    def test_a_declaration_takes_precedence(self):
        self.assertIsNone(self.select("import absent", "--requirements", "other.txt"))
        self.assertIsNone(self.select("import absent", "--no-requirements"))
        with mock.patch("__main__.__file__", str(self.folder / "work.py")):
            self.assertIsNone(self.select("# /// script\n# ///\nimport absent"))
        (self.folder / "requirements.txt").touch()
        self.assertIsNone(self.select("import absent"))

    def test_the_packages_of_inputs_count_and_are_printed_once(self):
        self.assertEqual(Parcel(len, [(numpy.ones(2),)], is_native=True).imports()["numpy"], Need.CERTAIN)
        with mock.patch("conun.packages.announced", set()), contextlib.redirect_stderr(io.StringIO()) as printed:
            for _ in range(2):
                conun.map(len, [numpy.ones(2)], native=True, pool="lab")
        self.assertEqual(printed.getvalue(), f"conun: packages, as installed here: numpy {numpy.__version__}\n")
