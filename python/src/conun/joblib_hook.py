"""Registers the joblib backend as soon as joblib is imported. Importing joblib here would also import numpy."""

import importlib.util
import sys
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any


def register_backend() -> None:
    if joblib := sys.modules.get("joblib"):
        joblib.register_parallel_backend("conun", make_backend)
    else:
        sys.meta_path.insert(0, JoblibFinder())


def make_backend(**options: Any) -> Any:
    from .joblib_backend import Backend

    return Backend(**options)


class JoblibFinder:
    def __init__(self) -> None:
        self._is_searching = False

    def find_spec(self, name: str, path: object = None, target: object = None) -> ModuleSpec | None:
        if name != "joblib" or self._is_searching:
            return None
        self._is_searching = True
        try:
            spec = importlib.util.find_spec(name)
        finally:
            self._is_searching = False
        if spec and spec.loader:
            spec.loader = RegisteringLoader(spec.loader)  # type: ignore[assignment]
        return spec


class RegisteringLoader:
    def __init__(self, loader: Any) -> None:
        self._loader = loader

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loader, name)

    def exec_module(self, module: ModuleType) -> None:
        assert module.__spec__
        module.__loader__ = module.__spec__.loader = self._loader
        self._loader.exec_module(module)
        register_backend()
