"""Chooses the class of an exception that a task has described. The description is untrusted."""

import builtins
import functools
import sys
from collections.abc import Iterator
from typing import Any, NoReturn, cast

from .decoding import Decoder
from .remote.objects import package_of

# These steer the caller's control flow.
REFUSED = StopIteration, StopAsyncIteration
# The attribute that holds what `str` gave in the task.
TEXT = "__conun_text__"
MAX_NAME_CHARACTERS = 200


def lacks(error: Exception, name: str) -> NoReturn:
    raise AttributeError(f"{type(error).__name__!r} object has no attribute {name!r}")


# Replacements for the methods that Python, futures and notebooks call on an exception without being asked to.
IMPLICIT_METHODS: dict[str, Any] = {
    "__str__": lambda error: vars(error).get(TEXT, ""),
    "__repr__": BaseException.__repr__,
    "__bool__": lambda _: True,
    "__getattr__": lacks,
    "__del__": lambda _: None,
    "_render_traceback_": None,
    **{name: getattr(object, name) for name in ("__eq__", "__hash__", "__getattribute__", "__setattr__", "__dir__")},
}


def candidates(decoder: Decoder, classes: list[tuple[str, str]], is_whole: bool) -> Iterator[type[Exception]]:
    """The best comes first. classes: the names of its own and its bases. is_whole: whether all its fields have come."""
    module, name = classes[0]
    for position, names in enumerate(classes):
        kind: Any = decoder.find(*names)
        if kind is None:
            continue
        if not issubclass(kind, Exception) or issubclass(kind, REFUSED) or package_of(kind) == "conun":
            return
        has_own_text = kind.__str__ is not builtin_base(kind).__str__
        if position == 0 and (is_whole or not has_own_text) and (decoder.allow_pickle or is_safe(kind, decoder.own)):
            yield kind
        else:
            yield substitute(cast(Any, kind), module, name.partition("#")[0])


def builtin_base(kind: Any) -> Any:
    return kind if getattr(builtins, kind.__name__, None) is kind else builtin_base(kind.__base__)


def is_safe(kind: type, own: set[str]) -> bool:
    """Whether its data reaches no code by itself, except the requester's and the standard library's formatting."""
    for base in kind.__mro__:
        if package_of(base) in own:
            unsafe = {"__del__"}
        elif package_of(base) in sys.stdlib_module_names:
            unsafe = {"__del__", "__getattr__"}
        else:
            unsafe = {*IMPLICIT_METHODS, "__len__"}
        if unsafe & vars(base).keys():
            return False
    return True


@functools.lru_cache(maxsize=256)
def substitute(base: Any, module: str, name: str) -> type[Exception]:
    """A subclass with this name, which shows the task's text and has none of the base's implicit methods."""
    last = name.rpartition(".")[2]
    if len(module + name) > MAX_NAME_CHARACTERS or not all(one.isidentifier() for one in [*module.split("."), last]):
        raise ValueError("it has no name")

    def reduced(error: Exception) -> tuple[Any, ...]:
        return new_substitute, (base, module, name, error.args), vars(error)

    return type(last, (base,), IMPLICIT_METHODS | {"__module__": module, "__reduce__": reduced})


def new_substitute(base: Any, module: str, name: str, arguments: tuple[Any, ...]) -> Exception:
    return new_exception(substitute(base, module, name), arguments)


def new_exception(kind: type[Exception], arguments: tuple[Any, ...]) -> Exception:
    """Runs no constructor of the class. Raises TypeError for a compiled class that needs its own."""
    builtin = builtin_base(kind)
    error: Exception = builtin.__new__(kind, *arguments)
    builtin.__init__(error, *arguments)
    return error
