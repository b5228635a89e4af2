"""Writes a result as JSON: what that lacks is a list of a kind and its parts. See docs/design/python-results.md."""

import binascii
import time
from typing import Any

from .parts import TIMINGS, BaseEncoder, Deferred, Unchecked

MARK = "conun-result"
# Longer bytes, and so all arrays, are written after the JSON.
INLINE_BYTES = 48
# The subclass of float that time.time() gives in the sandbox.
CLOCK_READING = getattr(time.time, "kind", None)


class Encoder(BaseEncoder):
    def __init__(self, own: set[str], allow_pickle: bool = False, has_sections: bool = True) -> None:
        super().__init__(own, allow_pickle)
        self._has_sections = has_sections
        self._labels = 0

    def encode(self, value: Any) -> Any:
        kind = type(value)
        if kind is float or kind is str or kind is bool or value is None:
            return value
        if kind is int:
            return value if value.bit_length() <= 64 else ["int", hex(value)]
        if kind is CLOCK_READING:
            return float(value)
        if id(value) in self.seen:
            return self._reference(value)
        head, body = self._split(value)
        node = []
        for part in head:
            node.append(part(self) if type(part) is Deferred else self.encode(part))
        if id(value) in self.seen:  # a tuple within one of its own items
            return ["last", *node[1:], self._reference(value)]
        self.seen[id(value)] = node, value
        for part in body:
            node.append(part(self) if type(part) is Deferred else self.encode(part))
        return node

    def _reference(self, value: Any) -> list[Any]:
        node, _ = self.seen[id(value)]
        if node[0] != "shared":
            self._labels += 1
            node[:0] = "shared", self._labels
        return ["ref", node[1]]

    def _split(self, value: Any) -> tuple[Any, Any]:
        """The parts that create the value, and those that fill it. Only the latter can refer to it."""
        kind = type(value)
        if kind is list or kind is set:
            return [kind.__name__], value
        if kind is tuple or kind is frozenset:
            return [kind.__name__, *value], ()
        if kind is dict and TIMINGS.isdisjoint(value):
            return ["dict"], [one for pair in value.items() for one in pair]
        if kind is bytes or kind is Unchecked:
            if self._has_sections and (kind is Unchecked or len(value) > INLINE_BYTES):
                self.sections.append(value)
                return ["section", len(value)], ()
            return ["bytes", binascii.b2a_base64(value, newline=False).decode()], ()
        from .splitting import split

        return split(value, self)


def encoded(value: Any, own: set[str]) -> Any:
    """As JSON alone."""
    return Encoder(own, has_sections=False).encode(value)
