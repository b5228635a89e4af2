"""Generated object graphs, and a description of a graph that shows its classes and shared references."""

import collections
import dataclasses
import datetime
import decimal
import enum
import fractions
import pathlib
import random
import types
import typing
import uuid


class Node:
    pass


class Slotted:
    __slots__ = ("link",)


class Tally(collections.Counter):
    pass


class Stack(list):
    pass


class Doubling(dict):
    """Filling it through its own method would change it."""

    def __setitem__(self, key, value):
        super().__setitem__(key, (value, value))

    def __reduce__(self):
        return Doubling, (), (dict(self), vars(self)), None, None, fill_doubling


def fill_doubling(made, state):
    made.update(state[0])
    vars(made).update(state[1])


class Pair(typing.NamedTuple):
    left: object
    right: object


class Tagged(tuple):
    pass


class Colour(enum.Enum):
    RED = 1


@dataclasses.dataclass(frozen=True)
class Key:
    number: int


KST = datetime.timezone(datetime.timedelta(hours=9), "KST")
KEYS = [None, 7, -(2**99), 0.1, "", "shared", "fit_time", "한\ud800", b"\0" * 99, (), (1, (2,)), Key(1), Colour.RED]
LEAVES = [*KEYS, True, -0.0, float("nan"), float("inf"), 1j, range(3), bytearray(60), frozenset([1]), uuid.UUID(int=1)]
LEAVES += [datetime.datetime(2026, 1, 2, tzinfo=KST), datetime.time(1, fold=1), datetime.date.max, datetime.UTC]
LEAVES += [decimal.Decimal("1.10"), fractions.Fraction(1, 3), pathlib.Path("a/b"), pathlib.PureWindowsPath("C:/a")]
MUTABLE = [list, dict, set, Node, Slotted, Tally, Stack, Doubling, types.SimpleNamespace, collections.OrderedDict]
MUTABLE += [lambda: collections.defaultdict(list), lambda: collections.deque(maxlen=3)]


def graph(seed, leaves=()):
    dice = random.Random(seed)

    def pick(values):
        # `choice` may draw differently in other versions of Python.
        return values[int(dice.random() * len(values))]

    def anything():
        return pick(pick([nodes, nodes, LEAVES, leaves or LEAVES]))

    nodes = [pick(MUTABLE)() for _ in range(pick(range(1, 9)))]
    for _ in range(pick(range(4))):
        nodes.append(pick([tuple, Pair._make, Tagged])([anything(), anything()]))
    keys = KEYS + [one for one in nodes if type(one) is Node]
    for _ in range(4 * len(nodes)):
        node = pick(nodes)
        if isinstance(node, dict):
            node[pick(keys)] = anything()
        elif isinstance(node, (list, collections.deque)):
            node.append(anything())
        elif isinstance(node, set) and not node:
            node.add(pick(keys))
        if type(node) is Slotted or hasattr(node, "__dict__"):
            node.link = anything()
    return nodes[::-1]


def described(value, seen=None):
    seen = {} if seen is None else seen
    kind = type(value)
    if value is None or kind in (bool, int, float, str):
        return repr(value)
    if id(value) in seen:
        return seen[id(value)]
    seen[id(value)] = len(seen)
    if isinstance(value, dict):
        items = [one for pair in value.items() for one in pair]
    elif isinstance(value, (list, tuple, set, collections.deque)):
        items = list(value)
    elif kind in (Node, Slotted, types.SimpleNamespace):
        items = []
    else:
        return kind, repr(value), str(value), getattr(value, "dtype", None)
    settings = getattr(value, "default_factory", None), getattr(value, "maxlen", None)
    return kind, settings, [described(one, seen) for one in (*items, getattr(value, "link", "no link"))]
