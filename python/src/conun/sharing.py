"""Finds the chunks that many tasks of a job have in common, so that they are sent once."""

import collections
from collections.abc import Iterable

from .capturing import Captured
from .chunks import Chunks
from .remote.captured import Pieces

# Every task reads all common chunks, so a chunk is common only if at least one task in so many uses it.
SHARE_OF_TASKS = 16
# Rarer ones are common too if together they are at most this large, and save more than that.
RARE_BYTES = 8 * 2**20
# A reference to a shorter one would save little.
MIN_BYTES = 128


def common_chunks(tasks: list[list[Captured]]) -> dict[bytes, int]:
    """Each with the number of tasks that use it. A context counts even with one: later jobs may have it too."""
    contexts = collections.Counter(one for calls in tasks for one in dict.fromkeys(call.context for call in calls))
    uses: collections.Counter[bytes] = collections.Counter()
    for context, count in contexts.items():
        uses.update(dict.fromkeys(context.chunks, count))
    in_contexts = set(uses)
    uses.update(chunk for calls in tasks for call in calls for chunk in dict.fromkeys(call.chunks))
    repeated = {
        chunk: count for chunk, count in uses.items() if len(chunk) >= MIN_BYTES and (count > 1 or chunk in in_contexts)
    }
    frequent = {chunk: count for chunk, count in repeated.items() if count * SHARE_OF_TASKS >= len(tasks)}
    rare = {chunk: count for chunk, count in repeated.items() if count > 1 and chunk not in frequent}
    saved = sum(len(chunk) * (count - 1) for chunk, count in rare.items())
    return frequent | rare if sum(map(len, rare)) <= RARE_BYTES < saved else frequent


class CommonData:
    def __init__(self, chunks: Iterable[bytes]) -> None:
        self._starts: dict[bytes, int] = {}
        size = 0
        for chunk in dict.fromkeys(chunks):
            self._starts[chunk] = size
            size += len(chunk)

    @property
    def data(self) -> bytes:
        return b"".join(self._starts)

    def pieces(self, chunks: Chunks) -> Pieces:
        pieces: Pieces = []
        for chunk in chunks:
            start = self._starts.get(chunk)
            if start is None:
                pieces.append(chunk)
            elif pieces and isinstance(last := pieces[-1], tuple) and last[1] == start:
                pieces[-1] = last[0], start + len(chunk)
            else:
                pieces.append((start, start + len(chunk)))
        return pieces
