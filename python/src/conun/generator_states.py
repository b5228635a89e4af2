"""Reads the state of a random generator, so that the next reading differs although nothing was drawn.

Drawing a seed instead would change the numbers that the program draws next, also if its tasks use none. So readings
are counted. A Mersenne Twister has room for the count in its state, where seeding it again resets the count: once the
first word has been given out, only its highest bit is ever used.
"""

import _random
import array
import itertools
import random
import secrets
import sys
import threading
import weakref
from typing import Any

UNUSED_BITS = 2**31 - 1
# The place of the first word in the state of torch's generator for processors, and the size of that state.
TORCH_WORD, TORCH_BYTES = slice(24, 28), 5056

_lock = threading.Lock()
# By the lock of each other generator of numpy, which unlike its owner can have a weak reference. They have no `seed`.
_readings: weakref.WeakKeyDictionary[Any, int] = weakref.WeakKeyDictionary()


def take_state(generator: Any) -> bytes:
    with _lock:
        if isinstance(generator, random.Random):
            return python_state(generator)
        if hasattr(generator, "manual_seed"):
            return torch_state(generator)
        return numpy_state(getattr(generator, "_bit_generator", generator))


def counted(word: int) -> int:
    return word & ~UNUSED_BITS | (word + 1) & UNUSED_BITS


def python_state(generator: random.Random) -> bytes:
    state = _random.Random.getstate(generator)
    # No other thread runs within a chain of built-in iterators, so this cannot undo a draw that one has made meanwhile.
    is_unchanged = map(state.__eq__, map(_random.Random.getstate, [generator]))
    next_states = itertools.compress([(counted(state[0]), *state[1:])], is_unchanged)
    next(map(_random.Random.setstate, [generator], next_states, strict=False), None)
    return array.array("I", state).tobytes()


def numpy_state(generator: Any) -> bytes:
    with generator.lock:
        state = generator.state
        inner = state["state"]
        if state["bit_generator"] == "MT19937" and inner["pos"]:
            words = inner["key"].tolist()
            generator.state = state | {"state": inner | {"key": [counted(words[0]), *words[1:]]}}
            return bytes(inner["key"]) + int(inner["pos"]).to_bytes(2)
    _readings[generator.lock] = _readings.get(generator.lock, 0) + 1
    parts = [one.tolist() if hasattr(one, "tolist") else one for one in [*inner.values(), state.get("buffer_pos")]]
    return repr([parts, _readings[generator.lock]]).encode()


def torch_state(generator: Any) -> bytes:
    torch, state = sys.modules["torch"], bytes(generator.get_state().tolist())
    if len(state) != TORCH_BYTES:  # it belongs to a GPU
        return secrets.token_bytes()
    changed = bytearray(state)
    changed[TORCH_WORD] = counted(int.from_bytes(state[TORCH_WORD], sys.byteorder)).to_bytes(4, sys.byteorder)
    generator.set_state(torch.frombuffer(changed, dtype=torch.uint8))
    return state
