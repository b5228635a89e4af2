"""Says in Python's terms what a task has answered, and why the command has failed."""

import contextlib
import re
from typing import Any

from .decoding import Decoder, Reader
from .errors import CannotTravel, ConunError, ResultDiffers, TaskFailed, UnreadableResult
from .exceptions import Rebuilder, early_record
from .limits import parsed
from .remote.values import MARK

# By the name of a trap: the limit, and how to raise it.
LIMITS = {
    "outOfSteps": "step limit: raise steps= or seconds=",
    "timeLimit": "time limit: raise seconds=",
    "memoryLimit": "memory limit: raise memory=, in MiB",
    "diskLimit": "disk limit, which also covers its result: raise disk=, in MiB",
    "processLimit": "limit of processes and threads: raise processes=",
    "stackOverflow": "call stack, which has a fixed size: recurse less deeply",
    "outputLimit": "output limit: return or print less, or raise max_output=, in MiB. "
    "By default, workers accept more than 10 MiB only with native=True",
}
# Workers run Linux, whose signals may have other numbers than this machine's.
CRASHES = {
    "exit code 132": "an illegal instruction",
    "exit code 134": "an abort",
    "exit code 139": "a segmentation fault",
}
MISSING = {
    "module": "Workers have the standard library and the packages of docs/guides/python-packages.md. "
    "Another one is sent along if it is pure Python, and is next to your script or in its requirements. "
    'For compiled packages, such as torch, run in containers: native=True, pool="NAME".',
    "file": 'Send them with files=. One folder arrives without its own name, so to open a path such as "prices/a.csv", '
    'give the folder in which that path begins, such as files=".". '
    "With native=True, you can also pass a file as conun.File(path).",
    "writable": "Return what it would write.",
    "network": "Tasks have no network: fetch what they need locally, and pass it as input.",
}
KEPT = (
    "The value is kept with its job. If you trust the pool, `conun.attach(JOB, allow_pickle=True)` reads it "
    "without running it again. The job's id is in `results.job`, `executor.jobs` and `conun job list`."
)


def as_text(words: str) -> str:
    """A stranger's words, without what a terminal would obey or cannot show."""
    return re.sub(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\ud800-\udfff]", "", words)


def ended_with(outcome: str) -> str:
    if crash := CRASHES.get(outcome):
        return f"Its task ended with {outcome}, which usually means {crash}."
    limit = LIMITS.get(outcome.removeprefix("trap: "))
    return f"Its task ended with {outcome}." + (f" It exceeded its {limit}." if limit else "")


def original_of(raised: Any, decoder: Decoder) -> Exception | None:
    def cleaned(value: Any) -> Any:
        return as_text(value) if isinstance(value, str) else value

    with contextlib.suppress(Exception):
        match Reader(decoder, raised).read_printable():
            case str(module), str(name), tuple(arguments), dict(attributes):
                return Rebuilder(decoder, [early_record(module, name, arguments, attributes)], cleaned).first()
            case list(records):
                return Rebuilder(decoder, records, cleaned).first()
    return None


def with_local_errno(words: str, original: Exception | None) -> str:
    """The task's system may number its errors in another way, and `original` has this machine's number."""
    number = vars(OSError)["errno"].__get__(original) if isinstance(original, OSError) else None
    if type(number) is not int:
        return words
    return re.sub(r"(?m)^(\w+: \[Errno )\d+(?=\])", rf"\g<1>{number}", words, count=1)


def sections_of(output: bytes) -> list[bytes]:
    """The answer's JSON, its binary data, and the JSON of its messages."""
    if not output.startswith(f"{MARK} ".encode()):
        return [output, b"[]"]
    start = output.index(b"\n") + 1
    sections = []
    for word in output[len(MARK) + 1 : start - 1].split(b" "):
        size = word.removeprefix(b"~")
        if not size.isdigit() or start + int(size) > len(output):
            raise ValueError("it is incomplete")
        sections.append(output[start : start + int(size)])
        start += int(size)
    return [*sections, output[start:]]


def messages_in(section: bytes) -> list[Any]:
    """Spot checks do not compare messages, so damaged ones must not cost the result."""
    with contextlib.suppress(ValueError):
        if isinstance(messages := parsed(section), list):
            return messages
    return []


def answer_of(index: int, outcome: str, output: bytes, decoder: Decoder) -> tuple[Any, list[Any]]:
    """A task's value or its `TaskFailed`, and its messages."""
    try:
        answer, *sections, rest = sections_of(output)
        messages = messages_in(rest)

        def read(written: Any, printed: str) -> tuple[Any, list[Any]]:
            reader = Reader(decoder, written, sections, len(output))
            value = reader.read()
            return value, [["stdout", printed], *messages, *[["loss", one] for one in sorted(reader.losses)]]

        match parsed(answer):
            case written, None, str(printed) if outcome == "ok":
                return read(written, printed)
            case ["kept", written], str(words), str(printed):
                if decoder.allow_pickle:
                    return read(written, printed)
                failure = TaskFailed(index, as_text(words))
                failure.add_note(KEPT)
                return failure, messages
            case None | list() as raised, str(words), str(printed):
                original = original_of(raised, decoder)
                failure = TaskFailed(index, with_local_errno(as_text(words), original))
                failure.original = original
                if re.search(r"(?m)^\w*MemoryError: ", words):
                    failure.add_note(f"It exceeded its {LIMITS['memoryLimit']}.")
                if re.search(r"(?m)^FileNotFoundError: ", words):
                    failure.add_note(f"The function does not get this machine's files. {MISSING['file']}")
                return failure, [["stdout", printed], *messages]
        raise ValueError("it is not an answer of this function")
    except Exception as error:
        if outcome != "ok":
            return TaskFailed(index, ended_with(outcome)), []
        if not output:
            return UnreadableResult(index, "Its task exited without a result, as after os._exit(0)."), []
        why = as_text(f"{type(error).__name__}: {error}")[:500]
        advice = 'If a worker has made it up, options=["--check", "1"] finds that out.'
        return UnreadableResult(index, f"Its result is here, but cannot be read ({why}). {advice}"), []


def log_without(log: str, failure: TaskFailed) -> str:
    """What a failed task's log adds to its exception. The log ends with the traceback."""
    log = with_local_errno(log, failure.original)
    return "" if log.strip() in str(failure) else log.replace(failure.args[1].strip(), "").strip()


def is_unreturnable(result: Any) -> bool:
    """Whether the function has ended well, but its value cannot be had."""
    is_refused = isinstance(result, TaskFailed) and not result.original and " cannot come back" in str(result)
    return is_refused or isinstance(result, UnreadableResult)


def error_of(failure: dict[str, Any]) -> ConunError:
    """failure: the command's last line."""
    error: ConunError
    match failure:
        case {"code": "CONFIRMATION_MISSING"}:
            error = ConunError("This network does not use test tokens. Give the most CON to spend, such as budget=5.")
        case {"code": "PROGRAM_FAILED", "details": {"missing": missing, "log": log}}:
            advice = MISSING.get(missing, failure["hint"])
            error = CannotTravel(f"The function cannot run on workers; no budget was used.\n{log}\n{advice}")
        case {"code": "PROGRAM_FAILED", "details": {"task": index, "log": log, "outcome": outcome}}:
            words = f"{log}\n{ended_with(outcome)}".lstrip() if outcome.startswith("trap") or not log else log
            error = TaskFailed(index, f"{words}\nAll inputs that were tried here have failed; no budget was used.")
        case {"code": "PROGRAM_FAILED", "details": {"difference": _}}:
            error = ResultDiffers(as_text(f"{failure['message']}\n{failure['hint']}"))
        case {"code": "REQUIREMENTS_UNMET"}:
            error = CannotTravel(as_text(f"{failure['message']}\n{failure['hint']} No budget was used."))
        case _:
            error = ConunError(as_text("\n".join([failure["message"], *failure.get("causes", ()), failure["hint"]])))
    error.code = failure["code"]
    return error
