"""A function and its inputs, as the script, files and inputs of a job."""

import base64
import inspect
import json
import shutil
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import cloudpickle

from .decoding import Decoder
from .excerpt import excerpt
from .modules import own_modules
from .remote.task import FUNCTION
from .sending import InputSender, Needs, Sender

SCRIPT = "conun_map.py"


class Parcel:
    def __init__(self, function: Any, calls: Iterable[tuple[Any, ...]], files: Path | None = None) -> None:
        self._modules, self._files = own_modules(), files
        needs = self._needs = Needs({"__main__", *self._modules})
        self.inputs = [InputSender(needs).pickled(one, f"Input {at}") for at, one in enumerate(calls)]
        self._function = Sender(needs).pickled((function, list(needs.shared)), "The function")
        self.decoder = Decoder(needs.own, needs.classes)

    def write(self, folder: Path) -> list[str]:
        """Gives the arguments of `conun job map`, which takes of the modules only those that are imported."""
        program, data, inputs = folder / "program", folder / "data", folder / "inputs.jsonl"
        self._write_program(program)
        data.mkdir()
        if self._files and self._files.is_dir():
            shutil.copytree(self._files, data, dirs_exist_ok=True)
        elif self._files:
            shutil.copy(self._files, data)
        data.chmod(0o700)
        (data / FUNCTION).write_bytes(self._function)
        with inputs.open("w") as file:
            file.writelines(json.dumps({"stdinBase64": base64.b64encode(one).decode()}) + "\n" for one in self.inputs)
        return [str(program / SCRIPT), "--jsonl", str(inputs), "--files", str(data)]

    def _write_program(self, program: Path) -> None:
        copy_module(Path(__file__).parent / "remote", program / "conun")
        for path in self._modules.values():
            copy_module(path, program)
        for package in "conun", "cloudpickle":
            (program / package).mkdir(exist_ok=True)
            (program / package / "__init__.py").touch()
        helpers = excerpt(inspect.getsource(cloudpickle.cloudpickle), self._needs.helpers)
        (program / "cloudpickle" / "cloudpickle.py").write_text(helpers, "utf-8")
        (program / SCRIPT).write_text(self._script(), "utf-8")

    def _script(self) -> str:
        """Its imports choose the engine, and are done once for all tasks. A missing one fails before any is paid."""
        imports = [
            f"try:\n    {statement}\nexcept Exception:\n    pass" if is_tried else statement
            for statement, is_tried in sorted(self._needs.imports)
        ]
        named_by_pickles = "if False:\n    import cloudpickle.cloudpickle, conun.remote.code, conun.remote.making"
        return "\n".join([*imports, named_by_pickles, "from conun.remote.task import main", "main(__file__)\n"])


def copy_module(path: Path, folder: Path) -> None:
    for file in filter(Path.is_file, path.rglob("*.py")) if path.is_dir() else [path]:
        copy = folder / file.relative_to(path.parent)
        copy.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(file, copy)
