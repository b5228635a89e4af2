"""Results of a library's classes that are a tuple or a dict with names, as scipy's are. Their methods stay behind."""

from typing import Any


def named(values: dict[Any, Any], name: str) -> Any:
    # Libraries obey names with an underscore in front, and these are a stranger's.
    if name.startswith("_") or name not in values:
        raise AttributeError(f"The result has no {name}: only its values were returned, not its methods.")
    return values[name]


class Record(tuple[Any, ...]):
    """A tuple whose items have names. There may be names for further values."""

    _values: dict[Any, Any]

    def __getattr__(self, name: str) -> Any:
        return named(vars(self).get("_values", {}), name)

    def _asdict(self) -> dict[Any, Any]:
        return dict(self._values)

    @property
    def _fields(self) -> tuple[Any, ...]:
        return tuple(self._values)[: len(self)]

    def __repr__(self) -> str:
        return f"Record({', '.join(f'{name}={value!r}' for name, value in self._values.items())})"


def record_of(items: dict[Any, Any], further: dict[Any, Any]) -> Record:
    record = Record(items.values())
    record._values = items | further
    return record


class Bunch(dict[Any, Any]):
    """A dict whose keys are attributes too."""

    def __getattr__(self, name: str) -> Any:
        return named(self, name)
