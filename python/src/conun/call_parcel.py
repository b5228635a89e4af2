"""Captured calls, as the script, files and inputs of a job."""

import ast
import collections
import pickle
import sys
from typing import Any

import cloudpickle

from .capturing import Captured, Capturer
from .computed import describe_changed
from .context import Context
from .generators import task_seed
from .initializer import CHANGED
from .modules import imported_by
from .options import JobOptions
from .parcel import Parcel
from .remote.captured import KeptRunner, Pieces, Runner
from .remote.initializing import InitializedRunner
from .sending import Needs, Reference, Sender
from .settings import interpreter_settings
from .sharing import CommonData, common_chunks

# Up to this size, inputs repeat their common data if that keeps the program, and so the workers' processes.
REPEATED_BYTES = 32 * 2**20
# A kept process loads a context again for each call. A larger one is loaded once, and each call gets a fork.
RELOADED_BYTES = 256 * 2**10


class Streams:
    """Numbers the random generators that tasks reseed, in the same way however the calls are divided into jobs."""

    def __init__(self) -> None:
        self._numbers: dict[int, tuple[int, Any]] = {}

    def add(self, calls: list[Captured]) -> None:
        """A generator that only a single call has keeps its state."""
        uses = collections.Counter(id(one) for call in calls for one in call.generators)
        in_contexts = {key for context in {call.context for call in calls} for key in context.needs.generators}
        found = {
            id(one): one
            for call in calls
            for one in (*call.context.needs.generators.values(), *call.generators)
            if uses[id(one)] > 1 or id(one) in in_contexts
        }
        for key, one in found.items():
            self._numbers.setdefault(key, (len(self._numbers), one))

    def of(self, call: Captured) -> list[int | None]:
        keys = [*call.context.needs.generators, *map(id, call.generators)]
        return [self._numbers[key][0] if key in self._numbers else None for key in keys]


class CallParcel(Parcel):
    """tasks: the calls of each, by the number that chooses its seed."""

    def __init__(
        self, tasks: dict[int, list[Captured]], capturer: Capturer, streams: Streams, options: JobOptions
    ) -> None:
        self.files, self._is_native = options.files, options.is_native
        initializer, initial = capturer.initializer, capturer.initial
        calls = [call for task in tasks.values() for call in task]
        uses = collections.Counter(call.context for call in calls)
        first = [initial.context] if initial else []
        contexts = [*first, *uses]
        is_light = all(sum(map(len, one.chunks)) <= RELOADED_BYTES for one in uses)
        self.keeps_process = options.is_native and options.may_keep_process and (bool(initializer) or is_light)
        self._needs = needs_of(contexts, self.keeps_process)
        self._sources = list({one.path: one for context in contexts for one in context.sources}.values())

        chunks = common_chunks(list(tasks.values()))
        if self.keeps_process and sum(len(chunk) * count for chunk, count in chunks.items()) <= REPEATED_BYTES:
            chunks = {}
        common = self._common = CommonData([*[chunk for context in first for chunk in context.chunks], *chunks])
        pieces = {context: common.pieces(context.chunks) for context in contexts}
        if initializer and initial:
            seed = capturer.initial_seed or task_seed(options.seed, 0, b"initializer")
            runner = Reference(InitializedRunner, (common.data, pieces[initial.context], seed))
        elif self.keeps_process:
            runner = Reference(KeptRunner, (common.data, None))
        else:
            usual, count = uses.most_common(1)[0]
            runner = Reference(Runner, (common.data, pieces[usual] if 2 * count >= len(calls) else None))
        sender = Sender(self._needs)
        for part in (runner, ()), list(interpreter_settings()), (), ():
            sender.send(part, "A setting")
        self._function = sender.file.getvalue()

        streams.add(calls)
        pickles = [pickled_task(task, pieces, common, streams) for task in tasks.values()]
        seeds = [call_seed(task, number, options.seed) for number, task in tasks.items()]
        self._common_files = initial.context.task_files if initial else set()
        self._own_files = {
            index: files
            for index, task in enumerate(tasks.values())
            if (files := {file for one in task for file in one.task_files | one.context.task_files})
        }
        self._complete(seeds, pickles, [context.settings for context in contexts])
        self.differences += describe_changed(self.computed)
        if initial:
            self.warnings += [CHANGED] if initial.has_changed() else []

    def live_calls(self) -> None:
        return None

    def take_common(self) -> CommonData:
        """The parcel drops it: it may be large, and only a task stream needs it."""
        common = self._common
        del self._common
        return common


def call_seed(calls: list[Captured], number: int, seed: int) -> bytes:
    """A derived seed differs from call to call by itself, and repeats when the program seeds its generators again."""
    return calls[0].seed or task_seed(seed, number, b"")


def pickled_task(calls: list[Captured], contexts: dict[Context, Pieces], common: CommonData, streams: Streams) -> bytes:
    return pickle.dumps(tuple((contexts[one.context], common.pieces(one.chunks), streams.of(one)) for one in calls), 5)


def needs_of(contexts: list[Context], keeps_process: bool) -> Needs:
    needs = Needs({name for one in contexts for name in one.needs.own})
    for context in contexts:
        needs.include(context.needs)
    if keeps_process:
        # The program then depends only on the packages and modules that the calls use.
        needs.helpers.update(vars(cloudpickle.cloudpickle))
        needs.imports = {one for one in needs.imports if not is_standard(one[0], needs.own)}
        # A task captures log records and makes its pools fork only if these are loaded when it starts.
        needs.imports |= {("import logging", False), ("import multiprocessing", False)}
    return needs


def is_standard(statement: str, own: set[str]) -> bool:
    return {parts[0] for parts in imported_by(ast.parse(statement), ())} <= sys.stdlib_module_names - own
