"""Gives the requester's modules, which a task imports afresh, the state that they have in the requester's process."""

import functools
import gc
import random
import sys
import types
from collections.abc import Callable
from typing import Any

from .seeding import imported_generators, is_generator, module_generator
from .task import own_names

# A module, and a variable of it.
Place = tuple[str, str]
# The id of a module, class or function, and the name of its variable.
Variable = tuple[int, str]
# The local trial sets these. In a task, they are next to this package.
own_modules: set[str] = set()
# What reverts each change, for a process that runs calls with other settings next.
_undoing: list[Callable[[], object]] = []
# The variables that an initializer has assigned.
_kept: set[Variable] = set()


def variables_of(own: set[str], loaded: list[str] | None = None) -> dict[int, list[Place]]:
    """The variables of the requester's loaded modules, by the id of their value. loaded: their names, if known."""
    found: dict[int, list[Place]] = {}
    for module in list(sys.modules) if loaded is None else loaded:
        if module != "__main__" and module.partition(".")[0] in own:
            for name, value in getattr(sys.modules.get(module), "__dict__", {}).items():
                found.setdefault(id(value), []).append((module, name))
    return found


def undo() -> None:
    while _undoing:
        _undoing.pop()()


def keep(variables: set[Variable]) -> None:
    """Makes the changes so far permanent, and protects these variables from later ones."""
    _undoing.clear()
    _kept.update(variables)


def is_only_at(value: object, places: list[Place]) -> bool:
    """Whether it can be changed in place without changing another variable."""
    return set(variables_of(own_modules or own_names()).get(id(value), ())) <= set(places)


def assign(holder: Any, name: str, value: Any, places: list[Place]) -> None:
    """places: the requester's variables with this value. A container is changed in place, for code that holds it."""
    if (id(holder), name) in _kept:
        return
    old: Any = getattr(holder, "__dict__", {}).get(name)
    if old is not value and type(old) is type(value) and type(old) in (dict, set, list) and is_only_at(old, places):
        save_content(old)
        refill(old, value)
        return
    if name in getattr(holder, "__dict__", {}):
        _undoing.append(lambda: setattr(holder, name, old))
    elif not name.startswith("__"):  # the default arguments of a function stay
        _undoing.append(lambda: delattr(holder, name))
    setattr(holder, name, value)


def reseed_within(holder: Any, name: str) -> None:
    """For a variable that is not sent. Its generators would give every task the same numbers."""
    save_content(imported_generators)
    seen: set[int] = set()
    waiting = [getattr(holder, name)]
    while waiting:
        value = waiting.pop()
        if id(value) in seen or isinstance(value, (type, types.ModuleType, random.SystemRandom)):
            continue
        seen.add(id(value))
        if isinstance(value, types.FunctionType):
            waiting += value.__closure__, value.__defaults__, value.__kwdefaults__
        elif not is_generator(value):
            waiting += gc.get_referents(value)
        elif not module_generator(value):
            imported_generators.append(value)


def save_content(container: Any) -> None:
    content = container.copy()
    _undoing.append(lambda: refill(container, content))


def refill(container: Any, content: Any) -> None:
    container.clear()
    (container.extend if type(container) is list else container.update)(content)


def save_attributes(value: object) -> None:
    state = object.__getstate__(value)
    save_content(getattr(value, "__dict__", {}))
    for slot in state[1].items() if isinstance(state, tuple) else ():
        _undoing.append(functools.partial(object.__setattr__, value, *slot))


def module_object(places: list[Place], kind: type) -> object:
    """The object that a module has in such a variable, if the task has imported that module; else a new one."""
    for module, name in places:
        found = getattr(sys.modules.get(module), name, None)
        if type(found) is kind and is_only_at(found, places):
            save_attributes(found)
            return found
    return object.__new__(kind)


def loaded_class(module: str, name: str) -> object:
    """For a type hint, which must not import anything: its name stands in for a class that is not loaded."""
    return getattr(sys.modules.get(module), name, name)
