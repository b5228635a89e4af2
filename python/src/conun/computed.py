"""Variables of the requester's modules whose source does not tell their value. Tasks compute them again on import."""

import dataclasses
from typing import Any

from .digest import digest_of

# A module, and the names that lead from it to a variable.
Location = tuple[str, ...]
# By the hash of a value's pickle. An executor may examine the same variable for each call.
_digests: dict[int, str | None] = {}


@dataclasses.dataclass(frozen=True, eq=False)
class Computed:
    label: str
    location: Location
    value: Any
    # Of the value when its call was captured.
    digest: str | None
    # Whether it is compared for each call.
    is_watched: bool

    @staticmethod
    def of(holder: Any, name: str, label: str, pickled: bytes | None, is_watched: bool) -> Computed:
        """holder: a module or class."""
        value = vars(holder)[name]
        if pickled is None or hash(pickled) not in _digests:
            _digests[hash(pickled)] = digest_of(value)
        path = (holder.__module__, *holder.__qualname__.split(".")) if isinstance(holder, type) else (holder.__name__,)
        return Computed(label, (*path, name), value, _digests[hash(pickled)], is_watched)


def describe_changed(variables: list[Computed]) -> list[str]:
    """Describes changes between the calls of one job, to objects that are too large to compare for each call."""
    unwatched = {(one.label, one.digest): one.value for one in variables if not one.is_watched}
    changed = {label for (label, digest), value in unwatched.items() if digest_of(value) != digest}
    advice = "All calls get the value that its source gives it: pass it as an argument."
    return [f"{label} has changed since a call was submitted, and is not sent. {advice}" for label in sorted(changed)]
