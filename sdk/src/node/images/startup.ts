import { FLUSH_SIGNAL } from "../containers/checkpoints/processes.ts";
import { DEFAULT_PATH, type LocalImage } from "./image.ts";
import { MOVING_IN_PYTHON } from "./moving.ts";
import { SITE } from "./pypi.ts";
import { configOf } from "./read.ts";

export const STARTUP_FOLDER = "/opt/conun";
/** As an entry of a layer. */
export const SITE_CUSTOMIZE: string = `${STARTUP_FOLDER.slice(1)}/sitecustomize.py`;

/** The base's variables, and those that the upper layers need. */
export async function variablesOf(base: LocalImage, added: readonly string[]): Promise<string[]> {
  const inherited = (await configOf(base.config)).config?.Env ?? [];
  const given = Object.fromEntries([...inherited, ...added].map((one) => one.split(/=(.*)/s, 2)));
  const variables = {
    USER: "nobody",
    PYTHONUTF8: "1",
    // Sets of strings must iterate in the same order in a task and in its spot check.
    PYTHONHASHSEED: "0",
    // Bytecode beside a module in the working folder would be a result.
    PYTHONDONTWRITEBYTECODE: "1",
    ...given,
    PATH: `${SITE}/bin:${given.PATH ?? DEFAULT_PATH}`,
    PYTHONPATH: [STARTUP_FOLDER, given.PYTHONPATH].filter(Boolean).join(":"),
  };
  return Object.entries(variables).map((pair) => pair.join("="));
}

/** The start of every image's `sitecustomize`, which each Python process runs first. */
export const PYTHON_STARTUP: string = `import _signal, os, site, sys


def add_wheels():
    """Before the base's packages, and after the standard library, which an old backport must not replace."""
    installed = {*site.getsitepackages(), site.getusersitepackages()}
    if "${SITE}" not in sys.path:
        sys.path.insert(next((at for at, path in enumerate(sys.path) if path in installed), len(sys.path)), "${SITE}")
    site.addsitedir("${SITE}")


def limit_processors(count):
    """Python reads PYTHON_CPU_COUNT only since 3.13, and never for the affinity."""
    affinity = os.sched_getaffinity

    def cpu_count():
        return count

    def sched_getaffinity(pid):
        return set(sorted(affinity(pid))[:count])

    for function in cpu_count, sched_getaffinity:
        # With these names, a process pool can pickle it.
        function.__module__, function.__qualname__ = "os", function.__name__
        setattr(os, function.__name__, function)


def keep_owners():
    """On a rootless worker, tarfile takes the task for root. When chown fails, it leaves out the mode and the time too."""
    chown = os.chown

    def unless_unpacking(*arguments, **named):
        if sys._getframe(1).f_globals.get("__name__") != "tarfile":
            chown(*arguments, **named)

    os.chown = unless_unpacking


def flush_each_line(number, frame):
    """The worker sends this signal when a task has saved a checkpoint, whose copy must have all that was printed before."""
    try:
        for stream in {sys.stdout, sys.__stdout__}:
            getattr(stream, "reconfigure", dict)(line_buffering=True)
    except RuntimeError:
        # The signal has interrupted a write. It comes again.
        return
    except (OSError, ValueError):
        pass
    _signal.signal(number, _signal.SIG_IGN)


${MOVING_IN_PYTHON}
try:
    _signal.signal(${FLUSH_SIGNAL}, flush_each_line)
except ValueError:
    pass
if os.path.isdir("${SITE}"):
    add_wheels()
if os.environ.get("PYTHON_CPU_COUNT", "").isdecimal():
    limit_processors(int(os.environ["PYTHON_CPU_COUNT"]))
if os.geteuid() == 0:
    keep_owners()
`;
