"""A script with all kinds of definitions of its own. Tests run it as `__main__`."""

import abc
import collections
import dataclasses
import enum
import functools
from math import sqrt
from pathlib import Path
from typing import ClassVar, Generic, NamedTuple, TypedDict, TypeVar

from shapes import Point, halved

T = TypeVar("T")
Pair = collections.namedtuple("Pair", "left right", defaults=[7])


class Colour(enum.Enum):
    RED = 1
    BLUE = 2

    def other(self):
        return Colour(3 - self.value)


class Level(enum.IntEnum):
    LOW = 1


class Row(TypedDict):
    name: "str"


class Span(NamedTuple):
    start: int
    end: "int" = 9

    def length(self):
        return self.end - self.start


@dataclasses.dataclass(frozen=True, slots=True, order=True)
class Trial:
    seed: int
    colour: Colour = Colour.RED


@dataclasses.dataclass
class Base(abc.ABC, Generic[T]):
    UNIT: ClassVar[int] = 10
    trial: T
    notes: list["str"] = dataclasses.field(default_factory=list, kw_only=True)

    @abc.abstractmethod
    def size(self):
        return self.UNIT


@dataclasses.dataclass
class Outcome(Base[Trial]):
    scale: dataclasses.InitVar[int] = 1
    total: int = dataclasses.field(init=False)

    def __post_init__(self, scale):
        self.total = self.size() * scale

    def size(self):
        return super().size() + self.__seed

    @functools.cached_property
    def __seed(self):
        return self.trial.seed


@functools.cache
def fibonacci(n):
    return n if n < 2 else fibonacci(n - 1) + fibonacci(n - 2)


def everything(trial: Trial, span: "Span"):
    other = dataclasses.replace(trial, colour=trial.colour.other())
    return [
        {other: Outcome(trial, 3)},
        (isinstance(trial, Trial), trial < Trial(3), repr(other), Level.LOW, Row(name="a")),
        (span._replace(start=span.length()), Pair(fibonacci(30)), Point(halved(trial.seed), sqrt(4)), Path("a") / "b"),
    ]


INPUTS = [Trial(1), Trial(2, Colour.BLUE)], [Span(1), Span(2, 5)]
