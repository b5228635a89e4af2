"""Cuts pickles into chunks, so that what several of them have in common is stored and sent once."""

import pickle
import re
from collections.abc import Iterator
from typing import Any

MIN_BYTES = 2**10
# The pickler writes a value of at least this size on its own, without copying it.
MAX_BYTES = 2**16
SAMPLE_BYTES = 32
FRAME_HEADER_BYTES = 9
# Each byte of a product with this depends on the 15 bytes before it: a rolling hash at the speed of C.
MULTIPLIER, MULTIPLIER_BYTES = 0x9E3779B97F4A7C15F39CC0605CEDC9, 15
BOUNDARY = re.compile(rb"\xa7[\x10-\x1f]")

Chunks = tuple[bytes, ...]


class ChunkStore:
    """Equal chunks become one object."""

    def __init__(self) -> None:
        self._chunks: dict[bytes, bytes] = {}
        # Comparing with the last chunk that looked the same is ten times as fast as hashing.
        self._last: dict[tuple[int, int, bytes], bytes] = {}

    def cut_buffer(self, buffer: Any) -> Iterator[bytes]:
        view = pickle.PickleBuffer(buffer).raw()
        for start in range(0, len(view), MAX_BYTES):
            part = view[start : start + MAX_BYTES]
            key = len(view), start, bytes(part[:SAMPLE_BYTES])
            if not self._last.get(key, b"").startswith(part):
                self._last[key] = self._stored(bytes(part))
            yield self._last[key]

    def cut_opcodes(self, data: bytes) -> Iterator[bytes]:
        """The content decides where chunks end, so that an insertion changes only its own chunk."""
        hashes = (int.from_bytes(data, "little") * MULTIPLIER).to_bytes(len(data) + MULTIPLIER_BYTES, "little")
        start = 0
        while start < len(data):
            boundary = BOUNDARY.search(hashes, start + MIN_BYTES, start + MAX_BYTES)
            end = boundary.end() if boundary else start + MAX_BYTES
            yield self._stored(data[start:end])
            start = end

    def _stored(self, chunk: bytes) -> bytes:
        return self._chunks.setdefault(chunk, chunk)


class ChunkFile:
    """A file for a pickler. It drops the headers of frames, which are optional and would move with each insertion."""

    def __init__(self, store: ChunkStore) -> None:
        self._store = store
        # Opcodes, and the chunks of the large values between them. Equal pickles have equal parts.
        self.parts: list[bytearray | Chunks] = []
        self.size = 0
        self._is_value_next = False

    def write(self, data: Any) -> None:
        if self._is_value_next:
            self.parts.append(tuple(self._store.cut_buffer(data)))
            self.size += memoryview(data).nbytes
            self._is_value_next = False
            return
        opcodes, self._is_value_next = without_frame(data)
        self.size += len(opcodes)
        if self.parts and isinstance(last := self.parts[-1], bytearray):
            last.extend(opcodes)
        else:
            self.parts.append(bytearray(opcodes))

    def chunks(self) -> Chunks:
        found: list[bytes] = []
        for part in self.parts:
            if isinstance(part, tuple):
                found += part
            else:
                found += self._store.cut_opcodes(bytes(part)) if len(part) > MIN_BYTES else [bytes(part)]
        return tuple(found)


def without_frame(data: bytes) -> tuple[bytes, bool]:
    """The opcodes of one write of the pickler, and whether they end with the header of a large value."""
    start = 2 if data.startswith(pickle.PROTO) else 0
    if not data.startswith(pickle.FRAME, start):
        # Fewer than four bytes get no frame, and such a header has at least five.
        return data, len(data) - start > 4
    body = start + FRAME_HEADER_BYTES
    return data[:start] + data[body:], body + int.from_bytes(data[start + 1 : body], "little") < len(data)
