"""A task: reads its arguments, calls the function, and prints `[value, error, printed]` as JSON.

With an error, the value describes the exception if the function raised it.
"""

import io
import json
import os
import sys
import traceback
from typing import Any

from .loading import load_call
from .values import encoded

LAST_FRAMES = 10
MAX_EXCEPTION_CHARACTERS = 100_000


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
    stdout, value, words = sys.stdout, None, None
    printed = sys.stdout = io.StringIO()
    try:
        function, arguments = load_call(script)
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
