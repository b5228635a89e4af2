"""A task: reads its arguments, calls the function, and prints `[value, error, printed]` as JSON.

With an error, the value describes the exception if the function raised it.
"""

import io
import json
import os
import pickle
import random
import sys
import traceback
from typing import Any

from .values import encoded

FUNCTION = "conun-function.pickle"
LAST_FRAMES = 10
MAX_EXCEPTION_CHARACTERS = 100_000
# An input is a seed of this length, the function if its file is empty, and the pickled arguments.
SEED_BYTES = 16
NO_SEED = bytes(SEED_BYTES)


def seed_generators(seed: bytes, generators: list[Any]) -> None:
    """Gives each generator a stream of its own."""
    if seed == NO_SEED:
        return
    random.seed(seed)
    sympy = getattr(sys.modules.get("sympy.core.random"), "rng", None)
    others: list[Any] = [sys.modules.get("numpy.random"), sympy, *generators]
    for place, one in enumerate(others):
        key = seed + place.to_bytes(4)
        if isinstance(one, random.Random):
            one.seed(key)
        elif hasattr(one, "set_state"):  # numpy.random, or a RandomState
            one.seed(list(key))
        elif one is not None:  # a BitGenerator
            one.__init__(list(key))


def own_names() -> set[str]:
    """The requester's modules, which are next to this package."""
    folder = os.path.dirname(os.path.dirname(os.path.dirname(__file__)))
    return {name.removesuffix(".py") for name in os.listdir(folder)} | {"__main__"}


def described(error: BaseException) -> Any:
    """Its class, arguments and attributes; with only its message if those cannot be returned."""
    kind = type(error)
    builtin: Any = next(base for base in kind.__mro__ if base.__module__ == "builtins")
    name = kind.__module__, kind.__qualname__
    try:
        whole = encoded((*name, builtin.__reduce__(error)[1], vars(error)), own_names())
    except Exception:
        whole = None
    if whole and len(json.dumps(whole)) <= MAX_EXCEPTION_CHARACTERS:
        return whole
    # Code that catches the exception may rely on its attributes.
    return None if vars(error) else encoded((*name, (str(error)[:MAX_EXCEPTION_CHARACTERS],), {}), set())


def main(script: str, on_seeded: Any = None) -> None:
    folder = os.path.dirname(script)
    stdout, value, words = sys.stdout, None, None
    printed = sys.stdout = io.StringIO()
    try:
        seed = sys.stdin.buffer.read(SEED_BYTES)
        with open(os.path.join(os.path.dirname(folder), "data", FUNCTION), "rb") as file:
            load = pickle.Unpickler(file if file.peek(1) else sys.stdin.buffer).load
            function, _ = load()
            for apply, *setting in load():
                apply(*setting)
            shared, generators = load(), load()

        class Arguments(pickle.Unpickler):
            def persistent_load(self, number: int) -> object:
                return shared[number]

        arguments = Arguments(sys.stdin.buffer).load()
        seed_generators(seed, generators)
        if on_seeded:
            on_seeded()
        try:
            result = function(*arguments)
        except Exception as error:
            value = described(error)
            raise
        value = encoded(result, own_names())
    except BaseException as error:
        # Python's own report costs so many steps that a small task would run out of them.
        places = [(frame.f_code, line) for frame, line in traceback.walk_tb(error.__traceback__)]
        lines = [f'  File "{code.co_filename}", line {line}, in {code.co_name}\n' for code, line in places]
        theirs = [line for line in lines if "conun/remote" not in line]
        words = f"{''.join(theirs[-LAST_FRAMES:])}{type(error).__name__}: {error}"
    stdout.write(json.dumps([value, words, printed.getvalue()], separators=(",", ":")))
    stdout.flush()
    sys.exit(words)
