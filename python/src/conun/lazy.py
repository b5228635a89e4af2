"""Pickles functions whose imports and annotations Python has not evaluated yet."""

import contextlib
import types
from collections.abc import Iterable
from typing import Any

import cloudpickle
from cloudpickle.cloudpickle import _extract_code_globals


class FunctionPickler(cloudpickle.Pickler):  # type: ignore[misc]
    """Leaves out annotations, which cloudpickle would evaluate although they may name what only a type checker sees."""

    def reducer_override(self, value: Any) -> Any:
        # `functools.update_wrapper` makes this generated function an attribute of a decorator's object.
        if isinstance(value, types.FunctionType) and value.__code__.co_name == "__annotate__":
            return types.NoneType, ()
        return super().reducer_override(value)

    def _dynamic_function_reduce(self, function: types.FunctionType) -> Any:
        resolve_imports(function.__globals__, _extract_code_globals(function.__code__))
        copy = types.FunctionType(
            function.__code__,
            function.__globals__,
            function.__name__,
            function.__defaults__,
            function.__closure__,
            function.__kwdefaults__,
        )
        for name in "__qualname__", "__module__", "__doc__", "__dict__":
            setattr(copy, name, getattr(function, name))
        return super()._dynamic_function_reduce(copy)


def resolve_imports(scope: dict[str, Any], names: Iterable[str]) -> None:
    """Does the lazy imports of these variables, as their first use would."""
    for name in names:
        if type(scope.get(name)) is types.LazyImportType:
            scope[name] = scope[name].resolve()


def is_unresolved(scope: dict[str, Any], name: str) -> bool:
    """Whether it is a lazy import that fails here. Any other is done now."""
    with contextlib.suppress(Exception):
        resolve_imports(scope, [name])
    return type(scope.get(name)) is types.LazyImportType
