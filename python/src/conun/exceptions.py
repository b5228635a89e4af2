"""Rebuilds the exception that a task raised. Its description is untrusted, so no constructor of the class runs."""

import inspect
from typing import Any

from .decoding import Decoder

# These steer the caller's control flow, or make a traceback read a local file.
REFUSED = StopIteration, StopAsyncIteration, SyntaxError, BaseExceptionGroup
# A library's class may define these, because they are never called here.
UNUSED_METHODS = {"__init__", "__reduce__", "__weakref__", "__dict__"}


def exception_of(decoder: Decoder, module: str, name: str, arguments: Any, attributes: Any) -> Exception:
    """Raises ValueError if the class is unknown here, or is not safe to make from untrusted data."""
    kind = decoder.find(module, name)
    is_trusted = kind and decoder.allow_pickle and not issubclass(kind, REFUSED)
    if not (kind and issubclass(kind, Exception) and (is_trusted or is_safe(kind, decoder.own))):
        raise ValueError(f"{module}.{name} is not rebuilt")
    builtin: Any = next(base for base in kind.__mro__ if base.__module__ == "builtins")
    error: Exception = builtin.__new__(kind, *arguments)
    builtin.__init__(error, *arguments)
    own = {key: value for key, value in attributes.items() if not str.startswith(key, "__")}
    object.__getattribute__(error, "__dict__").update(own)
    return error


def is_safe(kind: type, own: set[str]) -> bool:
    """Whether it is built in, the requester's own, or a library's without any code that the data could reach."""
    if issubclass(kind, REFUSED) or hasattr(kind, "__del__") or kind.__module__.partition(".")[0] == "conun":
        return False
    foreign = [base for base in kind.__mro__ if base.__module__.partition(".")[0] not in {"builtins", *own}]
    members = [one for base in foreign for key, one in vars(base).items() if key not in UNUSED_METHODS]
    return not any(callable(one) or inspect.getattr_static(type(one), "__get__", None) for one in members)
