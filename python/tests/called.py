"""What the tests of the executor and of joblib send to tasks."""

import json
import random
import statistics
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


def fail(kind):
    raise {
        "own": lambda: Rejected("late", code=7),
        "file": lambda: FileNotFoundError(2, "missing", "a.txt"),
        "library": lambda: statistics.StatisticsError("no data"),
        "json": lambda: json.JSONDecodeError("bad", "{", 1),
        "opaque": lambda: ValueError(threading.Lock()),
        "stop": StopIteration,
        "exit": SystemExit,
    }[kind]()


def roll():
    return DICE.random()
