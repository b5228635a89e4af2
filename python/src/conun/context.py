"""What consecutive calls have in common: functions and classes, their variables, and large recurring arguments."""

import dataclasses
import functools
from collections.abc import Container, Mapping
from typing import Any

from .chunks import ChunkFile, Chunks, ChunkStore
from .modules import Source
from .remote.captured import ObjectId
from .sending import Needs, Sender
from .settings import ModuleSettings
from .snapshot import Snapshot
from .task_file import SentFile

# The dicts that stand for the global variables of functions, by the id of the real ones.
Scopes = dict[int, dict[str, Any]]


@dataclasses.dataclass(frozen=True, eq=False)
class Context:
    """chunks: the pickled objects that calls refer to, the module settings, and the random generators of both."""

    chunks: Chunks
    needs: Needs
    settings: ModuleSettings
    sources: list[Source]
    task_files: set[SentFile]

    @property
    def generators(self) -> list[Any]:
        """All that its tasks reseed, whether they are sent or not."""
        return [*self.needs.generators.values(), *self.settings.unsent_generators]


class ChunkSender(Sender):
    def __init__(self, needs: Needs, store: ChunkStore, scopes: Scopes) -> None:
        self.output = ChunkFile(store)
        super().__init__(needs, self.output)
        self.globals_ref = scopes
        self.generators: list[Any] = []

    def chunks(self, *values: Any, what: str) -> Chunks:
        """The list of generators comes last, and is complete by the time that it is pickled."""
        self.send((*values, self.generators), what)
        return self.output.chunks()

    def _generator(self, value: Any) -> None:
        self.generators.append(value)


class ReferringSender(ChunkSender):
    """references: the objects that the task already has, by id."""

    def __init__(self, needs: Needs, store: ChunkStore, scopes: Scopes, references: Mapping[int, ObjectId]) -> None:
        super().__init__(needs, store, scopes)
        self._references = references

    def persistent_id(self, value: Any) -> ObjectId | None:
        return self._references.get(id(value))


class LiveContext:
    """A context with the objects that it was made of. sender: the one that pickled them."""

    def __init__(
        self, context: Context, roots: list[Any], sender: Sender, store: ChunkStore, ignored: Container[int]
    ) -> None:
        self.context = context
        self._roots, self._sender, self._store, self._ignored = roots, sender, store, ignored
        self._first = self._latest = self._snapshot()

    @functools.cached_property
    def memo(self) -> dict[int, tuple[int, Any]]:
        """Each pickled object with its position in the unpickler's memo, by id."""
        return dict(self._sender.memo.copy())

    def has_changed(self) -> bool:
        self._latest = self._snapshot()
        return not self._latest.matches(self._first)

    def covers(self, key: int) -> bool:
        """Whether `has_changed` has looked at the object with this id."""
        return key in self._first.places

    def has_moved(self, key: int) -> bool:
        """Whether an equal object has taken the place of a covered one, which may have changed since."""
        return key not in self._latest.places or self._latest.places[key][0] != self._first.places[key][0]

    def _snapshot(self) -> Snapshot:
        state = self._roots, self.context.settings.current()
        return Snapshot(state, self._store, self.context.needs.own, self._ignored)
