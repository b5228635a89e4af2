"""What an encoder shares with the functions that take values apart for it."""

from typing import Any

# scikit-learn's names for durations, which differ between honest runs.
TIMINGS = {"refit_time_", *[f"{kind}{step}_time" for kind in ("", "mean_", "std_") for step in ("fit", "score")]}


class Unchecked(bytes):
    """Spot checks compare only its length."""


class BaseEncoder:
    """own: the requester's modules."""

    def __init__(self, own: set[str], allow_pickle: bool) -> None:
        self.own = own
        self.allow_pickle = allow_pickle
        self.sections: list[bytes] = []
        # What does not arrive as it was, without repetitions.
        self.losses: dict[str, None] = {}
        # By id: each object's node, and the object, which keeps that id unique.
        self.seen: dict[int, tuple[list[Any], Any]] = {}

    def encode(self, value: Any) -> Any:
        raise NotImplementedError


class Deferred:
    """A part that a function encodes, when its turn has come."""

    def __init__(self, function: Any, value: Any) -> None:
        self._function = function
        self._value = value

    def __call__(self, encoder: BaseEncoder) -> Any:
        return self._function(self._value, encoder)
