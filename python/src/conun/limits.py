"""Limits on results. Without them, a small one could exhaust the stack or take hours to decode."""

import collections
import itertools
import json
from collections.abc import Sequence
from typing import Any

MAX_DEPTH = 500
# Dividing numbers takes time in proportion to the square of their length.
MAX_NUMBER_BITS = 2**18
MAX_FLAG_BITS = 2**12
# Keys with the same hash are all compared with each other.
MAX_COLLISIONS = 256
NOT_BRACKETS = bytes(set(range(256)) - set(b"[]{}"))
STEPS = {ord("["): 1, ord("{"): 1, ord("]"): -1, ord("}"): -1}


def parsed(output: bytes) -> Any:
    """The parser's only limit is Python's recursion limit, which the requester may have raised beyond the stack."""
    outside_strings = b"".join(output.replace(b"\\\\", b"").replace(b'\\"', b"").split(b'"')[::2])
    brackets = outside_strings.translate(None, NOT_BRACKETS)
    if max(itertools.accumulate(map(STEPS.__getitem__, brackets)), default=0) > MAX_DEPTH:
        raise ValueError(f"it is nested more than {MAX_DEPTH} levels deep")
    return json.loads(output.decode())


def checked_keys(keys: Sequence[Any]) -> Sequence[Any]:
    if len(keys) > MAX_COLLISIONS and max(collections.Counter(map(hash, keys)).values()) > MAX_COLLISIONS:
        raise ValueError(f"more than {MAX_COLLISIONS} of its keys have the same hash")
    return keys


def checked_numbers(*numbers: int) -> tuple[int, ...]:
    if any(one.bit_length() > MAX_NUMBER_BITS for one in numbers):
        raise ValueError(f"it holds a fraction or range with a number of more than {MAX_NUMBER_BITS} bits")
    return numbers
