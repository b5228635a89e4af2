"""A task: reads its arguments, calls the function, and prints `[value, error, printed]` as JSON."""

import io
import json
import os
import pickle
import sys
import traceback

from .values import encoded

FUNCTION = "conun-function.pickle"
LAST_FRAMES = 10


def main(script: str) -> None:
    folder = os.path.dirname(script)
    own = {name.removesuffix(".py") for name in os.listdir(folder)} | {"__main__"}
    stdout, value, words = sys.stdout, None, None
    printed = sys.stdout = io.StringIO()
    try:
        with open(os.path.join(os.path.dirname(folder), "data", FUNCTION), "rb") as file:
            function, classes = pickle.load(file)

        class Arguments(pickle.Unpickler):
            def persistent_load(self, number: int) -> object:
                return classes[number]

        value = encoded(function(*Arguments(sys.stdin.buffer).load()), own)
    except BaseException as error:
        # Python's own report costs so many steps that a small task would run out of them.
        places = [(frame.f_code, line) for frame, line in traceback.walk_tb(error.__traceback__)]
        lines = [f'  File "{code.co_filename}", line {line}, in {code.co_name}\n' for code, line in places]
        theirs = [line for line in lines if "conun/remote" not in line]
        words = f"{''.join(theirs[-LAST_FRAMES:])}{type(error).__name__}: {error}"
    stdout.write(json.dumps([value, words, printed.getvalue()], separators=(",", ":")))
    stdout.flush()
    sys.exit(words)
