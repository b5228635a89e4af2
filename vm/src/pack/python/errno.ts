import { LINUX_ERRORS } from "./linux-errors.ts";

/** The `errno` module and `os.strerror` are Linux's, like the exceptions that the patches of `errno-patches.ts` make. */
export const ERRNO = `
error_messages = {0: "Success"}

def use_linux_errors():
    errno.errorcode.clear()
    for line in """${LINUX_ERRORS}""".split("\\n"):
        digits, name, message = line.split(" ", 2)
        number = int(digits)
        setattr(errno, name, number)
        errno.errorcode[number], error_messages[number] = name, message
    errno.EWOULDBLOCK, errno.EDEADLK, errno.EOPNOTSUPP = errno.EAGAIN, errno.EDEADLOCK, errno.ENOTSUP
    del errno.ENOTCAPABLE
    for subclasses in gc.get_referrers(BrokenPipeError):
        if type(subclasses) is dict and subclasses.get(errno.EPIPE) is BrokenPipeError:
            subclasses[errno.ESHUTDOWN] = BrokenPipeError  # WASI lacks this error, so CPython's table has no entry to patch

use_linux_errors()

@instead(posix, "strerror")
def strerror(old, code, /):
    old(code)  # it refuses what is no C integer
    number = code.__index__()
    return error_messages.get(number, f"Unknown error {number}")

os.strerror = posix.strerror
`;
