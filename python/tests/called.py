"""What the tests of the executor and of joblib send to tasks."""

import errno
import json
import os
import random
import statistics
import subprocess
import threading

DICE = random.Random()
ran = []


class Rejected(Exception):
    def __init__(self, reason, *, code):
        super().__init__(f"rejected: {reason}")
        ran.append("constructor")
        self.code = code


class Payload:
    def __reduce__(self):
        return mark, ()


def mark():
    ran.append("unpickled")


def fill_disk():
    raise OSError(28, "full")


def fail(kind):
    raise {
        "own": lambda: Rejected("late", code=7),
        "file": lambda: FileNotFoundError(2, "missing", "a.txt"),
        "missing": lambda: os.stat("missing.raw"),
        "named": lambda: OSError(errno.ENOSPC, "full"),
        "spelled": fill_disk,
        "tool": lambda: subprocess.CalledProcessError(3, ["tool"]),
        "library": lambda: statistics.StatisticsError("no data"),
        "json": lambda: json.JSONDecodeError("bad", "{", 1),
        "opaque": lambda: ValueError(threading.Lock()),
        "stop": StopIteration,
        "exit": SystemExit,
    }[kind]()


def roll():
    return DICE.random()
