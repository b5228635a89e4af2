"""What the job of a function is called if the requester gives no name."""

import functools
import os

MAX_LENGTH = 80


def name_of(function: object) -> str:
    """A lambda is called after its file, which is sent with it. In a notebook or at a prompt, it has none."""
    while isinstance(function, functools.partial):
        function = function.func
    try:
        name = function.__name__  # type: ignore[attr-defined]
    except Exception:  # a callable object's `__getattr__` may raise anything
        name = None
    if name == "<lambda>":
        file = os.path.basename(getattr(getattr(function, "__code__", None), "co_filename", ""))
        name = f"lambda in {file}" if file.endswith(".py") and not file[:-3].isdigit() else "lambda"
    text = name if isinstance(name, str) else type(function).__name__
    return "".join(filter(str.isprintable, text))[:MAX_LENGTH]


def name_flags(name: str, flags: list[str]) -> list[str]:
    """flags: the requester's, which may name the job or make it private."""
    return [] if any(one.partition("=")[0] in ("--name", "--private") for one in flags) else [f"--name={name}"]
