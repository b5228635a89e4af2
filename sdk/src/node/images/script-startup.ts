import { ERROR_PREFIX } from "../../runtimes/container-result.ts";
import { RESUME_VARIABLE } from "../containers/checkpoints/resume-variable.ts";
import { KILLED } from "../containers/task-channel.ts";
import { SCRIPT_FOLDER } from "./file-places.ts";
import { GPU_CHECK } from "./gpu-needs.ts";
import { AWAIT_IN_PYTHON } from "./lingering.ts";
import { SCRIPT_VARIABLE } from "./script-files.ts";
import { PYTHON_STARTUP } from "./startup.ts";

/** A link stands for `data` if only a task's input names it. Before Python writes at or below a link, the link is replaced. */
const LINKS = `def link_entries(source, target):
    for name in os.listdir(source):
        if not os.path.lexists(f"{target}/{name}"):
            os.symlink(f"{source}/{name}", f"{target}/{name}")


def link_data():
    if not os.path.lexists("/out/data"):
        os.symlink("/data", "/out/data")


def unlink_data():
    if os.path.islink("/out/data") and os.readlink("/out/data") == "/data":
        os.unlink("/out/data")


def link_data_if_named():
    """Native libraries open files without an event."""
    if not has_data:
        return
    text = " ".join(map(repr, sys.argv)).encode()
    try:
        text += b" " + os.pread(0, min(os.fstat(0).st_size, SEARCHED_BYTES), 0)
    except OSError:
        pass
    if b"data/" in text:
        import re
        names = re.findall(rb"(?<![\\w/.-])(?:\\./)?data/([\\w.+-]+)", text)
        if any(os.path.lexists(b"/data/" + name) for name in set(names)):
            link_data()


def replace_links(path, keeps_content):
    place = "/out"
    for name in path.split("/")[2:]:
        place += "/" + name
        source = os.readlink(place) if os.path.islink(place) else ""
        if not (source + "/").startswith("/data/"):
            continue
        os.unlink(place)
        if os.path.isdir(source):
            if place != path:
                os.mkdir(place)
                link_entries(source, place)
        elif keeps_content:
            import shutil
            shutil.copyfile(source, place)


def before_opening(event, args):
    if event not in ("open", "os.mkdir", "os.listdir", "os.scandir", "os.chdir") or isinstance(args[0], (int, type(None))):
        return
    path = os.fsdecode(args[0])
    if path.startswith("/") and not path.startswith("/out/"):
        return
    path = os.path.abspath(path) + ("/." if event == "os.mkdir" else "")
    if (path + "/").startswith("/out/data/") and event != "os.mkdir" and not os.path.lexists("/out/data"):
        # A file of that name is about to be made.
        if path != "/out/data" or event != "open":
            link_data()
    if path.startswith("/out/") and (event == "os.mkdir" or (event == "open" and args[2] & (os.O_WRONLY | os.O_RDWR))):
        replace_links(path, event == "os.mkdir" or not args[2] & os.O_TRUNC)
`;

/** Process 1 ignores the signals that would end any other, so the script continues in a child. */
const LEAVING = `def wait_for(child):
    """Returns its exit code, or the negative number of the signal that ended it. Other children are collected too."""
    stopping = {_signal.SIGHUP, _signal.SIGINT, _signal.SIGQUIT, _signal.SIGTERM}

    def check(received):
        # A sender outside the container has no id here. The script may have got the signal too, and may hide that.
        if received.si_signo in stopping and received.si_pid == 0:
            os._exit(${KILLED})

    mask = _signal.pthread_sigmask(_signal.SIG_BLOCK, {*stopping, _signal.SIGCHLD})
    ended = None
    while ended != child:
        ended, status = os.waitpid(-1, os.WNOHANG)
        if ended == 0:
            check(_signal.sigwaitinfo({*stopping, _signal.SIGCHLD}))
    if os.WIFEXITED(status):
        await_others()
    while _signal.sigpending() & stopping:
        check(_signal.sigwaitinfo(stopping))
    _signal.pthread_sigmask(_signal.SIG_SETMASK, mask)
    return -os.WTERMSIG(status) if os.WIFSIGNALED(status) else os.WEXITSTATUS(status)


def leave_process_1():
    child = os.fork()
    if child != 0:
        code = wait_for(child)
        os._exit(code if code >= 0 else 128 - code)
`;

/** A script that handles a signal and exits with 0 may have done half of its work. */
const NOTING = `def note_handled_signals():
    import _signal
    install, installed = _signal.signal, _signal.getsignal

    class Noting:
        def __init__(self, handler):
            self.handler, self.process = handler, os.getpid()

        def __call__(self, number, frame):
            if os.getpid() == self.process:
                os.write(2, b"${ERROR_PREFIX}the task got signal %d\\n" % number)
            return self.handler(number, frame)

    def plain(handler):
        return handler.handler if isinstance(handler, Noting) else handler

    def signal(number, handler):
        is_noted = number in (_signal.SIGHUP, _signal.SIGTERM) and callable(handler) and not is_child_of_task()
        return plain(install(number, Noting(handler) if is_noted else handler))

    _signal.signal, _signal.getsignal = signal, lambda number: plain(installed(number))


def is_child_of_task():
    """Pools end their workers with SIGTERM."""
    parent_process = getattr(sys.modules.get("multiprocessing"), "parent_process", None)
    return parent_process is not None and parent_process() is not None
`;

/** The `sitecustomize` of a script's image: docs/design/images.md, "Where a script finds its files". */
export const SCRIPT_STARTUP: string = `${PYTHON_STARTUP}
SEARCHED_BYTES = 2**20


${LINKS}

${AWAIT_IN_PYTHON}

${LEAVING}

${NOTING}

${GPU_CHECK}

has_data = os.path.isdir("/data")
# Processes that the script starts inherit this variable.
if "CONUN_STARTED" not in os.environ:
    moved = os.environ.pop("${SCRIPT_VARIABLE}", "")
    if os.path.isfile(moved):
        original = "${SCRIPT_FOLDER}/" + os.path.basename(moved)
        if original in sys.argv[:2]:
            sys.argv[sys.argv.index(original)] = moved
            os.execv(sys.executable, [sys.executable, *sys.argv])
    os.environ["CONUN_STARTED"] = "1"
    if os.getpid() == 1:
        leave_process_1()
    note_handled_signals()
    require_usable_gpu()
    import random
    random.seed(os.environ.get("${RESUME_VARIABLE}") or os.environ.get("CONUN_SEED"))
    link_data_if_named()
if has_data:
    sys.addaudithook(before_opening)
`;
