"""What a task runs: reads an input, calls the function, and prints what it has given and printed."""

import contextlib
import io
import pickle
import sys
import traceback

from .wire import ResultWriter


def main(own: set[str]) -> None:
    with open("/data/function.pickle", "rb") as file:
        function = pickle.load(file)
    printed, answer = io.StringIO(), io.BytesIO()
    try:
        with contextlib.redirect_stdout(printed):
            value = function(pickle.load(sys.stdin.buffer))
        ResultWriter(answer, own).dump((True, value, printed.getvalue()))
    except Exception as error:
        words = "".join(traceback.format_exception(type(error), error, error.__traceback__ and error.__traceback__.tb_next))
        sys.stdout.buffer.write(pickle.dumps((False, words, printed.getvalue()), protocol=5))
        sys.exit(words)
    sys.stdout.buffer.write(answer.getvalue())
