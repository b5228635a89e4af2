"""A map as a job: the command `conun` plans, posts, checks and pays it."""

import asyncio
import base64
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import AsyncIterator, Callable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any, Generic, TypeVar

from tqdm.auto import tqdm

from .errors import ConunError, TaskFailed
from .receiving import Reader, as_text
from .sending import home, pickled

Input, Result = TypeVar("Input"), TypeVar("Result")
POLL_SECONDS = 0.1
# Options that say where a job is, and whose.
WHERE = {"--network", "--rpc", "--deployment", "--config"}
WHOSE = {"--wallet", "--password-file", "--signer", "--signer-account"}


def map(
    function: Callable[[Input], Result],
    inputs: Iterable[Input],
    *,
    budget: float | str | None = None,
    ordered: bool = True,
    return_exceptions: bool = False,
    options: Sequence[str] = (),
) -> "Results[Result]":
    """Calls a function on each input, on other people's machines. Function and inputs are public.

    budget: the most that it may cost, in CON. Without one it runs on the local network of `conun dev`.
    ordered: results come in the order of the inputs; else as they arrive.
    return_exceptions: a `TaskFailed` is given in the place of a result, and not raised.
    options: further ones of `conun job map`, such as ["--network", "base"].
    """
    if budget is None and any(option.partition("=")[0] in WHERE for option in options):
        raise ConunError("Say what it may cost there: conun.map(function, inputs, budget=0.5).")
    paying = ["--network", "local"] if budget is None else ["--budget", str(budget)]
    return Results(function, inputs, [*paying, "--yes", *options], ordered, return_exceptions)


class Results(Generic[Result]):
    """Results, for `for` and `async for`. The job begins with the loop; leaving that early cancels it."""

    def __init__(self, function: Any, inputs: Iterable[Any], options: list[str], ordered: bool, returns: bool) -> None:
        self.job: str | None = None
        self._options, self._ordered, self._returns = options, ordered, returns
        self._modules, self._cancelled = {"cloudpickle"}, threading.Event()
        self._classes: dict[tuple[str, str], type] = {}
        self._function = pickled(function, "The function", self._modules, self._classes)
        self._inputs = [pickled(one, f"Input {at}", self._modules, self._classes) for at, one in enumerate(inputs)]
        self._own = {"__main__"}

    def cancel(self) -> None:
        """Ends the loop; what nobody has begun is refunded."""
        self._cancelled.set()

    def __iter__(self) -> Iterator[Result]:
        if not self._inputs:
            return
        with tempfile.TemporaryDirectory(prefix="conun-") as name, tqdm(total=len(self._inputs), disable=None) as bar:
            folder = Path(name)
            self._write(folder)
            arguments = ["job", "map", str(folder / "program" / "conun_task.py"), "--jsonl", str(folder / "inputs.jsonl")]
            arguments += ["--files", str(folder / "data"), "--out", str(folder / "out"), "--early", *self._options]
            with open(folder / "log", "wb") as log:
                process = subprocess.Popen([command(), *arguments], stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)
            try:
                yield from self._follow(process, folder, bar)
            finally:
                if process.poll() is None:
                    process.send_signal(signal.SIGTERM if os.name == "nt" else signal.SIGINT)
                    process.wait()
                    self._said(folder)
                    self._cancel_job()

    async def __aiter__(self) -> AsyncIterator[Result]:
        results: Any = iter(self)
        end, busy = object(), threading.Lock()

        def step(action: Callable[[], Any]) -> Any:
            with busy:
                return action()

        try:
            while (result := await asyncio.to_thread(step, lambda: next(results, end))) is not end:
                yield result
        finally:
            self.cancel()
            await asyncio.shield(asyncio.to_thread(step, results.close))

    def _write(self, folder: Path) -> None:
        """The command takes of the modules beside the script only those that are imported."""
        program, here = folder / "program", Path(home())
        shutil.copytree(Path(__file__).parent, program / "conun", ignore=lambda _, names: set(names) - {"task.py", "wire.py"})
        (program / "conun" / "__init__.py").touch()
        packages = [path for path in here.iterdir() if path.is_dir() and path.name != "conun" and os.path.isfile(path / "__init__.py")]
        for path in [*here.glob("*.py"), *(file for package in packages for file in package.rglob("*.py"))]:
            copy = program / path.relative_to(here)
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(path, copy)
            self._own.add(path.relative_to(here).parts[0].removesuffix(".py"))
        # Packages name their inner modules in their own ways, from version to version.
        names = {".".join(name.split("._")[0].split(".")[:2]) for name in self._modules} - {"__main__", "conun.wire"}
        imports = "".join(f"import {name}\n" for name in sorted(names))
        own = "{name.removesuffix('.py') for name in __import__('os').listdir('/')} | {'__main__'}"
        (program / "conun_task.py").write_text(f"{imports}import conun.task\nconun.task.main({own})\n")
        (folder / "data").mkdir()
        (folder / "data" / "function.pickle").write_bytes(self._function)
        with open(folder / "inputs.jsonl", "w") as file:
            file.writelines(json.dumps({"stdinBase64": base64.b64encode(one).decode()}) + "\n" for one in self._inputs)

    def _follow(self, process: "subprocess.Popen[bytes]", folder: Path, bar: Any) -> Iterator[Any]:
        digits = len(str(len(self._inputs) - 1))
        waiting = dict.fromkeys(range(len(self._inputs)))
        while waiting and not self._cancelled.is_set():
            has_ended, said = process.poll() is not None, self._said(folder)
            bar.set_postfix_str(said.strip().rpartition("\n")[2][:60])
            if has_ended and not (folder / "out").is_dir():
                raise ConunError(said.strip())
            for index in list(waiting):
                answer = self._read(folder / "out" / f"{index:0{digits}}.out")
                if answer is None and not has_ended:
                    if self._ordered:
                        break
                    continue
                is_ok, value, printed = answer or (False, said.strip()[-2000:], "")
                del waiting[index]
                bar.update()
                sys.stdout.write(as_text(printed))
                if not is_ok and not self._returns:
                    raise TaskFailed(index, as_text(value))
                yield value if is_ok else TaskFailed(index, as_text(value))
                if self._cancelled.is_set():
                    return
            time.sleep(POLL_SECONDS)
        if not waiting:
            process.wait()
            for line in self._said(folder).splitlines():
                if line.startswith("warning:"):
                    print(line, file=sys.stderr)

    def _read(self, path: Path) -> Any:
        """None while it is not there, or not whole; and where it is no result."""
        try:
            is_ok, value, printed = Reader(path.read_bytes(), self._classes, self._own).load()
        except Exception:
            return None
        return is_ok, value, printed

    def _said(self, folder: Path) -> str:
        said = as_text((folder / "log").read_text(errors="replace"))
        found = re.search(r"^job (0x[0-9a-f]{64})$", said, re.MULTILINE)
        self.job = found[1] if found else self.job
        return said

    def _cancel_job(self) -> None:
        if self.job is None:
            return
        words = [word for option in self._options for word in option.split("=", 1)]
        kept = [word for pair in zip(words, words[1:]) if pair[0] in WHERE | WHOSE for word in pair]
        ended = subprocess.run([command(), "job", "cancel", self.job, "--yes", *kept], stdin=subprocess.DEVNULL, capture_output=True)
        if ended.returncode != 0:
            print(f"Job {self.job} was not cancelled: {as_text(ended.stderr.decode())}", file=sys.stderr)


def command() -> str:
    found = os.environ.get("CONUN_COMMAND") or shutil.which("conun")
    if not found:
        raise ConunError("The command `conun` is not there: install it (docs/install.md), or name it in CONUN_COMMAND.")
    return found
