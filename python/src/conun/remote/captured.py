"""Loads the calls of an executor or of joblib. Each is a pickle that refers to the objects of another, its context."""

import io
from typing import Any

from . import restoring
from .changes import observer
from .loading import Loader, Unpickler, forget_classes
from .seeding import OWN, Seeds, seed_generator, seed_generators

# A pickle, as its own bytes and ranges of the job's common data.
Pieces = list[bytes | tuple[int, int]]
# The number of one of the context's roots; the complement of a position in its memo; or an object of the initializer.
ObjectId = int | tuple[int] | tuple[str, str]
# The context, the call, and the stream of each random generator in them; None if it keeps its state.
Sent = tuple[Pieces, Pieces, list[int | None]]


class Reader(io.RawIOBase):
    """Joining the pieces would take their memory once more."""

    def __init__(self, pieces: Pieces, common: bytes) -> None:
        view = memoryview(common)
        self._left = [memoryview(one) if isinstance(one, bytes) else view[one[0] : one[1]] for one in pieces[::-1]]

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        if not self._left:
            return 0
        piece = self._left.pop()
        size = min(len(piece), len(buffer))
        buffer[:size] = piece[:size]
        if size < len(piece):
            self._left.append(piece[size:])
        return size


class Runner(Loader):
    """usual: the context of most calls."""

    def __init__(self, common: bytes, usual: Pieces | None) -> None:
        self._common, self._usual = common, usual
        self._context: Pieces | None = None
        self._copied_memo: dict[int, Any] | None = None

    def preload(self) -> None:
        if self._usual:
            self._enter(self._usual)

    def load(self, seeds: Seeds, calls: tuple[Sent, ...]) -> tuple[Any, tuple[Any, ...]]:
        function, arguments, named = self._load_call(seeds[OWN], *calls[0])
        seed_generators(seeds, [])

        # If there are several calls, each returns a list.
        def run() -> Any:
            result = observer.call(function, arguments, named)
            for number, call in enumerate(calls[1:]):
                later, its_arguments, its_named = self._load_call(seeds[OWN] + number.to_bytes(4), *call)
                result += observer.call(later, its_arguments, its_named)
            return result

        return run, ()

    def define(self, seed: bytes, calls: tuple[Sent, ...]) -> None:
        for call in calls:
            self._load_call(seed, *call)

    def _load_call(self, seed: bytes, context: Pieces, call: Pieces, streams: list[int | None]) -> Any:
        if context != self._context:
            self._enter(context)
        *parts, generators = self._unpickler(call).load()
        for stream, one in zip(streams, [*self._generators, *generators], strict=True):
            if stream is not None:
                seed_generator(one, seed, stream)
        return parts

    def _enter(self, context: Pieces) -> None:
        self._context = None
        restoring.undo()
        self._forget_classes()
        unpickler = self._unpickler(context)
        self._roots = unpickler.load()
        settings, self._generators = unpickler.load()
        for apply, *setting in settings:
            apply(*setting)
        self._entered, self._copied_memo = unpickler, None
        self._context = context

    def _memo(self) -> dict[int, Any]:
        """The context's objects. Few calls need them."""
        if self._copied_memo is None:
            self._copied_memo = self._entered.memo.copy()
        return self._copied_memo

    def _forget_classes(self) -> None:
        forget_classes()

    def _unpickler(self, pieces: Pieces) -> Any:
        return Unpickler(io.BufferedReader(Reader(pieces, self._common)), self._find)

    def _find(self, key: Any) -> Any:
        return self._roots[key] if key >= 0 else self._memo()[~key]


class KeptRunner(Runner):
    """For a process that runs one task after another."""

    def load(self, seeds: Seeds, calls: tuple[Sent, ...]) -> tuple[Any, tuple[Any, ...]]:
        # An earlier task may have changed its context, of which its arguments can be a part.
        self._context = None
        return super().load(seeds, calls)

    def _forget_classes(self) -> None:
        """The process may hold objects of an earlier context's classes, so these are filled again instead."""
