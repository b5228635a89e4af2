"""Puts the commands `conun` and `conun-worker` into a wheel that is built from a git address."""

import shutil
import subprocess
import tempfile
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface
from hatchling.metadata.plugin.interface import MetadataHookInterface

REPOSITORY = Path(__file__).resolve().parent.parent
BUILD_SCRIPT = REPOSITORY / "scripts" / "build-installation.mjs"


def includes_commands() -> bool:
    """A clone in use has its own commands in bin/, and a source archive has only the Python package."""
    is_fresh_clone = BUILD_SCRIPT.exists() and not (REPOSITORY / "node_modules").exists()
    return is_fresh_clone and all(shutil.which(name) for name in ("node", "npx"))


class Scripts(MetadataHookInterface):
    def update(self, metadata: dict[str, Any]) -> None:
        scripts = {"conun": "conun.launcher:run_conun", "conun-worker": "conun.launcher:run_worker"}
        metadata["scripts"] = scripts if includes_commands() else {}


class Commands(BuildHookInterface):
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        self._folder = tempfile.TemporaryDirectory(prefix="conun-wheel-")
        if not includes_commands():
            return
        subprocess.run(["node", BUILD_SCRIPT, self._folder.name], check=True)
        build_data["force_include"][self._folder.name] = "conun/_commands"
        # esbuild and the local chain are programs for this platform.
        build_data.update(pure_python=False, infer_tag=True)

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        self._folder.cleanup()
