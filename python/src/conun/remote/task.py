"""A task: reads its arguments, calls the function, and writes its answer as in docs/design/python-results.md."""

import functools
import json
import os
import sys
import traceback
from typing import Any

from . import capturing
from .changes import observer
from .loading import load_call
from .parts import Unchecked
from .preferences import ALLOW_PICKLE, HAS_SECTIONS
from .values import MARK, Encoder
from .writing import writes

LAST_FRAMES = 10
_is_prepared = False
to_json = json.JSONEncoder(separators=(",", ":")).encode


@functools.cache
def own_names() -> set[str]:
    """The requester's modules, which are next to this package."""
    folder = os.path.dirname(os.path.dirname(os.path.dirname(__file__)))
    return {name.removesuffix(".py") for name in os.listdir(folder)} | {"__main__"}


def described(error: Exception, own: set[str]) -> Any:
    """None if that is not possible, which must not hide the exception's text."""
    try:
        from .raising import description_of

        return description_of(error, own)
    except Exception:
        return None


def kept(result: Any) -> tuple[Any, list[bytes]]:
    """A value that needs `allow_pickle`, and its sections. It is paid for, and `attach` can still read it."""
    encoder = Encoder(own_names(), True, HAS_SECTIONS)
    try:
        return ["kept", encoder.encode(result)], encoder.sections
    except Exception:
        return None, []


def write_answer(
    file: Any, value: Any, words: str | None, sections: list[bytes], messages: list[Any], is_marked: bool = True
) -> None:
    """is_marked: also without sections and messages, which another run in a container may have."""
    answer = to_json([value, words, ""]).encode()
    parts = [answer, *sections]
    sizes = " ".join(f"~{len(one)}" if type(one) is Unchecked else str(len(one)) for one in parts)
    if is_marked or sections or messages:
        parts = [f"{MARK} {sizes}\n".encode(), *parts, to_json(messages).encode()]
    file.writelines(parts)
    file.flush()


def prepare_process() -> None:
    """Only before the first task: later ones keep the filters and log levels that an initializer has set."""
    global _is_prepared
    if _is_prepared:
        return
    _is_prepared = True
    capturing.show_deprecations()
    if "logging" in sys.modules:
        from .logs import capture_records

        capture_records()


def main(script: str, redirect: Any = None) -> None:
    """redirect: captures further output, until its result is closed."""
    stdout = sys.stdout
    value = words = None
    sections: list[bytes] = []
    redirection = redirect and redirect()
    prepare_process()
    writes.watch()
    capturing.start()
    try:
        function, arguments = load_call(script)
        own = own_names()
        writes.start(own)
        # In the sandbox, the comparison would count against a step limit that the user may have set.
        if redirect:
            observer.start(own)
        try:
            result = observer.call(function, arguments, {})
        except Exception as error:
            value = described(error, own)
            raise
        encoder = Encoder(own, ALLOW_PICKLE, HAS_SECTIONS)
        try:
            value = encoder.encode(result)
        except RecursionError:
            raise TypeError("The result cannot come back: it is nested too deeply.") from None
        except TypeError:
            if redirect and not ALLOW_PICKLE:
                value, sections = kept(result)
            raise
        sections = encoder.sections
        for loss in encoder.losses:
            capturing.messages.add("loss", loss)
    except BaseException as error:
        # Python's own report costs so many steps that a small task would run out of them.
        places = [(frame.f_code, line) for frame, line in traceback.walk_tb(error.__traceback__)]
        lines = [f'  File "{code.co_filename}", line {line}, in {code.co_name}\n' for code, line in places]
        theirs = [line for line in lines if "conun/remote" not in line]
        words = f"{''.join(theirs[-LAST_FRAMES:])}{type(error).__name__}: {error}"
    writes.finish()
    capturing.stop()
    if redirection:
        redirection.close()
    stdout.flush()
    write_answer(stdout.buffer, value, words, sections, capturing.take(), is_marked=bool(redirect))
    sys.exit(words)
