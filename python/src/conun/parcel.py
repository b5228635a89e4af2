"""A function and its inputs, as the script, files and inputs of a job."""

import ast
import base64
import collections
import inspect
import json
import re
import shutil
import sys
from collections.abc import Hashable, Iterable
from pathlib import Path
from typing import Any

import cloudpickle

from .decoding import Decoder
from .edits import describe_edit, renews_bytecode
from .environment import describe_environment
from .errors import CannotTravel
from .excerpt import excerpt
from .generators import derived_seed, task_seed
from .imports import Need, third_party_imports
from .library_settings import describe_library_settings, describe_warning_filters
from .local_paths import describe_local_paths
from .messages import log_levels
from .modules import Source, imported_by, imported_sources, own_modules
from .named_folders import NamedFolders
from .native_script import header_models, native_script
from .packages import Selection, project
from .remote.loading import FUNCTION, HELPERS
from .remote.seeding import is_generator
from .sending import READS_HINTS, InputSender, Needs, Sender
from .settings import ModuleSettings, interpreter_settings
from .surroundings import describe_file_times, describe_local_time, describe_processors, describe_searched, texts_in
from .task_file import SentFile

SCRIPT = "conun_map.py"
INPUTS = "inputs.jsonl"
# The second one shows whether a call depends on the one before.
TRIAL_INPUTS = 2
# A function within these limits is sent with each input. The program is then the same for all functions with the same
# imports, and workers that have it start at once.
INLINE_FUNCTION_BYTES, INLINE_TOTAL_BYTES = 32 * 2**10, 4 * 2**20
# What most functions need of cloudpickle. It is always sent, so that it does not change the program either.
USUAL_HELPERS = {"_function_setstate", "_make_cell", "_make_empty_cell", "_make_function", "subimport"}

Call = tuple[Any, ...]


class Parcel:
    # Whether a container runs all its tasks in one process.
    keeps_process = False

    # Whether the job's options take the place of the project's requirements.
    has_own_packages = False
    # Of a native job that declares none.
    packages: Selection | None = None

    def __init__(
        self,
        function: Any,
        calls: Iterable[Call],
        files: tuple[Path, ...] = (),
        seed: int = 0,
        is_native: bool = False,
        is_seeded: bool = True,
    ) -> None:
        """is_seeded: False if the tasks' generators follow those of this process. `seed` then serves the rest."""
        self._is_native = is_native
        self.function, self.files, self._modules = function, files, own_modules()
        needs = self._needs = Needs({"__main__", *self._modules}, is_native=is_native)
        # Inputs that may be pickled again: each with its objects, and as it was first pickled.
        self._kept: dict[int, tuple[Call, dict[int, Any], bytes]] = {}
        self._own_files: dict[int, set[SentFile]] = {}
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
        self._common_files = sender.task_files
        self.settings = settings.changed
        self.seed = seed if is_seeded else derived_seed([*self.generators, *settings.unsent_generators], int(seed))
        self._complete([task_seed(self.seed, index, one) for index, one in enumerate(pickles)], pickles, [settings])

    def _complete(self, seeds: list[bytes], pickles: list[bytes], settings: list[ModuleSettings]) -> None:
        """Makes the inputs and warnings, once everything is pickled. settings: the first tasks' come first."""
        if (self._common_files or self._own_files) and not self._is_native:
            raise CannotTravel("conun.File needs native=True. In the sandbox, pass the file's content, or use files=.")
        self.require_same_files()
        needs, size = self._needs, len(self._function)
        is_small = size <= INLINE_FUNCTION_BYTES and size * len(pickles) <= INLINE_TOTAL_BYTES
        self._is_inline = is_small and not self.keeps_process
        self.folders = NamedFolders(texts_in(needs.definitions, [self._function]), bool(self.files))
        self.inputs = [self.input_of(seed, one) for seed, one in zip(seeds, pickles, strict=True)]
        self._first_inputs = list(zip(seeds, pickles[:TRIAL_INPUTS], strict=False))
        self.decoder = Decoder(needs.own, needs.classes)
        self.defaults = [default for one in settings[: TRIAL_INPUTS + 1] for default in one.defaults]
        self.unverified = list(dict.fromkeys(label for one in settings for label in one.unverified))
        self.computed = [variable for one in settings for variable in one.computed]
        self.names = {name for one in settings for name in one.names}
        trees = [*needs.definitions, *[one.tree for one in self._sources]]
        environment = describe_environment(trees, [self._function, *pickles])
        native = self._native_warnings(pickles) if self._is_native else []
        edits = {text: renews_bytecode(one) for one in self._sources if (text := describe_edit(one))}
        others = filter(None, [environment, *native, *[text for text, is_known in edits.items() if not is_known]])
        self.warnings = list(others)
        unsent = dict.fromkeys(text for one in settings for text in one.differences)
        # What tasks are known not to get as it is in this process.
        self.differences = [*unsent, *sorted(needs.differences), *filter(edits.get, edits)]
        self.shares_memory = any(one.shares_memory for one in settings)

    def _native_warnings(self, pickles: list[bytes]) -> list[str | None]:
        """A native job has no local trial that would show these differences."""
        needs = self._needs
        texts = texts_in(needs.definitions, [self._function, *pickles[:TRIAL_INPUTS]])
        return [
            describe_local_paths(needs.local_paths) or describe_searched(texts, self.names, needs.own, self.files),
            describe_file_times(self.names),
            describe_local_time(needs.definitions),
            describe_library_settings(self.imports),
            describe_processors(self.names),
            describe_warning_filters(needs.definitions),
        ]

    def input_of(self, seed: bytes, pickled: bytes) -> bytes:
        return seed + (self._function if self._is_inline else b"") + pickled + self.folders.describe(pickled)

    def program_parts(self) -> set[Hashable]:
        """Any program that has all of these can run the tasks."""
        sources = [(one.path, one.content) for one in self._sources]
        return {*self._statements(), *sources, *self._needs.helpers, *USUAL_HELPERS}

    def used_modules(self) -> set[str]:
        """The top-level names of all that the function or the requester's modules import."""
        return self._needs.packages() | {parts[0] for one in self._sources for parts in imported_by(one.tree, ())}

    def makes_sets(self) -> bool:
        nodes = (node for one in self._needs.definitions for node in ast.walk(one))
        return bool(self.names & {"set", "frozenset"}) or any(isinstance(one, (ast.Set, ast.SetComp)) for one in nodes)

    def loaded_modules(self) -> list[str]:
        return sorted(one.module for one in self._sources if one.module in sys.modules)

    def require_same_files(self) -> None:
        """The command reads them some time after their calls were made."""
        for file in self._common_files.union(*self._own_files.values()):
            file.require_unchanged()

    def live_calls(self) -> list[Call] | None:
        """The first inputs themselves, if they and the function are as they were sent, and a fork has its own copy."""
        if self._needs.has_shared_memory or not all(map(self._is_unchanged, self._kept)):
            return None
        is_same = self._function.startswith(Sender(self._needs).pickled(self._first_pickled, "The function"))
        return [call for call, _, _ in self._kept.values()] if is_same else None

    def trial_pickles(self) -> tuple[bytes, list[tuple[bytes, bytes]]]:
        """The function, and the seeds and arguments of the first inputs, as tasks get them."""
        return self._function, self._first_inputs

    def imports(self) -> dict[str, Need]:
        return third_party_imports(self._needs.imports, self._sources, self._needs.own)

    def write(self, folder: Path, allow_pickle: bool = False, has_sections: bool = True) -> list[str]:
        """Gives the arguments of `conun job map`."""
        program, data, inputs = folder / "program", folder / "data", folder / INPUTS
        self._write_program(program)
        preferences = f"ALLOW_PICKLE = {allow_pickle}\nHAS_SECTIONS = {has_sections}\nLOG_LEVELS = {log_levels()!a}\n"
        (program / "conun" / "remote" / "preferences.py").write_text(preferences)
        data.mkdir()
        (data / FUNCTION).write_bytes(b"" if self._is_inline else self._function)
        with inputs.open("w") as file:
            file.writelines(json.dumps(self._task(index)) + "\n" for index in range(len(self.inputs)))
        arguments = [str(program / SCRIPT), "--jsonl", str(inputs), "--function-file", str(data / FUNCTION)]
        arguments += [f"--files={path}" for path in self.files]
        if self.has_own_packages:
            return arguments
        return [*arguments, "--requirements", str(self.packages.write(folder) if self.packages else project())]

    def _task(self, index: int) -> dict[str, Any]:
        task: dict[str, Any] = {"stdinBase64": base64.b64encode(self.inputs[index]).decode()}
        if files := self._common_files.union(self._own_files.get(index, ())):
            task["files"] = {file.name: file.path for file in sorted(files)}
        return task

    def _send_function(self) -> tuple[Sender, ModuleSettings]:
        """What the sender pickles next is appended, and refers to the same objects."""
        sender = Sender(self._needs)
        self._first_pickled = self.function, self._shared()
        sender.send(self._first_pickled, "The function")
        return sender, ModuleSettings(self._needs, self._imported())

    def _input(self, index: int, call: Call) -> bytes:
        sender = InputSender(self._needs)
        pickled = sender.pickled(call, f"Input {index}")
        if sender.task_files:
            self._own_files[index] = sender.task_files
        if sender.objects or index < TRIAL_INPUTS:
            self._kept[index] = call, sender.objects, pickled
        return pickled

    def _is_unchanged(self, index: int) -> bool:
        """An iterator may yield the same object again and again, and change it in between."""
        call, _, pickled = self._kept[index]
        return InputSender(self._needs).pickled(call, f"Input {index}") == pickled

    def _share_objects(self, pickles: list[bytes], sender: Sender) -> None:
        """An object that the function has too stays one object. So does a generator that several inputs have."""
        objects = [pair for _, found, _ in self._kept.values() for pair in found.items()]
        generators = collections.Counter(key for key, one in objects if is_generator(one))
        common = {key for key, count in generators.items() if count > 1}
        if objects:
            common |= sender.memo.copy().keys() & {key for key, _ in objects}
        for index, (call, found, _) in self._kept.items():
            if not common.isdisjoint(found) and self._is_unchanged(index):
                pickles[index] = InputSender(self._needs, common).pickled(call, f"Input {index}")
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
        helpers = excerpt(inspect.getsource(cloudpickle.cloudpickle), frozenset(self._needs.helpers | USUAL_HELPERS))
        program.joinpath(*HELPERS.split(".")).with_suffix(".py").write_text(helpers, "utf-8")
        (program / SCRIPT).write_text(self._script(), "utf-8")

    def _statements(self) -> set[tuple[str, bool]]:
        """The script's imports, each with whether it may fail."""
        statements = {(re.sub(r" as \w+", "", statement), is_tried) for statement, is_tried in self._needs.imports}
        # numpy loads it on first use, which is too late for it to get the task's seed.
        top = [ast.unparse(node) for one in self._sources for node in one.tree.body if isinstance(node, ast.Import)]
        required = [*top, *[statement for statement, is_tried in statements if not is_tried]]
        if "random" in self.names and any(one.removeprefix("lazy ").startswith("import numpy") for one in required):
            statements.add(("import numpy.random", False))
        return statements

    def _script(self) -> str:
        """Its imports choose the engine, and are done once for all tasks. A missing one fails before any is paid."""
        imports = [
            f"try:\n    {statement}\nexcept Exception:\n    pass" if is_tried else statement
            for statement, is_tried in sorted(self._statements())
        ]
        remote = ", ".join(f"conun.remote.{name}" for name in ("calls", "code", "initializing", "making"))
        named_by_pickles = f"import {HELPERS}, {remote}"
        if self._is_native:
            models = header_models(project())
            return native_script([*imports, named_by_pickles], self.names, self.keeps_process, models)
        packed = f"if False:\n    {named_by_pickles}"
        return "\n".join([*imports, packed, "from conun.remote.task import main as _main", "_main(__file__)\n"])
