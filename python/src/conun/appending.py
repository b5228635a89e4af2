"""Packs further calls for the program of a posted job, if a job of their own would give them the same results."""

import collections
import dataclasses
import time
import weakref
from collections.abc import Hashable, Iterable

from .call import Call, code_of
from .call_parcel import REPEATED_BYTES, CallParcel, call_seed, pickled_task
from .computed import describe_changed
from .context import Context
from .initializer import CHANGED
from .job_state import JobState
from .library_settings import changed_settings
from .packer import Packer, packing
from .remote.captured import Pieces
from .surroundings import SEARCHING

# The limit of `conun job map --append`.
MAX_INPUT_BYTES = 512 * 2**10
# Comparing the data of an initializer takes at most this share of the time, unless it is quick.
COMPARING_SHARE, QUICK_SECONDS = 0.05, 0.005


@dataclasses.dataclass
class Known:
    """A context of appended calls. repeated: the bytes of it that their inputs have carried so far."""

    pieces: Pieces
    repeated: int = 0
    # The settings under which it got its warnings.
    examined_with: object = None


class Appender:
    """Made before the parcel of these calls is written. warnings: those that the parcel got."""

    def __init__(self, packer: Packer, parcel: CallParcel, calls: list[Call], warnings: list[str]) -> None:
        self._packer, self._parcel, self._settings = packer, parcel, calls[0].settings
        self._common = parcel.take_common()
        self._program = parcel.program_parts()
        self._state = JobState(packer.options)
        self._warned = set(warnings)
        self._reimported = {(one.location, one.digest) for one in parcel.computed}
        self._known: weakref.WeakKeyDictionary[Context, Known] = weakref.WeakKeyDictionary()
        # Code that needs another program.
        self._refused: set[frozenset[Hashable]] = set()
        self._compare_at = 0.0
        self.code = code_of(calls)
        # Whether no call will fit any more.
        self.is_outdated = False

    def inputs_of(self, calls: list[Call]) -> list[bytes] | None:
        """None unless all fit. The calls have the same settings. Warns and raises as packing a job would."""
        if not self._may_fit(calls):
            return None
        with packing:
            inputs = self._pack(calls)
        if inputs:
            # This may take long, and must not hold up further submits.
            contexts = {part.context for one in calls for part in one.parts}
            changed = describe_changed([one for context in contexts for one in context.settings.computed])
            self._warn(self._packer.options.accept(changed))
        return inputs

    def _may_fit(self, calls: list[Call]) -> bool:
        code = code_of(calls)
        needs_trial = self._packer.options.trial_seconds and not code <= self._packer.tried | self.code
        has_files = any(part.task_files or part.context.task_files for one in calls for part in one.parts)
        if needs_trial or has_files or code in self._refused or calls[0].settings != self._settings:
            return False
        self.is_outdated = self.is_outdated or self._state.has_changed()
        return not self.is_outdated

    def _pack(self, calls: list[Call]) -> list[bytes] | None:
        packer = self._packer
        uses = collections.Counter(part.context for one in calls for part in one.parts)
        for context in uses:
            if context not in self._known:
                self._known[context] = Known(self._common.pieces(context.chunks))
        pieces = {context: self._known[context].pieces for context in uses}
        repeated = {one: self._known[one].repeated + count * size_of(pieces[one]) for one, count in uses.items()}
        # A new job sends such data once.
        if max(repeated.values()) > REPEATED_BYTES:
            return None
        has_new_generator = any(map(packer.needs_gathering, calls))
        packer.generators.add([part for one in calls for part in one.parts])
        inputs = self._inputs(calls, pieces)
        if not inputs or not self._examine(calls, list(uses), has_new_generator):
            return None
        for context, size in repeated.items():
            self._known[context].repeated = size
        self._compare_initializer()
        packer.capturer.note_appended(sum(map(len, inputs)))
        return inputs

    def _inputs(self, calls: list[Call], contexts: dict[Context, Pieces]) -> list[bytes] | None:
        """None if they are too large."""
        inputs, size = [], 0
        for call in calls:
            pickled = pickled_task(call.parts, contexts, self._common, self._packer.generators)
            inputs.append(self._parcel.input_of(call_seed(call.parts, call.number, self._packer.options.seed), pickled))
            size += len(inputs[-1])
            if len(inputs[-1]) > MAX_INPUT_BYTES or size > REPEATED_BYTES:
                return None
        return inputs

    def _examine(self, calls: list[Call], contexts: list[Context], has_new_generator: bool) -> bool:
        """Whether the program has all that the calls need. If so, gives the warnings that their job would get."""
        options, is_strict = self._packer.options, self._packer.caller.is_strict
        settings = is_strict, options.is_native and list(changed_settings())
        is_known = all(self._known[one].examined_with == settings for one in contexts)
        # That warning depends on the arguments.
        may_search = options.is_native and any(one.settings.names & SEARCHING for one in contexts)
        if is_known and not may_search and not has_new_generator:
            return True
        parcel = self._packer.parcel(calls)
        if not parcel.program_parts() <= self._program:
            self._refused.add(code_of(calls))
            return False
        if not is_strict:
            parcel.computed = [one for one in parcel.computed if (one.location, one.digest) not in self._reimported]
        self._warn(options.warnings_of(parcel))
        self._reimported.update((one.location, one.digest) for one in parcel.computed)
        self._parcel.decoder.own.update(parcel.decoder.own)
        self._parcel.decoder.sent.update(parcel.decoder.sent)
        for context in contexts:
            self._known[context].examined_with = settings
        return True

    def _compare_initializer(self) -> None:
        initial, started = self._packer.capturer.initial, time.monotonic()
        if initial and started >= self._compare_at:
            self._warn([CHANGED] if initial.has_changed() else [])
            seconds = time.monotonic() - started
            self._compare_at = started + (seconds - QUICK_SECONDS) / COMPARING_SHARE

    def _warn(self, warnings: Iterable[str]) -> None:
        caller = self._packer.caller
        for text in warnings:
            if text not in self._warned or caller.is_strict:
                caller.warn(text)
                self._warned.add(text)


def size_of(pieces: Pieces) -> int:
    """Without the job's common data."""
    return sum(len(one) for one in pieces if isinstance(one, bytes))
