"""Limits what references can cost. A tuple that holds another one twice, 60 times over, takes centuries to hash."""

from collections.abc import Callable
from typing import Any, NamedTuple

from .limits import MAX_DEPTH

# The items that hashing and copying may reach through references: so many, and so many for each byte of the result.
FREE_ITEMS = 2**22
ITEMS_PER_BYTE = 4
BYTES_PER_ITEM = 8
ENDLESS = 2**60
# These kinds only point to their parts.
HOLDERS = "list", "tuple", "last"
# These copy the outer level of their parts. All other kinds may read them to any depth.
COPIERS = "own", "instance", "Bunch", "Record", "Counter", "OrderedDict", "deque"


class Extent(NamedTuple):
    """Of a value with its references written out."""

    items: int
    # Those that are reached through references.
    repeated: int
    depth: int


SINGLE = Extent(1, 0, 0)


def unlabelled(node: list[Any]) -> tuple[int | None, list[Any]]:
    return (node[1], node[2:]) if node[0] == "shared" and type(node[1]) is int else (None, node)


class ReferenceBudget:
    """has_identity: whether objects of the class with this module and name are hashed and compared by address."""

    def __init__(self, result_bytes: int, has_identity: Callable[[str, str], bool]) -> None:
        self._left = FREE_ITEMS + ITEMS_PER_BYTE * result_bytes
        self._has_identity = has_identity
        self._shared: dict[int, Extent] = {}

    def measure(self, written: Any) -> Extent:
        """Charges what decoding it will read."""
        if not isinstance(written, list):
            return Extent(1 + len(written) // BYTES_PER_ITEM, 0, 0) if isinstance(written, str) else SINGLE
        label, (kind, *parts) = unlabelled(written)
        is_opaque = kind == "own" and self._has_identity(*parts[:2])
        if label is not None:
            if label in self._shared:
                raise ValueError("two of its values have the same label")
            self._shared[label] = SINGLE if is_opaque else Extent(ENDLESS, 0, 0)
        extents = list(map(self.measure, parts))
        for position, part in enumerate(parts):
            if extents[position].repeated and is_read(kind, position, part):
                self.charge(extents[position])
        if kind == "ref":
            target = self._shared[parts[0]]
            extent = Extent(target.items, target.items, target.depth)
        elif kind == "section":
            extent = Extent(1 + abs(int(parts[0])) // BYTES_PER_ITEM, 0, 0)
        elif is_opaque or not parts:
            extent = SINGLE
        else:
            items, repeated, depths = zip(*extents, strict=True)
            extent = Extent(min(ENDLESS, 1 + sum(items)), sum(repeated), 1 + max(depths))
        if label is not None:
            self._shared[label] = extent
        return extent

    def charge(self, extent: Extent) -> None:
        self._left -= extent.repeated
        if self._left < 0 or extent.depth > MAX_DEPTH:
            advice = "use plain keys, or allow_pickle=True for a pool that you trust"
            raise ValueError(f"a key, array or frame contains itself, or repeats shared values too often: {advice}")


def is_read(kind: str, position: int, part: list[Any]) -> bool:
    if kind == "dict":
        return position % 2 == 0
    if kind in COPIERS:
        return part[0] not in ("dict", "list", "set", "tuple")
    return kind not in HOLDERS
