/** A task has one thread: pools do their calls in it, one after another. Those of processes copy what goes in and out. */
export const POOLS = `
def call_here(function, args, options):
    return function(*args, **options)

def call_apart(*call):
    from pickle import dumps, loads
    return loads(dumps(call_here(*loads(dumps(call)))))

def settled(call, *args):
    from concurrent.futures import Future
    future, start = Future(), slept
    try:
        future.set_result(call(*args))
    except Exception as error:
        future.set_exception(error)
    future.slept = (slept - start) / 1e9
    return future

def check_timeout(futures, timeout):
    """A call has ended before anybody waits for it, although its sleep would have outlasted the timeout."""
    if timeout is not None and sum(getattr(future, "slept", 0) for future in futures) > max(timeout, 0):
        fail("timeLimit")

@after_import("concurrent.futures._base")
def timeouts(module):
    def checking(old):
        def method(self, timeout=None):
            check_timeout([self], timeout)
            return old(self, timeout)
        return method

    def wait(old, fs, timeout=None, *args, **options):
        check_timeout(fs := list(fs), timeout)
        return old(fs, timeout, *args, **options)

    module.Future.result, module.Future.exception = checking(module.Future.result), checking(module.Future.exception)
    for name in "wait", "as_completed":
        instead(module, name)(wait)

def begin_workers(count, initializer, initargs):
    if count is not None and count < 1:
        raise ValueError("A pool needs one worker or more.")
    if initializer:
        initializer(*initargs)
    return count or 1

def executor(call):
    from concurrent.futures import Executor

    class PoolExecutor(Executor):
        def __init__(self, max_workers=None, _=None, initializer=None, initargs=(), **options):
            self._max_workers = begin_workers(max_workers, initializer, initargs)

        def submit(self, function, /, *args, **options):
            return settled(call, function, args, options)

    return PoolExecutor

@after_import("concurrent.futures.thread")
def thread_executor(module):
    module.ThreadPoolExecutor = executor(call_here)

@after_import("concurrent.futures.process")
def process_executor(module):
    module.ProcessPoolExecutor = executor(call_apart)

class PoolResult:
    def __init__(self, future, callback, error_callback):
        self.future, self.get, self.ready = future, future.result, future.done
        if self.successful() and callback:
            callback(future.result())
        if not self.successful() and error_callback:
            error_callback(future.exception())

    def successful(self):
        return self.future.exception() is None

    def wait(self, timeout=None):
        check_timeout([self.future], timeout)

class PoolResults:
    """Computed as they are asked for, so that a search which leaves its loop pays for no more."""
    def __init__(self, futures):
        self.futures = futures

    def __iter__(self):
        return self

    def next(self, timeout=None):
        return next(self.futures).result(timeout)
    __next__ = next

class Pool:
    _call = staticmethod(call_apart)

    def __init__(self, processes=None, initializer=None, initargs=(), maxtasksperchild=None, context=None):
        self._processes, self._lazy = begin_workers(processes, initializer, initargs), []

    def apply(self, func, args=(), kwds={}):
        return self._call(func, args, kwds)

    def starmap(self, func, iterable, chunksize=None):
        return [self.apply(func, args) for args in list(iterable)]

    def map(self, func, iterable, chunksize=None):
        return self.starmap(func, zip(iterable))

    def apply_async(self, func, args=(), kwds={}, callback=None, error_callback=None):
        return PoolResult(settled(self.apply, func, args, kwds), callback, error_callback)

    def starmap_async(self, func, iterable, chunksize=None, callback=None, error_callback=None):
        return PoolResult(settled(self.starmap, func, iterable), callback, error_callback)

    def map_async(self, func, iterable, *args, **options):
        return self.starmap_async(func, zip(iterable), *args, **options)

    def imap(self, func, iterable, chunksize=1):
        self._lazy.append(PoolResults(settled(self.apply, func, args) for args in zip(iterable)))
        return self._lazy[-1]
    imap_unordered = imap

    def close(self):
        pass

    def join(self):
        for results in self._lazy:
            results.futures = iter(list(results.futures))

    def terminate(self):
        self._lazy.clear()

    def __enter__(self):
        return self

    def __exit__(self, *error):
        self.terminate()

class ThreadPool(Pool):
    _call = staticmethod(call_here)

@after_import("multiprocessing.pool")
def pools(module):
    module.Pool, module.ThreadPool = Pool, ThreadPool

@after_import("multiprocessing.context")
def locks(module):
    import threading
    for name in "Lock", "RLock":
        setattr(module.BaseContext, name, staticmethod(getattr(threading, name)))

@after_import("multiprocessing")
def pools_ahead(module):
    import concurrent.futures, multiprocessing.pool  # else each task would pay for them

@after_import("tqdm.std")
def bars_without_thread(module):
    module.tqdm.monitor_interval = 0
`;
