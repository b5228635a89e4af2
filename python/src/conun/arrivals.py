"""Keeps results until it is their turn."""

from collections import OrderedDict

# How a task ended, and what it wrote.
Answer = tuple[str, bytes]


class Arrivals:
    def __init__(self, ordered: bool) -> None:
        self._ordered = ordered
        self._waiting: OrderedDict[int, Answer] = OrderedDict()
        self._hashes: dict[int, int] = {}
        self.given = 0

    def __len__(self) -> int:
        return len(self._hashes)

    def add(self, index: int, answer: Answer) -> bool:
        """Whether it takes the place of another one that has been given."""
        before, self._hashes[index] = self._hashes.get(index), hash(answer)
        if before is None or index in self._waiting:
            self._waiting[index] = answer
            return False
        return before != self._hashes[index]

    def take(self) -> tuple[int, Answer] | None:
        index = self.given if self._ordered else next(iter(self._waiting), -1)
        if index not in self._waiting:
            return None
        self.given += 1
        return index, self._waiting.pop(index)
