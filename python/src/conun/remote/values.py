"""Writes a result as JSON: what that lacks is a list of a kind and its parts. `decoding` reads it."""

import binascii
from typing import Any

# Whether arrays of floats are written number by number, which lets spot checks compare them within a tolerance.
spells_floats = False


def encoded(value: Any, own: set[str]) -> Any:
    kind = type(value)
    if kind is float or kind is str or kind is bool or value is None:
        return value
    if kind is int:
        return value if value.bit_length() <= 64 else ["int", hex(value)]
    if kind in (list, tuple, set, frozenset):
        return [kind.__name__, *[encoded(one, own) for one in value]]
    if kind is dict:
        return ["dict", *[encoded(one, own) for pair in value.items() for one in pair]]
    if kind is bytes:
        return ["bytes", binascii.b2a_base64(value, newline=False).decode()]
    from .objects import parts_of

    return [encoded(part, own) for part in parts_of(value, own)]
