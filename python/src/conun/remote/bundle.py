"""Runs several short calls of an executor in one task. cli/src/commands/job/bundles/format.ts has the other side.

The task's exit code, log and files belong to its last call. So it stops after any call that has more than a value,
and the command sends the remaining calls again.
"""

import atexit
import io
import os
import sys
import threading
import time
from collections.abc import Callable
from typing import IO

# It takes the place of a call's random seed.
MARK = b"\0conun bundle 1\0"
NUMBER_BYTES = 4
# No further call begins after this time, or once the answers have this size.
MAX_SECONDS = 0.1
MAX_ANSWER_BYTES = 48 * 2**10
OUTPUT_FOLDER, CHECKPOINT_FOLDER = "/out", "/checkpoint"
# An answer ends with the list of its messages.
NO_MESSAGES = b"[]"


def is_given() -> bool:
    """Whether the task's input is a bundle."""
    return isinstance(stdin := sys.stdin.buffer, io.BufferedReader) and stdin.peek(len(MARK)).startswith(MARK)


def run(run_call: Callable[[IO[str]], None], output: IO[bytes]) -> None:
    """run_call: reads standard input, writes an answer into its argument, and raises SystemExit."""
    # Nothing tells which call has saved the checkpoint. Without answers, each call gets a task of its own.
    if os.listdir(CHECKPOINT_FOLDER):
        return
    seeds_and_inputs = read_parts(sys.stdin.buffer)
    folder, deadline, exit_handlers = os.getcwd(), time.monotonic() + MAX_SECONDS, atexit._ncallbacks()
    answers: list[bytes] = []
    size, code = 0, None
    with open(os.open("/dev/shm", os.O_TMPFILE | os.O_RDWR, 0o444), "wb") as input_file:
        for seed, stdin in zip(seeds_and_inputs[::2], seeds_and_inputs[1::2], strict=True):
            os.chdir(folder)
            os.environ["CONUN_SEED"] = seed.decode()
            replace_stdin(input_file, stdin)
            answer, code = answer_of(run_call)
            answers.append(answer)
            size += len(answer)
            is_full = size >= MAX_ANSWER_BYTES or time.monotonic() >= deadline
            has_messages = not answer.endswith(NO_MESSAGES)
            if code or is_full or has_messages or atexit._ncallbacks() != exit_handlers or has_left_anything():
                break
    write_parts(output, answers)
    sys.exit(code)


def read_parts(file: IO[bytes]) -> list[bytes]:
    file.read(len(MARK))
    count = int.from_bytes(file.read(NUMBER_BYTES))
    return [file.read(int.from_bytes(file.read(NUMBER_BYTES))) for _ in range(count)]


def write_parts(file: IO[bytes], parts: list[bytes]) -> None:
    file.write(MARK + len(parts).to_bytes(NUMBER_BYTES))
    for part in parts:
        file.writelines([len(part).to_bytes(NUMBER_BYTES), part])


def replace_stdin(file: IO[bytes], content: bytes) -> None:
    """It must be a file, because the processes that a call starts read it again."""
    file.seek(0)
    file.write(content)
    file.truncate()
    os.dup2(file.fileno(), 0)
    # Only a seek from the end discards what has been buffered.
    sys.stdin.seek(0, os.SEEK_END)
    sys.stdin.seek(0)


def answer_of(run_call: Callable[[IO[str]], None]) -> tuple[bytes, str | int | None]:
    """With the argument of its `sys.exit`."""
    answer, code = io.BytesIO(), None
    with io.TextIOWrapper(answer, "utf-8") as stdout:
        try:
            run_call(stdout)
        except SystemExit as ending:
            code = ending.code
        return answer.getvalue(), code


def has_left_anything() -> bool:
    """Whether there are files, or threads or processes that may still write some, or standard input is closed."""
    has_threads = any(not one.daemon for one in threading.enumerate() if one is not threading.main_thread())
    has_files = any(map(os.listdir, (OUTPUT_FOLDER, CHECKPOINT_FOLDER)))
    return has_files or has_threads or has_children() or sys.stdin.closed


def has_children() -> bool:
    """A child that has ended keeps its exit code for whoever has started it."""
    try:
        os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOHANG | os.WNOWAIT)
    except ChildProcessError:
        return False
    return True
