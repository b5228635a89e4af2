"""Reads results. They come from strangers, so nothing in them is run: see `wire`."""

import io
import pickle
import re
import sys
from typing import Any

from . import wire

# What would call constructors, or set the state of an object.
FORBIDDEN = pickle.BUILD, pickle.INST, pickle.OBJ, pickle.NEWOBJ, pickle.NEWOBJ_EX, pickle.EXT1, pickle.EXT2, pickle.EXT4


class Reader(pickle._Unpickler):
    dispatch = {code: load for code, load in pickle._Unpickler.dispatch.items() if bytes([code]) not in FORBIDDEN}

    def __init__(self, data: bytes, classes: dict[tuple[str, str], type], own: set[str]) -> None:
        super().__init__(io.BytesIO(data))
        self.classes, self.own = classes, own

    def find_class(self, module: str, name: str) -> Any:
        if (module, name) != (wire.__name__, "rebuild"):
            raise pickle.UnpicklingError("a result names a function")
        return lambda kind, *parts: self.object(*parts) if kind == "own" else wire.rebuild(kind, *parts)

    def object(self, module: str, name: str, state: Any) -> Any:
        kind: Any = self.classes.get((module, name)) or vars(sys.modules[module]).get(name)
        if not isinstance(kind, type) or kind.__module__.partition(".")[0] not in self.own:
            raise pickle.UnpicklingError("a result names a class of others")
        if issubclass(kind, tuple):
            return tuple.__new__(kind, state)
        made = object.__new__(kind)
        vars(made).update(state)
        return made


def as_text(words: object) -> str:
    """A stranger's words, without what a terminal would obey."""
    return re.sub(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]", "", str(words))
