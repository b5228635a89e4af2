"""A function and its inputs, as the script, files and inputs of a job."""

import ast
import base64
import collections
import inspect
import json
import re
import shutil
import sys
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

import cloudpickle

from .decoding import Decoder
from .edits import describe_edit
from .environment import describe_environment
from .errors import CannotTravel
from .excerpt import excerpt
from .files import copy_files
from .generators import Seed, describe_seeded, is_generator, task_seed
from .modules import Source, imported_sources, is_library, own_modules
from .remote.loading import FUNCTION, HELPERS, SEED_BYTES
from .sending import InputSender, Needs, Sender
from .settings import ModuleSettings, interpreter_settings

SCRIPT = "conun_map.py"
# The second one shows whether a call depends on the one before.
TRIAL_INPUTS = 2
READS_HINTS = {"fields", "__dataclass_fields__", "__annotations__", "get_annotations", "get_type_hints", "signature"}
# A function within these limits is sent with each input. The program is then the same for all functions with the same
# imports, and workers that have it start at once. The command searches the first 48 KiB of the inputs for secrets.
INLINE_FUNCTION_BYTES, INLINE_TOTAL_BYTES = 32 * 2**10, 4 * 2**20
# What most functions need of cloudpickle. It is always sent, so that it does not change the program either.
USUAL_HELPERS = {"_function_setstate", "_make_cell", "_make_empty_cell", "_make_function", "subimport"}

Call = tuple[Any, ...]


def project() -> str:
    """Where the command looks for requirements: the requester's script, or a notebook's folder."""
    script = Path(getattr(sys.modules.get("__main__"), "__file__", None) or "")
    is_own = script.suffix == ".py" and script.is_file() and not is_library(script.resolve().parent)
    return str(script.resolve() if is_own else Path.cwd())


class Parcel:
    """common: objects, by id, that are sent once for all inputs. numbers: these alone choose each task's seed."""

    def __init__(
        self,
        function: Any,
        calls: Iterable[Call],
        files: Path | None = None,
        seed: Seed = 0,
        common: Mapping[int, Any] | None = None,
        numbers: Sequence[int] | None = None,
        is_native: bool = False,
    ) -> None:
        self._common, self._is_native = common or {}, is_native
        self.function, self.files, self._modules = function, files, own_modules()
        needs = self._needs = Needs({"__main__", *self._modules})
        # Inputs that may be pickled again: each with its objects, and as it was first pickled.
        self._kept: dict[int, tuple[Call, dict[int, Any], bytes]] = {}
        pickles = [self._input(index, call) for index, call in enumerate(calls)]
        sender, settings = self._send_function()
        if settings.names & READS_HINTS:
            needs.has_hints = True
            sender, settings = self._send_function()
        sender.pickled([*interpreter_settings(), *settings.changed], "A setting")
        self._share_objects(pickles, sender)
        # Shared objects may hold further generators.
        sender.pickled(self._shared(), "An input")
        self.generators = list(needs.generators.values())
        self._function = sender.pickled(self.generators, "A random generator")
        self._sources = self._imported()
        self.inputs = [
            (task_seed(seed, numbers[index], b"") if numbers else task_seed(seed, index, one)) + one
            for index, one in enumerate(pickles)
        ]
        size = len(self._function)
        self._is_inline = size <= INLINE_FUNCTION_BYTES and size * len(pickles) <= INLINE_TOTAL_BYTES
        if self._is_inline:
            self.inputs = [one[:SEED_BYTES] + self._function + one[SEED_BYTES:] for one in self.inputs]
        self.decoder = Decoder(needs.own, needs.classes)
        # For maps without `seed=`.
        self.seed_warning = describe_seeded(self.generators, settings.names, self._sources)
        self.unverified, self._names = settings.unverified, settings.names
        trees = [*needs.definitions, *[one.tree for one in self._sources]]
        environment = describe_environment(trees, [self._function, *pickles])
        others = filter(None, [environment, *map(describe_edit, self._sources)])
        self.warnings = [*settings.warnings, *sorted(needs.warnings), *others]

    def trial_calls(self) -> dict[int, Call]:
        """The first inputs, by index, unless they have changed since they were pickled."""
        return {index: self._kept[index][0] for index in range(TRIAL_INPUTS) if self._is_unchanged(index)}

    def write(self, folder: Path) -> list[str]:
        """Gives the arguments of `conun job map`."""
        program, data, inputs = folder / "program", folder / "data", folder / "inputs.jsonl"
        self._write_program(program)
        data.mkdir()
        if self.files:
            copy_files(self.files, data, self._is_native)
        if (data / FUNCTION).exists():
            raise CannotTravel(f"The name {FUNCTION} is reserved: rename that file in {self.files}.")
        (data / FUNCTION).write_bytes(b"" if self._is_inline else self._function)
        with inputs.open("w") as file:
            file.writelines(json.dumps({"stdinBase64": base64.b64encode(one).decode()}) + "\n" for one in self.inputs)
        return [str(program / SCRIPT), "--jsonl", str(inputs), "--files", str(data), "--requirements", project()]

    def _send_function(self) -> tuple[Sender, ModuleSettings]:
        """What the sender pickles next is appended, and refers to the same objects."""
        sender = Sender(self._needs)
        sender.pickled((self.function, self._shared()), "The function")
        return sender, ModuleSettings(self._needs, self._imported())

    def _input(self, index: int, call: Call) -> bytes:
        sender = InputSender(self._needs, self._common)
        pickled = sender.pickled(call, f"Input {index}")
        if sender.objects or index < TRIAL_INPUTS:
            self._kept[index] = call, sender.objects, pickled
        return pickled

    def _is_unchanged(self, index: int) -> bool:
        """An iterator may yield the same object again and again, and change it in between."""
        if index not in self._kept:
            return False
        call, _, pickled = self._kept[index]
        return InputSender(self._needs, self._common).pickled(call, f"Input {index}") == pickled

    def _share_objects(self, pickles: list[bytes], sender: Sender) -> None:
        """An object that the function has too stays one object. So does a generator that several inputs have."""
        objects = [pair for _, found, _ in self._kept.values() for pair in found.items()]
        generators = collections.Counter(key for key, one in objects if is_generator(one))
        common = {key for key, count in generators.items() if count > 1}
        if objects:
            common |= sender.memo.copy().keys() & {key for key, _ in objects}
        referred = {*common, *self._common}
        for index, (call, found, _) in self._kept.items():
            if not common.isdisjoint(found) and self._is_unchanged(index):
                pickles[index] = InputSender(self._needs, referred).pickled(call, f"Input {index}")
        self._kept = {index: one for index, one in self._kept.items() if index < TRIAL_INPUTS}

    def _shared(self) -> list[Any]:
        return [value for _, value in self._needs.shared.values()]

    def _imported(self) -> list[Source]:
        return imported_sources(sorted(statement for statement, _ in self._needs.imports), self._modules)

    def _write_program(self, program: Path) -> None:
        (program / "conun" / "remote").mkdir(parents=True)
        for file in Path(__file__).with_name("remote").glob("*.py"):
            shutil.copyfile(file, program / "conun" / "remote" / file.name)
        for source in self._sources:
            (program / source.path).parent.mkdir(parents=True, exist_ok=True)
            (program / source.path).write_bytes(source.content)
        (program / "conun" / "__init__.py").touch()
        helpers = excerpt(inspect.getsource(cloudpickle.cloudpickle), self._needs.helpers | USUAL_HELPERS)
        program.joinpath(*HELPERS.split(".")).with_suffix(".py").write_text(helpers, "utf-8")
        (program / SCRIPT).write_text(self._script(), "utf-8")

    def _script(self) -> str:
        """Its imports choose the engine, and are done once for all tasks. A missing one fails before any is paid."""
        statements = {(re.sub(r" as \w+", "", statement), is_tried) for statement, is_tried in self._needs.imports}
        # numpy loads it on first use, which is too late for it to get the task's seed.
        top = [ast.unparse(node) for one in self._sources for node in one.tree.body if isinstance(node, ast.Import)]
        required = [*top, *[statement for statement, is_tried in statements if not is_tried]]
        if "random" in self._names and any(one.startswith("import numpy") for one in required):
            statements.add(("import numpy.random", False))
        imports = [
            f"try:\n    {statement}\nexcept Exception:\n    pass" if is_tried else statement
            for statement, is_tried in sorted(statements)
        ]
        remote = ", ".join(f"conun.remote.{name}" for name in ("calls", "code", "making", "restoring"))
        named_by_pickles = f"if False:\n    import {HELPERS}, {remote}"
        if self._is_native:
            start = ["from conun.remote.native import main, reserve_stdout", "stdout = reserve_stdout()"]
            return "\n".join([*start, *imports, named_by_pickles, "main(__file__, stdout)\n"])
        return "\n".join([*imports, named_by_pickles, "from conun.remote.task import main", "main(__file__)\n"])
