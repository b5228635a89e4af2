"""Turns the options of a job into the flags of `conun job map`, which checks their values and combinations."""

import os
import sys
from collections.abc import Mapping
from decimal import Decimal
from numbers import Real
from typing import Any

from .budget import con_text, wei_of
from .request import AMOUNTS, LISTS, MAX_CONFIDENCE, MIN_CONFIDENCE, NEED_NATIVE, OPT_OUTS, SWITCHES, Request


def check_confidence(value: object) -> None:
    if not (isinstance(value, Real | Decimal) and MIN_CONFIDENCE <= float(value) <= MAX_CONFIDENCE):
        expected = f"a number from {MIN_CONFIDENCE} to {MAX_CONFIDENCE}, such as 0.99"
        raise ValueError(f"confidence= must be {expected}, not {value!r}.")


def flag_of(name: str, value: Any) -> str | None:
    """None if the value asks for the default."""
    flag = name.replace("_", "-")
    if value is None:
        return None
    if name in SWITCHES:
        return f"--{flag}" if value else None
    if name in OPT_OUTS:
        if not isinstance(value, bool):
            raise TypeError(f"{name}= must be True or False.")
        return None if value else f"--no-{flag}"
    if name == "confidence":
        check_confidence(value)
    if name in ("compare_ignore", *LISTS) and not isinstance(value, str | os.PathLike):
        value = ",".join(map(os.fspath, value))
    if name in LISTS and not value:
        return None
    return f"--{flag}={con_text(wei_of(value)) if name in AMOUNTS else value}"


def request_flags(request: Mapping[str, Any]) -> list[str]:
    if unknown := request.keys() - Request.__optional_keys__:
        raise TypeError(f"There is no option {min(unknown)}=.")
    given = {name: flag for name, value in request.items() if (flag := flag_of(name, value))}
    for name in given:
        if name in [*NEED_NATIVE, "env"] and "native" not in given:
            raise TypeError(f"{name}= applies only to containers: add native=True.")
    flags = list(given.values())
    if "native" in given and "base" not in given:
        flags.append(f"--python={sys.version_info.major}.{sys.version_info.minor}")
    return flags
