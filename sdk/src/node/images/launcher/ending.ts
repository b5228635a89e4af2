/** Lets a task in a reused container end as a script does: with its files flushed and its exit handlers run. */
export const ENDING: string = `import atexit, contextlib, gc, io, sys, threading, types, weakref

from . import process

OWN_FOLDERS = "/app/", "/out/"
# Those that the requester's own code has registered.
exit_handlers, finalizers = [], []
frozen = types.SimpleNamespace(needs_finalizing=False, to_finalize=[], descriptors={}, libraries=set())


def is_own(code):
    return code.co_filename.startswith(OWN_FOLDERS)


def is_own_module(module):
    # Asking a lazy module for an attribute would load it.
    return type(module) is types.ModuleType and str(vars(module).get("__file__")).startswith(OWN_FOLDERS)


def watch_exit_handlers():
    register, initialize = atexit.register, weakref.finalize.__init__

    def watching(function, /, *arguments, **named):
        if is_own(sys._getframe(1).f_code):
            exit_handlers.append(function)
        return register(function, *arguments, **named)

    def watching_finalizer(self, /, *arguments, **named):
        if is_own(sys._getframe(1).f_code):
            finalizers.append(self)
        initialize(self, *arguments, **named)

    atexit.register, weakref.finalize.__init__ = watching, watching_finalizer


def has_own_destructor(one):
    code = getattr(getattr(type(one), "__del__", None), "__code__", None)
    return code is not None and is_own(code)


def skipped_in_kept_process():
    """What the script's end would run, or None."""
    finalizers[:] = [one for one in finalizers if one.alive]
    if exit_handlers:
        return "the atexit handlers of the setup do not run"
    if finalizers or any(map(has_own_destructor, list(vars(sys.modules["__main__"]).values()))):
        return "the finalizers of global objects do not run at a task's end"
    return None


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
        if any(one is stream for stream in standard):
            continue
        is_own_generator = isinstance(one, types.GeneratorType) and is_own(one.gi_code)
        frozen.needs_finalizing |= isinstance(one, io.IOBase) or is_own_generator or has_own_destructor(one)
        try:
            frozen.to_finalize.append(weakref.ref(one))
        except TypeError:
            frozen.needs_finalizing = True
    frozen.libraries = {name for name, module in list(sys.modules.items()) if not is_own_module(module)}
    frozen.descriptors = process.descriptors()
    gc.freeze()


def end_fork(script, code):
    """Freeing the libraries takes longer than a short task, so this returns to Python's exit only if a result can depend on it."""
    threading._shutdown()
    # Python 3.9 reports a handler's error, and also raises it.
    with contextlib.suppress(BaseException):
        atexit._run_exitfuncs()
    if frozen.needs_finalizing or process.descriptors() != frozen.descriptors or with_finalizers():
        gc.unfreeze()
    elif process.count_threads() == 1 and script.flush():
        # An audit hook of the script fails once its globals are gone.
        with contextlib.suppress(Exception):
            finalize_objects()
            process.flush()
            # This runs the exit handlers of compiled libraries.
            process.LIBC_WITH_LOCK.exit(code)
    return code


def finalize_objects():
    # The script's objects of compiled libraries can have destructors that Python does not show.
    for module in [sys.modules[name] for name in sys.modules.keys() - frozen.libraries]:
        if is_own_module(module):
            vars(module).clear()
    gc.collect()
    for reference in frozen.to_finalize:
        with contextlib.suppress(Exception):
            reference().__del__()
`;
