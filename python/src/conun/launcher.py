"""Finds and starts the commands `conun` and `conun-worker`."""

import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path

from .errors import ConunError

# Exists only if pip built the commands along with this package: see hatch_build.py.
_INCLUDED = Path(__file__).parent / "_commands"


def _included(name: str) -> list[str]:
    node = shutil.which("node")
    if node is None:
        raise ConunError(f"`{name}` needs Node 20 or newer on the PATH: install it from https://nodejs.org.")
    return [node, str(_INCLUDED / f"{name}.mjs")]


def find_command() -> list[str]:
    """The words that start `conun`: CONUN_COMMAND, or the one in this package, or the one on the PATH."""
    chosen = os.environ.get("CONUN_COMMAND")
    if not chosen and _INCLUDED.is_dir():
        return _included("conun")
    program = shutil.which(chosen or "conun")
    if program is None:
        raise ConunError(
            "The command `conun` was not found: install it (docs/start/install.md), or set CONUN_COMMAND. "
            "pip includes it only when it installs from a git address, with Node 20 or newer and npm on the PATH."
        )
    return [program]


def _run(name: str) -> None:
    try:
        words = [*_included(name), *sys.argv[1:]]
    except ConunError as error:
        sys.exit(str(error))
    if os.name == "posix":
        os.execv(words[0], words)
    # Windows cannot replace a process. Ctrl-C reaches the child, which decides when to end.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    sys.exit(subprocess.call(words))


def run_conun() -> None:
    _run("conun")


def run_worker() -> None:
    _run("conun-worker")
