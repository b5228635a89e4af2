"""Reports what a call changes in its inputs and outer variables. These are copies, so the requester's stay the same."""

import collections
import contextlib
import functools
import opcode
import types
from collections.abc import Callable
from typing import Any

from .capturing import messages
from .contents import SCALARS, Contents, contents_of

# In the unit of `Contents.cost`.
TASK_BUDGET, RESULT_BUDGET = 1000, 200
CALL_COST = 20
# This package's wrappers observe the calls within them, and scikit-learn's loops pass clones.
UNOBSERVED = "conun.remote.", "sklearn.utils.parallel"
# The function's place among the inputs. No parameter has this name.
FUNCTION = "<function>"


class Record:
    """An object before the call. A reference to it would delay its finalizer, and make `ndarray.resize` fail."""

    def __init__(self, kind: type, summary: list[Any]) -> None:
        self.kind, self.summary = kind, summary
        self.parts: dict[str, Record] = {}

    def matches(self, kind: type, summary: list[Any]) -> bool:
        if kind is not self.kind or len(summary) != len(self.summary):
            return False
        pairs = zip(summary, self.summary, strict=True)
        # NaN differs from itself.
        return summary == self.summary or all(new == old or (new != new and old != old) for new, old in pairs)


class State:
    """What some objects hold, nearest parts first, until the budget is spent."""

    def __init__(self, roots: dict[str, Any], own: set[str], budget: int, has_variables: bool) -> None:
        self._own, self.budget = own, budget
        self._records: dict[str, Record] = {}
        # The names in those functions that test whether a key is present.
        self._looked_up: set[str] = set()
        seen: dict[int, Any] = {}
        waiting = collections.deque((self._records, place, one) for place, one in roots.items())
        while waiting and self.budget > 0:
            records, place, value = waiting.popleft()
            if id(value) in seen or is_named_cache(place) or not (contents := self._read(value)):
                continue
            if type(value) not in SCALARS:
                seen[id(value)] = value
            if type(value) is types.FunctionType and looks_up(code := value.__code__):
                self._looked_up.update(code.co_names, code.co_freevars)
            self.budget -= contents.cost
            record = records[place] = Record(type(value), contents.summary)
            waiting += [(record.parts, *one) for one in contents.parts.items() if has_variables or is_part(one[0])]
        self.ids = set(seen)

    def first_change(self, roots: dict[str, Any], returned: set[int], has_result: bool) -> str | None:
        """returned: the ids of the objects in the result. An input among them has reached the requester."""
        waiting = collections.deque((place, place, True, one, roots[place]) for place, one in self._records.items())
        while waiting:
            path, place, is_input, record, value = waiting.popleft()
            if (is_input and id(value) in returned) or not (contents := self._read(value)):
                continue
            if not record.matches(type(value), contents.summary):
                if has_result and not is_input and self._is_cache(place, record, contents):
                    continue
                return path
            for key, part in record.parts.items():
                if key in contents.parts:
                    inner = path + key if is_part(key) else key
                    waiting.append((inner, key, is_input and key.startswith("["), part, contents.parts[key]))
        return None

    def _read(self, value: Any) -> Contents | None:
        try:
            return contents_of(value, self._own)
        except Exception:  # the other objects are still compared
            return None

    def _is_cache(self, place: str, before: Record, after: Contents) -> bool:
        """Whether a variable or private attribute was set on first use, or is a lookup table that has grown."""
        if is_part(place) and not place.startswith("._"):
            return False
        is_table = issubclass(before.kind, dict) and place.rpartition(".")[2] in self._looked_up
        return before.kind is types.NoneType or (is_table and after.summary[:1] != before.summary[:1])


def is_part(place: str) -> bool:
    """Whether it is an item or attribute, as opposed to a variable."""
    return place.startswith(("[", "."))


def is_named_cache(place: str) -> bool:
    name = place.lower()
    return "cache" in name or ("memo" in name and "memor" not in name)


def looks_up(code: types.CodeType) -> bool:
    return opcode.opmap["CONTAINS_OP"] in code.co_code[::2] or not {"get", "KeyError"}.isdisjoint(code.co_names)


def roots_of(function: Any, arguments: tuple[Any, ...], named: dict[str, Any]) -> dict[str, Any]:
    """The function and its inputs, by the names of its parameters. Empty if the call is not observed."""
    kind = type(function)
    if kind is functools.partial:
        return roots_of(function.func, (*function.args, *arguments), function.keywords | named)
    if kind is types.MethodType:
        return roots_of(function.__func__, (function.__self__, *arguments), named)
    if str((function if kind is types.FunctionType else kind).__module__).startswith(UNOBSERVED):
        return {}
    if kind is types.FunctionType:
        names, roots = function.__code__.co_varnames[: function.__code__.co_argcount], {FUNCTION: function}
    else:
        names, roots = (), {"self": function.__self__ if kind is types.BuiltinMethodType else function}
    return {names[at] if at < len(names) else f"args[{at}]": one for at, one in enumerate(arguments)} | named | roots


class ChangeObserver:
    """Outside a native task it has no budget, and only calls the function."""

    def __init__(self) -> None:
        self._budget = 0
        # False after an initializer, whose variables are meant to belong to the worker's process.
        self.has_variables = True

    def start(self, own: set[str]) -> None:
        self._own = own - {"conun"}
        self._budget = TASK_BUDGET

    def call(self, function: Callable[..., Any], arguments: tuple[Any, ...], named: dict[str, Any]) -> Any:
        if self._budget <= 0 or not (roots := roots_of(function, arguments, named)):
            return function(*arguments, **named)
        before = State(roots, self._own, self._budget, self.has_variables)
        self._budget = before.budget - CALL_COST
        result = function(*arguments, **named)
        with contextlib.suppress(Exception):  # a key that cannot be compared must not cost the result
            self._report(before, roots, result)
        return result

    def _report(self, before: State, roots: dict[str, Any], result: Any) -> None:
        # Most calls change nothing, and their results need not be read.
        if before.first_change(roots, set(), result is not None):
            returned = State({"result": result}, self._own, RESULT_BUDGET, has_variables=False).ids
            if path := before.first_change(roots, returned, result is not None):
                messages.add("change", path)
                self._budget = 0


observer = ChangeObserver()
