"""A task in a container."""

import contextlib
import functools
import importlib
import os
import sys
from collections.abc import Callable, Iterator
from typing import IO, Any

from . import bundle, task
from .capturing import messages, show_all_live
from .descriptors import Descriptors, SharedDescriptors, create_files, flush
from .journal import Journal
from .loading import load_definitions, preload
from .script_names import find_definition, prefer_fork
from .writing import writes

ENCODERS = {"logging": "logs", "numpy": "arrays", "pandas": "frames", "scipy.sparse": "sparse", "torch": "tensors"}
# Names the task's standard input, which is a file, for the processes that it starts.
INPUT_VARIABLE = "CONUN_TASK_INPUT"
# A task that is its child runs in a fork.
_setup_process = os.getpid()


@contextlib.contextmanager
def setup(script: str) -> Iterator[None]:
    """Around the imports, which run once for all tasks of a container. What they print goes to standard error."""
    reserved = os.dup(1)
    os.dup2(2, 1)
    writes.watch()
    yield
    preload(script)
    import_encoders()
    task.own_names()
    create_files()
    flush()
    os.dup2(reserved, 1)
    os.close(reserved)


def import_encoders() -> None:
    """Otherwise each task would compile them."""
    from . import reducing, splitting  # noqa: F401

    for library, module in ENCODERS.items():
        if library in sys.modules:
            with contextlib.suppress(ImportError, AttributeError):  # a module of the requester's with that name
                importlib.import_module(f".{module}", __package__)


@functools.cache
def reserve_stdout() -> int:
    """Libraries and child processes print to descriptor 1, where they would corrupt the result. Returns its copy."""
    reserved = os.dup(1)
    os.dup2(2, 1)
    return reserved


def main(script: str) -> None:
    """A kept process calls it for each task."""
    show_all_live()
    prefer_fork()
    os.environ[INPUT_VARIABLE] = f"/proc/{os.getpid()}/fd/0"
    if notice := os.environ.get("CONUN_NOT_REUSED"):
        messages.add("notice", notice)
    try:
        if bundle.is_given():
            with open(reserve_stdout(), "wb", closefd=False) as output, Journal(), SharedDescriptors() as shared:
                bundle.run(functools.partial(run_call, script, shared.open), output)
        else:
            with open(reserve_stdout(), "w", closefd=False) as stdout, Journal():
                run_call(script, Descriptors, stdout)
    except SystemExit as ending:
        # Python's exit takes longer than a short task, and is needed only to complete its files and end its pools.
        if not ending.code and os.getppid() == _setup_process and not has_files() and not bundle.has_children():
            os._exit(0)
        raise


def run_call(script: str, redirect: Callable[[], object], stdout: IO[str]) -> None:
    with contextlib.redirect_stdout(stdout):
        task.main(script, redirect)


def definitions_in_child(script: str) -> Callable[[str], Any]:
    """The `__getattr__` of `__main__` in a process that `spawn` or `forkserver` has started."""
    is_loaded = False

    def find(name: str) -> Any:
        nonlocal is_loaded
        if not is_loaded and not name.startswith("__"):
            is_loaded = True
            with open(os.environ[INPUT_VARIABLE], "rb") as file:
                load_definitions(script, file, sys.modules["multiprocessing"].current_process().name)
        return find_definition(name)

    return find


def has_files() -> bool:
    """Whether the task has made a file, or still has one open."""
    names = os.listdir("/out")
    if any(not os.path.lexists(f"/data/{name}") for name in names if name != "data"):
        return True
    opened = (os.path.realpath(f"/proc/self/fd/{number}") for number in (os.listdir("/proc/self/fd") if names else ()))
    return any(path.startswith("/out/") for path in opened)
