/** What the launcher's process holds besides memory: descriptors, threads and children. */
export const PROCESS: string = `import contextlib, ctypes, fcntl, glob, os, signal, sys, threading, time

STATELESS_DEVICES = "/dev/null", "/dev/random", "/dev/urandom"
# The allocator of Arrow works in a fork without this thread.
OPTIONAL_THREAD = "jemalloc_bg_thd"
ENDING_SECONDS = 0.1
POOL_WORK = "run", "concurrent.futures.thread"
LIBC = ctypes.CDLL(None)
# Its calls keep the interpreter's lock.
LIBC_WITH_LOCK = ctypes.PyDLL(None)


def move(descriptor, target):
    if descriptor != target:
        os.dup2(descriptor, target)
        os.close(descriptor)
    os.set_inheritable(target, True)


def flush():
    for stream in sys.stdout, sys.stderr, sys.__stdout__, sys.__stderr__:
        stream.flush()
    LIBC.fflush(None)


def kill_others():
    """All of the container's processes except this one and process 1, which collects the orphans."""
    with contextlib.suppress(ProcessLookupError):
        while True:
            os.kill(-1, signal.SIGKILL)
            with contextlib.suppress(ChildProcessError):
                os.wait()
            time.sleep(0.001)


def descriptors():
    """The paths of all but the standard streams."""
    found = {}
    for descriptor in map(int, os.listdir("/proc/self/fd")):
        with contextlib.suppress(FileNotFoundError):
            if descriptor > 2:
                found[descriptor] = os.readlink(f"/proc/self/fd/{descriptor}")
    return found


def copies_of(descriptor):
    """How many other descriptors in the container have the same file."""
    count = 0
    for path in glob.glob("/proc/[0-9]*/fd/*"):
        with contextlib.suppress(OSError):
            count += os.path.samestat(os.stat(path), os.fstat(descriptor))
    return count - 1


def offsets():
    """Of the files that are open for reading. A fork shares them."""
    files = [one for one, path in descriptors().items() if os.path.isfile(path)]
    read = [one for one in files if fcntl.fcntl(one, fcntl.F_GETFL) & os.O_ACCMODE == os.O_RDONLY]
    return {one: os.lseek(one, 0, os.SEEK_CUR) for one in read}


def holds_results():
    """Whether any process still has a file of the task open, which may be incomplete until that exits."""
    for path in glob.glob("/proc/[0-9]*/fd/*"):
        with contextlib.suppress(OSError):
            if os.readlink(path).startswith(("/out/", "/checkpoint/")):
                return True
    return False


def holds_device():
    devices = [path for path in descriptors().values() if path.startswith("/dev/") and not path.startswith("/dev/shm/")]
    return any(path not in STATELESS_DEVICES for path in devices)


def awaited():
    """The threads and processes that Python's exit would wait for, except the workers of thread pools."""
    pooled = getattr(sys.modules.get("concurrent.futures.thread"), "_threads_queues", ())
    children = getattr(sys.modules.get("multiprocessing"), "active_children", list)()
    return {one for one in [*threading.enumerate(), *children] if not one.daemon and one not in pooled}


def has_busy_pool():
    """Whether a thread pool still has work, for which Python's exit would wait."""
    pooled = getattr(sys.modules.get("concurrent.futures.thread"), "_threads_queues", {})
    frames = sys._current_frames() if pooled else {}
    for thread, queue in list(pooled.items()):
        frame = frames.get(thread.ident)
        if frame and not queue.empty():
            return True
        while frame and (frame.f_code.co_name, frame.f_globals.get("__name__")) != POOL_WORK:
            frame = frame.f_back
        # A thread that has delivered its result is about to be idle.
        future = getattr(frame and frame.f_locals.get("self"), "future", None)
        if future and not future.done():
            return True
    return False


def fork_obstacle():
    """Why forks of this process could block, fail or share state."""
    harmless, read = {*STATELESS_DEVICES, os.readlink("/proc/self/fd/2")}, offsets()
    for descriptor, path in descriptors().items():
        if descriptor not in read and path not in harmless:
            return f"leaves {path} open"
    if sum(name.isdigit() for name in os.listdir("/proc")) > 2:
        return "starts a process"
    # A progress bar leaves a lock, which forks may share, and a thread, which the next bar starts again.
    bar_lock = getattr(getattr(sys.modules.get("tqdm.std"), "TqdmDefaultWriteLock", None), "mp_lock", None)
    for thread in threading.enumerate()[1:]:
        if type(thread).__module__ == "tqdm._monitor":
            thread.exit()
        with contextlib.suppress(AssertionError, RuntimeError):
            thread.join(ENDING_SECONDS)
    if text_of("/proc/self/maps").count(" rw-s ") > (bar_lock is not None):
        return "maps shared memory"
    if signal.getitimer(signal.ITIMER_REAL)[0] or signal.getsignal(signal.SIGCHLD) != signal.SIG_DFL:
        return "sets an alarm or handles SIGCHLD"
    return "starts a thread" if threading.active_count() > 1 or has_native_threads() else None


def has_native_threads():
    # OpenBLAS ends its threads at a fork.
    child = os.fork()
    if child == 0:
        os._exit(0)
    os.kill(child, signal.SIGKILL)
    os.waitpid(child, 0)
    if count_threads() > 1:
        time.sleep(ENDING_SECONDS)
    return count_threads() > 1


def count_threads():
    names = [text_of(f"/proc/self/task/{thread}/comm").strip() for thread in os.listdir("/proc/self/task")]
    return sum(name not in ("", OPTIONAL_THREAD) for name in names)


def text_of(path):
    with contextlib.suppress(OSError), open(path, errors="replace") as file:
        return file.read()
    return ""
`;
