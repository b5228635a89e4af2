"""Chooses the packages of a native job that declares none: those that it needs, at the versions installed here."""

import dataclasses
import json
import re
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path

from .errors import CannotTravel
from .imports import Need, root_of
from .installed import Dependency, Installation, Package, installation
from .modules import is_library

# The command knows the list by this name: see sdk/src/node/images/installed.ts.
LIST_FILE = "conun-installed.json"
HEADER = re.compile(rb"^(\xef\xbb\xbf)?# /// script\s*$", re.MULTILINE)
# Extras that are for a package's developers, or need a screen.
UNUSED_EXTRA = re.compile(
    r"test|^dev|^docs?\b|^documentation|lint|^typ|mypy|check|bench|example|build|maint|quality|^(all|full|complete)$"
    r"|notebook|jupyter|ipython|interactive|clipboard|qt|gui"
)
# What packages use if it is installed, and do not declare.
UNDECLARED = {"torch": ["numpy"], "scikit-learn": ["pandas"]}
DECLARE = "list the packages in the script's PEP 723 header or in requirements.txt"

announced: set[str] = set()

# These options take the place of the project's requirements.
PACKAGE_FLAGS = {"--env", "--requirements", "--no-requirements"}


def project() -> Path:
    """Where the command looks for requirements: the requester's script, or a notebook's folder."""
    script = Path(getattr(sys.modules.get("__main__"), "__file__", None) or "")
    is_own = script.suffix == ".py" and script.is_file() and not is_library(script.resolve().parent)
    return script.resolve() if is_own else Path.cwd()


def is_declared(place: Path) -> bool:
    if place.is_dir():
        return (place / "requirements.txt").is_file()
    return bool(HEADER.search(place.read_bytes())) or is_declared(place.parent)


@dataclasses.dataclass
class Selection:
    # Each with whether tasks cannot do without it.
    packages: dict[Package, bool]
    warnings: list[str]
    cuda: str | None
    # A base image brings its own packages, and the command only compares the versions.
    has_base: bool

    def announce(self) -> None:
        """Prints the versions, unless this process has printed the same ones."""
        text = ", ".join(sorted(f"{one.name} {one.version}" for one in self.packages))
        if text and text not in announced and not self.has_base:
            announced.add(text)
            print(f"conun: packages, as installed here: {text}", file=sys.stderr)

    def write(self, folder: Path) -> Path:
        packages = [
            {
                "name": one.name,
                "version": one.version,
                "metadata": str(one.path),
                "isRequired": self.packages[one],
                "url": one.wheel_url,
                "conda": one.conda_spec,
            }
            for one in sorted(self.packages, key=lambda one: one.name)
        ]
        path = folder / LIST_FILE
        path.write_text(json.dumps({"packages": packages, "cuda": self.cuda}))
        return path


def packages_for(imports: Mapping[str, Need], flags: Sequence[str]) -> Selection | None:
    """None if the job declares its packages. flags: those of the command."""
    given = {flag.partition("=")[0] for flag in flags}
    if given & PACKAGE_FLAGS or is_declared(project()):
        return None
    return select(imports, installation(), has_base="--base" in given)


def select(imports: Mapping[str, Need], installed: Installation, has_base: bool = False) -> Selection:
    selection = Selection({}, [], installed.cuda, has_base)

    def report(problem: str, advice: str, is_required: bool) -> None:
        if is_required:
            raise CannotTravel(f"{problem}. {advice}. No budget was used.")
        if (warning := f"{problem}, so tasks cannot import it. {advice}.") not in selection.warnings:
            selection.warnings.append(warning)

    roots: dict[Package, bool] = {}
    for module, need in imports.items():
        providers = installed.providers(real_name(module))
        for package in providers:
            roots[package] = roots.get(package, False) or need is Need.CERTAIN
        if not providers and not has_base and (need > Need.TRIED or module in sys.modules):
            report(f"No installed package provides {module}", f"Install it, or {DECLARE}", need is Need.CERTAIN)
    if has_base:
        selection.packages = roots
        return selection

    for package in [one for root in roots for one in optional_packages(root, installed)]:
        roots.setdefault(package, False)
    for root, is_required in roots.items():
        needed = with_dependencies(root, installed)
        if source := next((one for one in needed if one.is_from_source), None):
            subject = root.name if source is root else f"{root.name} needs {source.name}, which"
            advice = f"Install {source.name} from a wheel (`pip wheel` builds one), or {DECLARE}"
            report(f"{subject} was installed from a folder, repository or source archive", advice, is_required)
            continue
        for package, is_certain in needed.items():
            selection.packages[package] = selection.packages.get(package, False) or (is_required and is_certain)
    return selection


def real_name(module: str) -> str:
    """Some packages also register a module under a second name."""
    spec = getattr(sys.modules.get(root_of(module)), "__spec__", None)
    return spec.name + module.removeprefix(root_of(module)) if spec else module


def optional_packages(package: Package, installed: Installation) -> list[Package]:
    """The installed packages of its extras. Without them it may take a fallback, and give other results."""
    names = [one.name for one in package.dependencies if not all(map(UNUSED_EXTRA.search, one.groups))]
    return [installed.packages[one] for one in [*names, *UNDECLARED.get(package.name, ())] if one in installed.packages]


def with_dependencies(root: Package, installed: Installation) -> dict[Package, bool]:
    """Each with whether it is needed on every system."""
    found: dict[Package, bool] = {}
    queue = [(Dependency(root.name), True)]
    for wanted, is_certain in queue:
        if package := installed.packages.get(wanted.name):
            found[package] = found.get(package, False) or is_certain
            for one in package.dependencies:
                entry = one, is_certain and not one.is_conditional
                if (not one.groups or one.groups & wanted.extras) and entry not in queue:
                    queue.append(entry)
    return found
