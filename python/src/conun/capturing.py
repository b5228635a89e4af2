"""Serializes a call when it is submitted. Its context is serialized again only if that has changed."""

import dataclasses
import sys
import types
from collections.abc import Callable, Hashable
from pathlib import Path
from typing import Any

from .chunks import Chunks, ChunkStore
from .context import ChunkSender, Context, LiveContext, ReferringSender, Scopes
from .generators import CallSeeds
from .initializer import Initializer, references_to
from .modules import imported_sources, own_modules
from .remote.captured import ObjectId
from .remote.restoring import Variable
from .sending import READS_HINTS, Needs, needs_identity
from .settings import ModuleSettings
from .snapshot import Snapshot
from .stamps import Stamp, stamp_of
from .task_file import SentFile

# An argument of this size that consecutive calls have moves to their context.
LARGE_BYTES = 2**14
# Measuring one reads all that it refers to, which may be the same for thousands of them.
MAX_LARGE_ARGUMENTS = 16
MAX_LIVE_CONTEXTS = 16
# The chunks of appended calls are dropped when their inputs reach this size.
MAX_APPENDED_BYTES = 32 * 2**20


@dataclasses.dataclass(frozen=True, slots=True)
class Captured:
    """generators, task_files, callables: those that the call holds outside its context.

    seed: derived from the generators as they were then; None if the executor has a seed.
    """

    context: Context
    chunks: Chunks
    generators: list[Any]
    task_files: set[SentFile]
    callables: set[str]
    seed: bytes | None


class CallSender(ChunkSender):
    """Leaves the roots to the context: classes, top-level functions, and the objects that `is_root` chooses."""

    def __init__(
        self, needs: Needs, store: ChunkStore, scopes: Scopes, recurring: dict[int, Any], is_root: Callable[[Any], bool]
    ) -> None:
        super().__init__(needs, store, scopes)
        self._recurring, self._is_root = recurring, is_root
        self._examined: dict[int, Any] = {}
        self._large = 0
        self.roots: list[Any] = []
        self.numbers: dict[int, int] = {}

    def persistent_id(self, value: Any) -> int | None:
        key = id(value)
        is_data = not isinstance(value, (type, types.FunctionType))
        if is_data and key not in self._recurring:
            return None
        if key not in self._examined and (not is_data or self._large < MAX_LARGE_ARGUMENTS):
            self._examined[key] = value
            if self._is_root(value):
                self.numbers[key] = len(self.roots)
                self.roots.append(value)
                self._large += is_data
        return self.numbers.get(key)


class Capturer:
    """Not thread-safe. `edition` counts the reloads of modules: calls of different editions cannot share a job."""

    def __init__(self, initializer: Initializer | None = None, is_native: bool = False, is_seeded: bool = True) -> None:
        self.initializer, self._is_native = initializer, is_native
        self._seeds = None if is_seeded else CallSeeds()
        # Captured with the first call, which is when a process pool starts its processes.
        self.initial: LiveContext | None = None
        self.initial_seed: bytes | None = None
        self.edition = 0
        self._initialized: dict[int, ObjectId] = {}
        self._scopes: Scopes = {}
        self._sources: dict[Path, bytes] = {}
        self._first_values: dict[Variable, int] = {}
        self._has_hints = False
        self.release()

    def release(self) -> None:
        """Drops the references to the objects of earlier calls."""
        self._store = ChunkStore()
        self._contexts: dict[Hashable, LiveContext] = {}
        # By id: the roots of the last call, and those with its other objects that may become roots.
        self._roots: dict[int, Any] = {}
        self._recurring: dict[int, Any] = {}
        self._last: LiveContext | None = None
        self._import_state: object = None
        # Of the files that the contexts have read, and of the folders in which modules were searched.
        self._source_stamps: dict[Path, Stamp] = {}
        self._folder_stamps: list[Stamp] = []
        self._appended_bytes = 0
        self._may_be_stale = False

    def note_appended(self, size: int) -> None:
        """Takes the place of `release` for calls that join a task stream: contexts stay while their modules do."""
        self._appended_bytes += size
        self._may_be_stale = self._import_state is not None

    def capture(self, call: tuple[Any, ...], is_unchanged: bool = False) -> Captured:
        """is_unchanged: none of the requester's code has run since the last capture. Raises CannotTravel."""
        if self._may_be_stale and self._is_stale():
            self.release()
        self._may_be_stale = False
        self._find_modules()
        if self.initializer and not self.initial:
            roots = [self.initializer.function, self.initializer.arguments]
            self.initial = self._serialize(roots, self._needs(), ChunkStore(), "The initializer")
            self._initialized = references_to(self.initial)
            self.initial_seed = self._seeds.next(self.initial.context.generators) if self._seeds else None
        had_hints = self._has_hints
        sender = CallSender(self._needs(), self._store, self._scopes, self._recurring, self._is_root)
        chunks = sender.chunks(*call, what="The call")
        objects = {key: one for key, (_, one) in sender.memo.copy().items()}
        live, aliases = self._context_of(sender, objects, is_unchanged)
        if self._has_hints != had_hints:
            return self.capture(call)
        self._remember(sender, objects)
        generators = sender.generators
        if aliases:
            second = ReferringSender(self._needs(), self._store, self._scopes, aliases | sender.numbers)
            chunks, generators = second.chunks(*call, what="The call"), second.generators
        initial = self.initial.context.generators if self.initial else []
        seed = (
            self._seeds.next([*live.context.generators, *initial, *generators], is_unchanged) if self._seeds else None
        )
        return Captured(live.context, chunks, generators, sender.task_files, sender.needs.callables, seed)

    def _find_modules(self) -> None:
        state = len(sys.modules), tuple(sys.path)
        if state != self._import_state:
            self._import_state, self._folder_stamps = state, folder_stamps()
            self._modules = own_modules()
            self._own = {"__main__", *self._modules}
            self._loaded = [name for name in list(sys.modules) if name.partition(".")[0] in self._modules]
            self._loaded_modules = list(map(sys.modules.get, self._loaded))
            self._contexts.clear()

    def _is_stale(self) -> bool:
        folders, self._folder_stamps = self._folder_stamps, folder_stamps()
        return (
            self._appended_bytes > MAX_APPENDED_BYTES
            or any(stamp_of(path) != stamp for path, stamp in self._source_stamps.items())
            or list(map(sys.modules.get, self._loaded)) != self._loaded_modules
            or (folders != self._folder_stamps and own_modules() != self._modules)
        )

    def _needs(self) -> Needs:
        needs = Needs(self._own, loaded=self._loaded, initialized=self._initialized, is_native=self._is_native)
        if self.initial:
            needs.omitted = self.initial.context.needs.globals
        return needs

    def _is_root(self, value: Any) -> bool:
        if isinstance(value, type) or id(value) in self._roots:
            return True
        if isinstance(value, types.FunctionType):
            # A new lambda for each call would need a new context each time.
            is_lasting = "<" not in value.__qualname__ or id(value) in self._recurring
            return is_lasting or self._has_hints or self.initializer is not None
        if isinstance(value, (str, bytes)):
            return len(value) >= LARGE_BYTES
        return Snapshot(value, self._store, self._own).file.size >= LARGE_BYTES

    def _remember(self, sender: CallSender, objects: dict[int, Any]) -> None:
        self._roots = dict(zip(sender.numbers, sender.roots, strict=True))
        # In a context, an argument that the initializer has too would be replaced by the initializer's.
        if sender.output.size < LARGE_BYTES or self.initializer:
            objects = {key: one for key, one in objects.items() if type(one) is types.FunctionType}
        self._recurring = objects | self._roots

    def _context_of(
        self, sender: CallSender, objects: dict[int, Any], is_unchanged: bool
    ) -> tuple[LiveContext, dict[int, ObjectId]]:
        """With references to those of the call's objects that the context holds too."""
        needs = sender.needs
        key = tuple(sender.numbers), frozenset([*needs.imports, *needs.definitions, *needs.by_name, *needs.differences])
        live = self._contexts.pop(key, None)
        if (
            live is None
            or (not (is_unchanged and live is self._last) and live.has_changed())
            or any(map(live.has_moved, aliases_in(live, objects)))
        ):
            live = self._serialize(sender.roots, needs, self._store, "The call")
        self._contexts[key] = self._last = live
        if len(self._contexts) > MAX_LIVE_CONTEXTS:
            del self._contexts[next(iter(self._contexts))]
        scopes = [one for one in map(id, self._scopes.values()) if one in objects and one in live.memo]
        return live, {one: ~live.memo[one][0] for one in [*aliases_in(live, objects), *scopes]}

    def _serialize(self, roots: list[Any], needs: Needs, store: ChunkStore, what: str) -> LiveContext:
        def new_sender() -> ChunkSender:
            if self.initial:
                return ReferringSender(needs, store, self._scopes, self._initialized)
            return ChunkSender(needs, store, self._scopes)

        def statements() -> list[str]:
            return sorted(statement for statement, _ in needs.imports)

        if self.initial:
            needs.include(self.initial.context.needs)
        sender = new_sender()
        sender.send(roots, what)
        initial = self.initial.context.settings if self.initial else None
        settings = ModuleSettings(needs, imported_sources(statements(), self._modules), initial, self._first_values)
        if settings.names & READS_HINTS:
            needs.has_hints = self._has_hints = True
            sender = new_sender()
            sender.send(roots, what)
            settings = ModuleSettings(needs, imported_sources(statements(), self._modules), initial, self._first_values)
        chunks = sender.chunks(settings.changed, what="A setting")
        needs.generators = {id(one): one for one in sender.generators}
        sources = imported_sources(statements(), self._modules)
        self.edition += any(self._sources.get(one.path, one.content) != one.content for one in sources)
        self._sources |= {one.path: one.content for one in sources}
        for source in sources:
            folder = self._modules[source.module.partition(".")[0]].parent
            for path in source.path, *source.path.parents[:-1]:
                self._source_stamps.setdefault(folder / path, stamp_of(folder / path))
        context = Context(chunks, needs, settings, sources, sender.task_files)
        return LiveContext(context, roots, sender, store, self._initialized)


def folder_stamps() -> list[Stamp]:
    return [stamp_of(entry or ".") for entry in sys.path]


def aliases_in(live: LiveContext, objects: dict[int, Any]) -> list[int]:
    """The ids of the objects that a call and its context both hold, and that must stay one object."""
    return [key for key in objects.keys() & live.memo.keys() if needs_identity(objects[key]) and live.covers(key)]
