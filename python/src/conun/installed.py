"""Reads which packages are installed in this environment, without importing them."""

import dataclasses
import functools
import importlib.metadata
import json
import os
import re
import sys
from pathlib import Path
from typing import Any

from .modules import is_library

MODULE_FILE = re.compile(r"^([\w/]+?)(?:/__init__)?(?:\.[\w-]+)?\.(?:py|so|pyd),", re.MULTILINE)
REQUIREMENT = re.compile(r"\s*([\w.-]+)\s*(?:\[(.*?)\])?[^;]*(?:;(.*))?")
EXTRA = re.compile(r"""\bextra\s*==\s*["'](.*?)["']""")
OTHER_SYSTEM = re.compile(r"""==\s*["'](darwin|win32|windows|nt|emscripten)["']""", re.IGNORECASE)
CONDA_METADATA = re.compile(r'site-packages/([^/"]+\.(?:dist|egg)-info)')


def normalized(name: str) -> str:
    return re.sub(r"[-_.]+", "-", name).lower()


@dataclasses.dataclass(frozen=True)
class Dependency:
    name: str
    # The extras that it must have.
    extras: frozenset[str] = frozenset()
    # The extras of the depending package that ask for it. Empty if it is always needed.
    groups: frozenset[str] = frozenset()
    # Whether it has a marker that may not hold in a container.
    is_conditional: bool = False


def dependency_of(line: str) -> Dependency | None:
    """None if it is only for systems other than Linux."""
    match = REQUIREMENT.match(line)
    if match is None:
        return None
    name, extras, marker = match.groups("")
    if all(OTHER_SYSTEM.search(case) for case in marker.split(" or ")):
        return None
    return Dependency(
        normalized(name),
        frozenset(map(normalized, re.findall(r"[\w.-]+", extras))),
        frozenset(map(normalized, EXTRA.findall(marker))),
        bool(EXTRA.sub("", marker).strip()),
    )


class Package:
    """path: its metadata folder. conda_file: conda's record of it, if conda has installed it."""

    def __init__(self, path: Path, conda_file: Path | None) -> None:
        self.path = path
        self.name = normalized(path.stem.partition("-")[0])
        self._conda_file = conda_file
        self._distribution = importlib.metadata.PathDistribution(path)

    @functools.cached_property
    def version(self) -> str:
        return self._distribution.version

    @functools.cached_property
    def dependencies(self) -> list[Dependency]:
        return list(filter(None, map(dependency_of, self._distribution.requires or ())))

    @functools.cached_property
    def conda_spec(self) -> str | None:
        """None unless it is from conda-forge."""
        record = json.loads(self._conda_file.read_bytes()) if self._conda_file else {}
        is_public = "conda-forge" in str(record.get("channel")).split("/")
        return f"{record['name']}=={record['version']}" if is_public else None

    @property
    def wheel_url(self) -> str | None:
        """None unless it was installed from a wheel's path or URL."""
        url = str(self._origin.get("url"))
        return url if url.partition("?")[0].endswith(".whl") else None

    @property
    def is_from_source(self) -> bool:
        """Whether it came from a folder, repository or archive. An index may have other code under its name."""
        return (bool(self._origin) and not self.wheel_url) or not is_library(self.path.parent)

    def modules_in(self, root: str) -> frozenset[str]:
        """Its modules and regular packages at or below a top-level name."""
        if f"\n{root}/" in self._record or f"\n{root}." in self._record:
            return self._modules
        if self._record.strip() and not self.is_from_source:
            return frozenset()
        # Editable and system packages have no list of their files.
        names = (self._distribution.read_text("top_level.txt") or self.name.replace("-", "_")).split()
        return frozenset(names) & {root}

    @functools.cached_property
    def _record(self) -> str:
        return "\n" + (self._distribution.read_text("RECORD") or "")

    @functools.cached_property
    def _modules(self) -> frozenset[str]:
        return frozenset(path.replace("/", ".") for path in MODULE_FILE.findall(self._record))

    @functools.cached_property
    def _origin(self) -> dict[str, Any]:
        """See PEP 610. A package of conda names a folder on the machine that built it."""
        return {} if self._conda_file else dict(json.loads(self._distribution.read_text("direct_url.json") or "{}"))


class Installation:
    def __init__(self, folders: list[Path]) -> None:
        self.packages: dict[str, Package] = {}
        self._providers: dict[str, list[Package]] = {}
        # The CUDA version that conda has chosen its builds for.
        self.cuda: str | None = None
        for folder in folders:
            paths = [*sorted(folder.glob("*.dist-info")), *sorted(folder.glob("*.egg-info"))]
            records = self._conda_records(folder) if paths else {}
            for path in paths:
                # An interrupted upgrade leaves a folder that starts with "~", or has no metadata.
                if path.name[0] != "~" and (path.suffix == ".egg-info" or (path / "METADATA").is_file()):
                    package = Package(path, records.get(path.name))
                    self.packages.setdefault(package.name, package)

    def _conda_records(self, site: Path) -> dict[str, Path]:
        """By the names of the metadata folders that they list."""
        records: dict[str, Path] = {}
        for file in (one for prefix in site.parents[:3] for one in prefix.glob("conda-meta/*.json")):
            records.update(dict.fromkeys(CONDA_METADATA.findall(file.read_text("utf-8")), file))
            if file.name.startswith("cuda-version-"):
                self.cuda = file.name.split("-")[2]
        return records

    def providers(self, module: str) -> list[Package]:
        """The packages that an import loads. The dotted name may end in an attribute."""
        if module not in self._providers:
            parts = module.split(".")
            loaded = {".".join(parts[: last + 1]) for last in range(len(parts))}
            modules = {package: package.modules_in(parts[0]) for package in self.packages.values()}
            found = [package for package, names in modules.items() if names & loaded]
            # A namespace package has no file of its own.
            self._providers[module] = found or [
                package for package, names in modules.items() if any(one.startswith(f"{module}.") for one in names)
            ]
        return self._providers[module]


def installation() -> Installation:
    """It is read again after a folder of packages has changed, as by `%pip install`."""
    folders = [Path(entry).resolve() for entry in sys.path if os.path.isdir(entry or ".")]
    return read_installation(tuple((one, one.stat().st_mtime_ns if is_library(one) else 0) for one in folders))


@functools.lru_cache(maxsize=1)
def read_installation(stamped: tuple[tuple[Path, int], ...]) -> Installation:
    return Installation([folder for folder, _ in stamped])
