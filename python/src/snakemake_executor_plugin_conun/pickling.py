"""Sends a `run:` block together with the Snakefile's values that it uses."""

import dataclasses
import dis
import io
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from types import CodeType, FunctionType, ModuleType
from typing import Any

import cloudpickle
from snakemake_interface_common.exceptions import WorkflowError

from conun.lazy import FunctionPickler
from conun.modules import is_library

from .comments import without_comments
from .used_config import Keys, keys_in_function, reduced


@dataclasses.dataclass
class SentConfig:
    entries: dict[Any, Any]
    # Those in the strings of the functions that can read it.
    words: set[str]


class Pickler(FunctionPickler):
    """Leaves `config` out of the Snakefile's functions, and notes what they read of it."""

    def __init__(self, file: io.BytesIO, variables: dict[str, Any]) -> None:
        super().__init__(file)
        self._variables = variables
        self.functions: list[CodeType] = []
        # Those that the values need when they are loaded.
        self.modules: set[str] = set()

    def reducer_override(self, value: Any) -> Any:
        self.modules.add(value.__name__ if isinstance(value, ModuleType) else str(getattr(value, "__module__", "")))
        if isinstance(value, FunctionType | type) and value.__module__ is None:
            # The Snakefile defines it. It would be sent as a name in `snakemake.workflow`.
            value.__module__ = "__main__"
        kind = type(value)
        if str(kind.__module__).startswith("snakemake."):
            # A file's name refers to its rule.
            if isinstance(value, str):
                return str, (str(value),)
            if kind.__name__ in ("Workflow", "Rule", "Rules", "CheckpointsProxy"):
                raise TypeError("`workflow`, `rules` and `checkpoints` exist only on this machine")
        reduction = super().reducer_override(value)
        has_state = reduction is not NotImplemented and len(reduction) > 2
        if isinstance(value, FunctionType) and value.__globals__ is self._variables and has_state:
            self.functions.append(value.__code__)
            _, slots = reduction[2]
            slots["__globals__"].pop("config", None)
        return reduction


def formatted_names(code: CodeType) -> set[str]:
    """The global names that only strings may mention, as in `shell("tool {OPTIONS}")`."""
    names: set[str] = set()
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            names |= formatted_names(constant)
        elif isinstance(constant, str):
            names.update(re.findall(r"\{(\w+)", constant))
    return names - {*code.co_varnames, *code.co_cellvars}


def constants_in(code: CodeType) -> Iterator[str]:
    """Without docstrings, which no instruction loads, and without the comments in commands."""
    for constant in (one.argval for one in dis.get_instructions(code) if one.opcode in dis.hasconst):
        if isinstance(constant, CodeType):
            yield from constants_in(constant)
        elif isinstance(constant, str):
            yield without_comments(constant, "bash")


def texts_of(rule: Any) -> list[str]:
    """The strings in a `run:` block, and those of the Snakefile's variables that it uses."""
    code, variables = rule.run_func.__code__, rule.run_func.__globals__
    used = [variables.get(name) for name in sorted({*code.co_names, *formatted_names(code)})]
    return [*constants_in(code), *(value for value in used if isinstance(value, str))]


def send_own_modules_by_value(folders: list[Path]) -> None:
    prefixes = tuple(f"{folder}/" for folder in folders)
    for name, module in list(sys.modules.items()):
        file = str(getattr(module, "__dict__", {}).get("__file__"))
        if file.startswith(prefixes) and module.__name__ == name and not is_library(Path(file).parent):
            cloudpickle.register_pickle_by_value(module)


def pickled_call(rule: Any, arguments: dict[str, Any]) -> tuple[bytes, set[str], SentConfig]:
    """For `run` in in_task.py, with the modules that it refers to and its part of `config`."""
    function = rule.run_func
    names = sorted(formatted_names(function.__code__) & function.__globals__.keys() - {"config"})
    send_own_modules_by_value([Path.cwd(), Path(rule.workflow.basedir)])
    file = io.BytesIO()
    pickler = Pickler(file, function.__globals__)
    try:
        pickler.dump((function, {name: function.__globals__[name] for name in names}, arguments))
        used: list[Keys] = [keys for code in pickler.functions for keys in keys_in_function(code)]
        whole = function.__globals__["config"]
        # Another variable may hold it too.
        config = whole if id(whole) in pickler.memo.copy() else reduced(whole, used)
        pickler.dump(config)
    except Exception as error:
        advice = "Pass what it needs as `params:`, or add `localrule: True`."
        raise WorkflowError(f"The `run:` block of rule {rule.name} cannot be sent: {error}. {advice}") from error
    texts = " ".join(text for code in pickler.functions for text in constants_in(code))
    return file.getvalue(), pickler.modules, SentConfig(config, set(re.findall(r"[\w-]+", texts)))
