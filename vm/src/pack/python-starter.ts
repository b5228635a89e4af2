import { AFTER_IMPORT } from "./python/after-import.ts";
import { CLOCK } from "./python/clock.ts";
import { FOLDERS } from "./python/folders.ts";
import { INSTEAD } from "./python/instead.ts";
import { INTEGERS } from "./python/integers.ts";
import { PICTURES } from "./python/pictures.ts";
import { POOLS } from "./python/pools.ts";

/**
 * What Python runs as its preparation. It imports what its arguments name, and exits with the address of an object whose
 * `repr` each task calls: that does for the script what the command `python` would, and ends the task.
 *
 * @param parts What makes scripts behave as at home. They share its names.
 */
const starter = (...parts: readonly string[]): string => `
import atexit, builtins, gc, os, posix, sys, _frozen_importlib_external as loaders
Module = type(sys)
always = frozenset(sys.modules)
${parts.join("")}
def seed():
    os.urandom(24)  # what the interpreter would have taken for its hashes
    for name in "random", "numpy.random", "sympy.core.random":
        if name in sys.modules:
            sys.modules[name].seed()

def forget_namesakes():
    """What lies beside the script is found before the library, but for what is there before any script."""
    names = {name.removesuffix(".py") for name in posix.listdir("/")} & prepared - always
    for name in [name for name in sys.modules if name.partition(".")[0] in names] if names else ():
        del sys.modules[name]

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
        sys.excepthook(type(error), error, error.__traceback__)
        return 1
    return 0

def flush():
    for stream in sys.stdout, sys.stderr, *streams:
        if not getattr(stream, "closed", False) and hasattr(stream, "flush"):
            stream.flush()

def finish(main):
    """Closes what the script has left open. The library is not taken apart: that costs more than most scripts."""
    atexit._run_exitfuncs()
    flush()
    later = [module for name, module in sys.modules.items() if name not in prepared] if len(sys.modules) != len(prepared) else []
    own = [module for module in later if type(module) is Module and not (vars(module).get("__file__") or "/usr/").startswith("/usr/")]
    kinds = Module, type, type(flush), type(len)
    for names in [vars(module) for module in (main, *own)]:
        for name in [name for name, value in names.items() if not isinstance(value, kinds) and name != "__builtins__"][::-1]:
            if hasattr(type(names[name]), "__del__") or isinstance(names[name], (list, dict, tuple)) or hasattr(names[name], "__dict__"):
                names[name] = None
    gc.collect()
    flush()

class Task:
    def __repr__(self):
        code = 120
        try:
            with open("/tmp/arguments", "rb") as file:
                sys.argv = [os.fsdecode(one) for one in file.read().split(b"\\0")[:-1]]
            os.remove("/tmp/arguments")
            sys.orig_argv = ["python", *sys.argv]
            sys.path.insert(0, "/")
            seed()
            forget_namesakes()
            main = sys.modules["__main__"] = Module("__main__")
            path = sys.argv[0]
            vars(main).update(__file__=path, __cached__=None, __builtins__=builtins, __loader__=loaders.SourceFileLoader("__main__", path))
            ended = run(main)
            finish(main)
            code = ended
        except BaseException:
            sys.excepthook(*sys.exc_info())
        finally:
            os._exit(code)

starter = sys.modules["__main__"]
streams = sys.stdout, sys.stderr
sys.path[:] = [path for path in sys.path if path]
for wanted in sys.argv[1:]:
    module, _, name = wanted.partition(":")
    try:
        __import__(module, fromlist=[name] if name else [])
    except BaseException:
        pass  # the script will hear of it
compile("", "", "exec")  # its first call makes the classes of syntax trees
flush()
prepared = frozenset(sys.modules)
task = Task()
gc.collect()
gc.freeze()
os._exit(id(task))
`;

export const PYTHON_STARTER = starter(INSTEAD, CLOCK);
export const SCIENCE_STARTER = starter(INSTEAD, CLOCK, AFTER_IMPORT, FOLDERS, INTEGERS, PICTURES, POOLS);
