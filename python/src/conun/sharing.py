"""Finds the objects that many calls of a job have in common, so that they are sent once."""

import collections
import types
from typing import Any

from .modules import own_modules
from .sending import InputSender, Needs

# Every task loads all shared objects, so an object is shared only if at least one call in so many uses it.
SHARE_OF_CALLS = 16
SHORT_TEXT = 256


class Sharing:
    def __init__(self) -> None:
        self._needs = Needs({"__main__", *own_modules()})
        # By id. Keeping the objects keeps their ids unique.
        self._objects: dict[int, Any] = {}
        self._uses: collections.Counter[int] = collections.Counter()
        self._calls = 0

    def add(self, call: tuple[Any, ...]) -> None:
        """Raises CannotTravel if the call cannot be sent; it does not count then."""
        scanner = Scanner(self._needs, self._objects)
        scanner.pickled(call, "The call")
        self._objects |= scanner.found
        self._uses.update(scanner.found.keys())
        self._calls += 1

    def common(self) -> dict[int, Any]:
        least = max(2, self._calls / SHARE_OF_CALLS)
        return {key: one for key, one in self._objects.items() if self._uses[key] >= least or is_definition(one)}


class Scanner(InputSender):
    """Lists the objects of a call. It does not look into those that an earlier call had."""

    def __init__(self, needs: Needs, earlier: dict[int, Any]) -> None:
        super().__init__(needs, earlier)
        self.found: dict[int, Any] = {}

    def persistent_id(self, value: Any) -> int | None:
        kind = type(value)
        is_number = value is None or kind in (bool, int, float, complex)
        if not is_number and not (kind in (str, bytes) and len(value) < SHORT_TEXT) and (kind is not tuple or value):
            self.found[id(value)] = value
        return super().persistent_id(value)


def is_definition(value: Any) -> bool:
    """A top-level function is shared even by a single call: the random generators among its globals are reseeded."""
    return type(value) is types.FunctionType and "<" not in value.__qualname__
