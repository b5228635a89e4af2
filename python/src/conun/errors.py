"""What can go wrong."""

import re
import sys
import warnings

NO_SHARED_MEMORY = "Workers do not share memory with you: pass the data itself, and return what the function writes."
# As in sdk/src/runtimes/missing-network.ts.
NETWORK_ERROR = re.compile(
    r"Name or service not known|Temporary failure in name resolution|Name does not resolve|Network is unreachable"
    r"|OfflineModeIsEnabled|LocalEntryNotFoundError|couldn't connect to 'https://huggingface\.co"
)
NO_NETWORK = (
    "It tried to use the network, and tasks have none. With native=True, send models from Hugging Face with "
    'models=["OWNER/NAME"]. Send other files with files=.'
)


class ConunError(Exception):
    """A map has failed. Where the command `conun` says so, `code` is one of docs/reference/errors.md."""

    code: str | None = None


class CannotTravel(ConunError):
    """The function or an input cannot be sent, or needs what workers do not have. No budget was used."""


class TaskFailed(ConunError):
    """The function has raised on input `index`, or its task has run into a limit."""

    # The function's own exception, if it could be rebuilt safely.
    original: Exception | None = None

    def __init__(self, index: int, words: str) -> None:
        super().__init__(index, words)
        self.index = index
        if re.search(r"(?m)^ValueError: [\w ]{1,40} is read-only$", words):
            self.add_note(f"A memmap or an array in shared memory is read-only in a task. {NO_SHARED_MEMORY}")
        if NETWORK_ERROR.search(words):
            self.add_note(NO_NETWORK)

    def __str__(self) -> str:
        return f"Input {self.index} has failed:\n{self.args[1]}"


class UnreadableResult(TaskFailed):
    """Something has come for input `index` that cannot be made a value here."""


class FilesNotPlaced(TaskFailed):
    """The function has returned on input `index`, but a file that it wrote has not got its place on this machine."""

    # What it has returned.
    value: object = None


class ResultMayDiffer(UserWarning):
    """Tasks may not give what the function gives in this process."""


class ResultDiffers(ConunError, ResultMayDiffer):
    """Tasks do not give what the function gives in this process, so the job has been stopped."""

    def __str__(self) -> str:
        # With a code, the sandbox itself has ended the task, and would do so without the comparison too.
        advice = [] if self.code else ["If the tasks' results are right nevertheless, pass trial=False."]
        return "\n".join([*self.args, *advice])


class Caller:
    """The line that has called `map`. Python would show only the first of equal warnings, but each map is paid."""

    def __init__(self) -> None:
        frame = sys._getframe(2)
        self._place = frame.f_code.co_filename, frame.f_lineno, frame.f_globals.get("__name__")
        # An executor warns of a lost change once for all its jobs.
        self.knows_of_change = False

    def warn(self, text: str) -> None:
        warnings.warn_explicit(text, ResultMayDiffer, *self._place)

    @property
    def is_strict(self) -> bool:
        """Whether a filter may turn `warn` into an error."""
        return any(action == "error" and issubclass(ResultMayDiffer, kind) for action, _, kind, *_ in warnings.filters)


class ResultReplaced(UserWarning):
    """A result that was given has been found wrong since. A map raises it at its end, and an executor at shutdown."""
