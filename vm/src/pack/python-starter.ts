import { AFTER_IMPORT } from "./python/after-import.ts";
import { ARRAY_FILES } from "./python/array-files.ts";
import { CLOCK } from "./python/clock.ts";
import { ERRNO } from "./python/errno.ts";
import { FAIL } from "./python/fail.ts";
import { FINALIZE } from "./python/finalize.ts";
import { FLOAT_SEED } from "./python/float-seed.ts";
import { FOLDERS } from "./python/folders.ts";
import { INSTEAD } from "./python/instead.ts";
import { INTEGERS } from "./python/integers.ts";
import { LOG_LINES } from "./python/log-lines.ts";
import { MAXSIZE } from "./python/maxsize.ts";
import { NUMPY_FLAGS } from "./python/numpy-flags.ts";
import { PICTURES } from "./python/pictures.ts";
import { POOLS } from "./python/pools.ts";
import { PROCESS_ID } from "./python/process-id.ts";
import { SQLITE_TODAY } from "./python/sqlite-today.ts";
import { TIME_LIMITS } from "./python/time-limits.ts";
import { TIMESTAMPS } from "./python/timestamps.ts";
import { PANDAS_TODAY, TODAY } from "./python/today.ts";

/**
 * Defines `Task`, whose `repr` does for the script what the command `python` would, and ends the task.
 *
 * @param setArguments Sets `sys.argv`.
 * @param parts What makes scripts behave as at home. They share its names.
 */
const definitions = (setArguments: string, parts: readonly string[]): string => `
import atexit, builtins, errno, gc, os, posix, sys, _frozen_importlib_external as loaders
Module = type(sys)
always = frozenset(sys.modules)
${parts.join("")}
def set_identity(entropy):
    set_process_id(entropy)
    set_clock_start(entropy[::-1])

def seed():
    set_identity(os.urandom(24))  # the bytes that the interpreter would have taken for its hashes
    for name in "random", "numpy.random", "sympy.core.random":
        if name in sys.modules:
            sys.modules[name].seed()

def forget_namesakes():
    """What lies beside the script is found before the library, but for what is there before any script."""
    names = {name.removesuffix(".py") for name in posix.listdir("/")} & prepared - always
    for name in [name for name in sys.modules if name.partition(".")[0] in names] if names else ():
        del sys.modules[name]

def explain(error):
    """Adds a note to errors that come from a limit of this engine, and shortens a traceback that would fill the log."""
    depth, entry = 0, error.__traceback__
    while entry:
        depth, entry = depth + 1, entry.tb_next
    for _ in range(depth - 200):
        error.__traceback__ = error.__traceback__.tb_next
    if type(error) is RecursionError and depth + 50 < sys.getrecursionlimit():
        error.add_note("The sandbox's stack is full, which sys.setrecursionlimit cannot change: calls through C code, such as "
                       "functools.cache, nest about 1,300 deep, or 300 with numpy. Use a loop, or memoize with a dict.")

def run(main):
    try:
        with open(main.__file__, "rb") as file:
            source = file.read()
        exec(compile(source, main.__file__, "exec", dont_inherit=True), main.__dict__)
    except SystemExit as leaving:
        if leaving.code is None or isinstance(leaving.code, int):
            return leaving.code or 0
        print(leaving.code, file=sys.stderr)
        return 1
    except BaseException as error:
        error.__traceback__ = error.__traceback__.tb_next
        explain(error)
        sys.excepthook(type(error), error, error.__traceback__)
        return 1
    return 0

def forget_own_source():
    """Else tracebacks would show its lines for code that the script passes to exec."""
    getattr(sys.modules.get("linecache"), "_interactive_cache", {}).clear()

class Task:
    def __repr__(self):
        code = 120
        try:
            ${setArguments}
            sys.orig_argv = ["python", *sys.argv]
            sys.path.insert(0, "/")
            seed()
            forget_namesakes()
            main = sys.modules["__main__"] = Module("__main__")
            path = sys.argv[0]
            vars(main).update(__file__=path, __cached__=None, __builtins__=builtins, __loader__=loaders.SourceFileLoader("__main__", path))
            ended = run(main)
            finalize()
            code = ended
        except BaseException:
            sys.excepthook(*sys.exc_info())
        finally:
            os._exit(code)

starter = sys.modules["__main__"]
sys.path[:] = [path for path in sys.path if path]`;

const READ_ARGUMENTS = `with open("/tmp/arguments", "rb") as file:
                sys.argv = [os.fsdecode(one) for one in file.read().split(b"\\0")[:-1]]
            os.remove("/tmp/arguments")`;

/** What Python runs as its preparation. It imports what its arguments name, and exits with the address of a `Task`. */
const starter = (...parts: readonly string[]): string => `${definitions(READ_ARGUMENTS, parts)}
for wanted in sys.argv[1:]:
    module, _, name = wanted.partition(":")
    try:
        __import__(module, fromlist=[name] if name else [])
    except BaseException:
        pass  # the script will hear of it
compile("", "", "exec")  # its first call makes the classes of syntax trees
try:
    sys.stderr = sys.modules["_io"].StringIO()
    print(unknown_name)
except NameError:
    sys.excepthook(*sys.exc_info())  # its first call imports forty modules, which a failing task could not afford
sys.stderr = streams[1]
forget_own_source()
flush()
prepared = frozenset(sys.modules)
task = Task()
gc.collect()
gc.freeze()
os._exit(id(task))
`;

const CLOCKS = [CLOCK, TIME_LIMITS, LOG_LINES, TIMESTAMPS, TODAY, SQLITE_TODAY];
const COMMON = [FINALIZE, INSTEAD, ERRNO, FAIL, MAXSIZE, ...CLOCKS, FLOAT_SEED, PROCESS_ID];
export const PYTHON_STARTER = starter(...COMMON);
export const SCIENCE_STARTER = starter(
  ...COMMON,
  ...[AFTER_IMPORT, FOLDERS, INTEGERS, NUMPY_FLAGS, PANDAS_TODAY, ARRAY_FILES, PICTURES, POOLS],
);

/** What Python runs without a snapshot: the script that its arguments name. Its generators seed themselves on import. */
export const DIRECT_STARTER = `${definitions("del sys.argv[0]", COMMON)}
seed, prepared = lambda: None, frozenset(sys.modules)
set_identity(b"".join(hash(word).to_bytes(4, signed=True) for word in ("one", "two")))  # the task's seed decides hashes
forget_own_source()
gc.freeze()
repr(Task())
`;
