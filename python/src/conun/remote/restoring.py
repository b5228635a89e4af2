"""Gives the requester's modules, which a task imports afresh, the state that they have in the requester's process."""

import sys
from typing import Any

from .task import own_names

# A module, and a variable of it.
Place = tuple[str, str]


def variables_of(own: set[str]) -> dict[int, list[Place]]:
    """The variables of the requester's loaded modules, by the id of their value."""
    found: dict[int, list[Place]] = {}
    for module, loaded in list(sys.modules.items()):
        if module != "__main__" and module.partition(".")[0] in own:
            for name, value in getattr(loaded, "__dict__", {}).items():
                found.setdefault(id(value), []).append((module, name))
    return found


def is_only_at(value: object, places: list[Place]) -> bool:
    """Whether it can be changed in place without changing another variable."""
    return set(variables_of(own_names()).get(id(value), ())) <= set(places)


def assign(holder: Any, name: str, value: Any, places: list[Place]) -> None:
    """places: the requester's variables with this value. A container is changed in place, for code that holds it."""
    old: Any = getattr(holder, "__dict__", {}).get(name)
    if old is not value and type(old) is type(value) and type(old) in (dict, set, list) and is_only_at(old, places):
        old.clear()
        (old.extend if type(old) is list else old.update)(value)
    else:
        setattr(holder, name, value)


def module_object(places: list[Place], kind: type) -> object:
    """The object that a module has in such a variable, if the task has imported that module; else a new one."""
    for module, name in places:
        found = getattr(sys.modules.get(module), name, None)
        if type(found) is kind and is_only_at(found, places):
            return found
    return object.__new__(kind)


def loaded_class(module: str, name: str) -> object:
    """For a type hint, which must not import anything: its name stands in for a class that is not loaded."""
    return getattr(sys.modules.get(module), name, name)
