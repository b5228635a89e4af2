from dataclasses import dataclass


@dataclass(frozen=True)
class Point:
    x: float
    y: float


def halved(value):
    return value / 2
