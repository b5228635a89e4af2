import { CHANNEL_FOLDER, KILLED, REUSE_VARIABLE, TAKES_INLINE_INPUT } from "../../containers/task-channel.ts";

/** Takes tasks from the worker. Where reuse could change a result, the container ends with its first task. */
export const SERVER: string = `import binascii, json, os, sys

import sitecustomize

from . import ending, files, process
from .script import NeedsStreams, Script

CHANNEL = "${CHANNEL_FOLDER}"
FOLDERS = ["/out", "/tmp", "/dev/shm"]
# With this exit code, the worker runs the task again in a new container.
RUN_AGAIN = ${KILLED}
READ_BYTES = 65_536


def main():
    del sys.argv[0]
    command = [sys.executable, *sys.argv]
    environment = dict(os.environ)
    del environment["CONUN_STARTED"]
    home, script_name = os.path.split(sys.argv[0])
    own = {name.removesuffix(".py") for name in os.listdir(home) if name != script_name and is_module(home, name)}
    # A container that is not reused has no channel. The script's own modules must take precedence over those that are loaded here.
    if not os.path.isdir(CHANNEL) or os.getppid() != 1 or own & sys.modules.keys() or os.listdir("/checkpoint"):
        os.execve(sys.executable, command, environment)
    mode = os.environ["${REUSE_VARIABLE}"]
    untouched = files.Snapshot([*FOLDERS, "/checkpoint"])
    ending.watch_exit_handlers()
    try:
        script = Script(sys.argv[0], mode)
    except BaseException as error:
        # Any other error occurs again, with Python's own report.
        if isinstance(error, NeedsStreams):
            explain(error, environment)
        process.kill_others()
        # If the setup has changed an overlay's file, no second start is possible here.
        try:
            untouched.restore()
        except files.CannotRestore:
            raise error from None
        os.chdir("/out")
        os.execve(sys.executable, command, environment)
    sys.exit(serve(script, forks=mode != "process"))


def is_module(folder, name):
    """A folder without __init__.py takes precedence over nothing."""
    return name.endswith(".py") or os.path.isfile(f"{folder}/{name}/__init__.py")


def explain(obstacle, environment=os.environ):
    environment["CONUN_NOT_REUSED"] = f"Every task repeats the start-up, because that {obstacle}."
    print("conun:", environment["CONUN_NOT_REUSED"], file=sys.stderr, flush=True)


def serve(script, forks):
    """Returns the exit code of a task that ends with this process, or with a fork of it."""
    # The link may be only for the first task.
    sitecustomize.unlink_data()
    snapshot = files.Snapshot(FOLDERS if forks else ["/out"])
    sitecustomize.link_data_if_named()
    obstacle = script.obstacle or snapshot.obstacle
    if forks:
        obstacle = obstacle or script.generators.fork_obstacle or process.fork_obstacle()
    if os.listdir("/checkpoint") or process.holds_results():
        obstacle = "writes to /checkpoint, or leaves a file in /out open"
    if obstacle:
        explain(obstacle)
        return script.run()
    offsets = process.offsets() if forks else {}
    folder = os.getcwd()
    own_id = os.getpid()
    if forks:
        ending.freeze()
    request = None
    while True:
        if forks and (child := os.fork()):
            code = wait_for(child)
        else:
            # A fork does this itself: after every fork, each page that the parent writes to costs a fault.
            if request is not None:
                begin(script, request, folder, offsets)
            script.generators.reseed()
            if forks:
                return ending.end_fork(script, script.run())
            awaited = process.awaited()
            handlers = len(ending.exit_handlers)
            code = script.run()
            is_busy = not process.awaited() <= awaited or process.has_busy_pool()
            is_writing = files.has_results() and process.holds_results()
            is_complete = script.flush() and not (is_busy or is_writing or ending.exit_handlers[handlers:])
            # Some errors leave a GPU unusable for the rest of the process.
            if os.getpid() != own_id or not is_complete or (code and process.holds_device()):
                return code
            warn_of_kept_state(script)
        files.remove_data_links()
        try:
            request = exchange(code)
            snapshot.restore()
        except BaseException:
            os._exit(RUN_AGAIN)


def begin(script, line, folder, offsets):
    """Gives this process the task of a request."""
    try:
        request = json.loads(line.decode())
        script.assign(request["args"], request["seed"], open_input(request))
        sitecustomize.link_data_if_named()
        os.chdir(folder)
        for descriptor, offset in offsets.items():
            os.lseek(descriptor, offset, os.SEEK_SET)
    except BaseException:
        os._exit(RUN_AGAIN)


def warn_of_kept_state(script):
    # The tasks of the Python client's executor share their process on purpose, as those of a process pool do.
    if "conun.remote.native" not in sys.modules:
        for difference in filter(None, [ending.skipped_in_kept_process(), script.generators.kept_state()]):
            print(f'conun: warning: with reuse = "process", {difference}.', file=sys.stderr, flush=True)


def wait_for(child):
    code = sitecustomize.wait_for(child)
    process.kill_others()
    # A crash may leave a lock held, and the next task would pay for deleting many files. After a signal that may have come from
    # outside, the exit code makes the worker run the task again.
    if code < 0 or files.are_many(["/tmp", "/dev/shm"]):
        os._exit(code if code >= 0 else 128 - code)
    return code


def exchange(code):
    """Reports a task's end, and returns the request for the next one."""
    replies = os.open(f"{CHANNEL}/replies", os.O_WRONLY)
    os.write(replies, bytes([code, ${TAKES_INLINE_INPUT}]))
    os.close(replies)
    requests, line = os.open(f"{CHANNEL}/requests", os.O_RDONLY), b""
    while not line.endswith(b"\\n") and (part := os.read(requests, READ_BYTES)):
        line += part
    os.close(requests)
    return line


def open_input(request):
    """A descriptor of the task's input, which is always a file."""
    if "input" not in request:
        return os.open(f"{CHANNEL}/stdin", os.O_RDONLY)
    content = binascii.a2b_base64(request["input"])
    file = os.open("/dev/shm", os.O_TMPFILE | os.O_RDWR, 0o444)
    if os.pwrite(file, content, 0) < len(content):
        raise OSError("/dev/shm is full.")
    return file
`;
