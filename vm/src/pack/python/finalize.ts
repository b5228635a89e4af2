/**
 * `finalize()` does what a script can observe of Python's shutdown: it runs `atexit` functions and finalizers, and closes
 * open files, whatever holds them. Unloading the modules instead would cost more steps than most scripts take.
 */
export const FINALIZE = `
import itertools
from _io import _IOBase as File
streams = sys.stdout, sys.stderr

def flush():
    for stream in sys.stdout, sys.stderr, *streams:
        try:
            is_open = not getattr(stream, "closed", False)
        except ValueError:  # detached from its buffer
            continue
        if is_open and hasattr(stream, "flush"):
            stream.flush()

def with_finalizer():
    """The objects that have __del__. Those of the snapshot are frozen, and so not listed."""
    objects = gc.get_objects()
    kinds = {kind for kind in set(map(type, objects)) if any("__del__" in vars(base) for base in kind.__mro__)}
    return list(itertools.compress(objects, map(kinds.__contains__, map(type, objects))))

def reachable(file):
    """The ids of a file and of all that it holds, apart from code."""
    code = Module, type, type(flush), type(sys._getframe())
    found, waiting = {id(file)}, [file]
    while waiting:
        for held in filter(gc.is_tracked, gc.get_referents(waiting.pop())):
            if id(held) not in found and not issubclass(type(held), code):
                found.add(id(held))
                waiting.append(held)
    return found

def outermost_first(file):
    """A wrapper reaches more than what it wraps. GzipFile and its private buffers hold each other."""
    kind = type(file)
    return -len(reachable(file)), issubclass(kind, File), kind.__module__ == "_io" or kind.__name__.startswith("_")

def finalize_one(value):
    try:
        value.close() if issubclass(type(value), File) else type(value).__del__(value)
    except BaseException as error:
        if isinstance(error, MemoryError) or isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EFBIG):
            raise  # output was lost to a limit of the sandbox
        if not issubclass(type(value), File):
            sys.__excepthook__(type(error), error, error.__traceback__.tb_next)

def finalize():
    atexit._run_exitfuncs()
    flush()
    objects = with_finalizer()
    files = [value for value in objects if issubclass(type(value), File)]
    held = set().union(*map(reachable, files))
    done = {}
    if any(id(value) not in held for value in objects):
        del objects
        gc.collect()  # as Python does here: it decides the order of finalizers
        done = {id(value): value for value in with_finalizer() if id(value) not in held}
        for value in done.values():
            finalize_one(value)
        flush()
        objects = with_finalizer()
    for value in sorted((value for value in objects if id(value) not in done), key=outermost_first):
        finalize_one(value)
    flush()
`;
