/** Lets a task in a reused container end as a script does: with its files flushed and its exit handlers run. */
export const ENDING: string = `import atexit, gc, io, sys, types

from . import process

# Those that the requester's own code has registered.
exit_handlers = []
frozen = types.SimpleNamespace(needs_finalizing=False, descriptors={})


def is_own(code):
    return code.co_filename.startswith("/app/")


def watch_exit_handlers():
    register = atexit.register

    def watching(function, /, *arguments, **named):
        if is_own(sys._getframe(1).f_code):
            exit_handlers.append(function)
        return register(function, *arguments, **named)

    atexit.register = watching


def warn_of_exit_handlers():
    if exit_handlers:
        print('conun: warning: with reuse = "process", the atexit handlers of the setup do not run.', file=sys.stderr)


def with_finalizers():
    """The objects that are not frozen, and would do something when they are freed."""
    objects = gc.get_objects()
    kinds = {kind for kind in set(map(type, objects)) if any("__del__" in vars(base) for base in kind.__mro__)}
    return [one for one in objects if type(one) in kinds and not is_finished(one)]


def is_finished(one):
    if isinstance(one, types.GeneratorType):
        return one.gi_frame is None
    if not isinstance(one, io.IOBase):
        return False
    try:
        return not one.writable() or one.closed or isinstance(one, (io.BytesIO, io.StringIO))
    except Exception:
        return True


def freeze():
    """Keeps the collector of each fork from copying the whole heap. Python's exit frees no cycle with a frozen object."""
    standard = [sys.__stdout__, sys.__stderr__]
    standard += [getattr(one, "buffer", None) for one in standard]
    standard += [getattr(one, "raw", None) for one in standard]
    for one in with_finalizers():
        code = getattr(one, "gi_code", None) or getattr(type(one).__del__, "__code__", None)
        is_stream = isinstance(one, io.IOBase) and not any(one is other for other in standard)
        frozen.needs_finalizing |= is_stream or (code is not None and is_own(code))
    frozen.descriptors = process.descriptors()
    gc.freeze()


def finalize_at_exit():
    """For a fork. Collecting everything takes long, so it happens only if a result can depend on it."""

    def thaw():
        if frozen.needs_finalizing or process.descriptors() != frozen.descriptors or with_finalizers():
            gc.unfreeze()

    atexit.register(thaw)
`;
