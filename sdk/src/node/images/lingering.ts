// A container ends with its command, but at home a process that the command did not wait for, such as `>(gzip >a.gz)`, finishes.
// So a task waits for such processes while they compute, and a little longer. A process that remains after that fails the task.
import { ERROR_PREFIX } from "../../runtimes/container-result.ts";

const POLL_SECONDS = 0.02;
const MAX_POLLS = { idle: 50, all: 3000 };
const ERROR = `${ERROR_PREFIX}the task left a process running, which was ended. Wait for it, or kill it before the end`;

/** For process 1 or its child. */
export const AWAIT_IN_PYTHON: string = `def states_of_others():
    try:
        # It finds every process but process 1 and this one.
        os.kill(-1, 0)
    except ProcessLookupError:
        return set()
    states = set()
    for name in os.listdir("/proc"):
        try:
            if name.isdigit() and int(name) not in (1, os.getpid()):
                with open(f"/proc/{name}/stat", "rb") as file:
                    states.add(file.read().rpartition(b") ")[2][:1])
        except OSError:
            pass
    return states - {b"Z"}


def await_others():
    import time
    idle = 0
    for _ in range(${MAX_POLLS.all}):
        states = states_of_others()
        if not states:
            return
        idle = 0 if states & {b"R", b"D"} else idle + 1
        if idle > ${MAX_POLLS.idle}:
            break
        time.sleep(${POLL_SECONDS})
    os.write(2, b"${ERROR}\\n")
`;
