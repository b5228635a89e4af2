"""What can go wrong."""


class ConunError(Exception):
    """A map has failed. Where the command `conun` says so, `code` is one of docs/reference/errors.md."""

    code: str | None = None


class CannotTravel(ConunError):
    """The function or an input cannot be sent, or needs what workers do not have. Nothing was paid."""


class TaskFailed(ConunError):
    """The function has raised on input `index`, or its task has run into a limit."""

    def __init__(self, index: int, words: str) -> None:
        super().__init__(index, words)
        self.index = index

    def __str__(self) -> str:
        return f"Input {self.index} has failed:\n{self.args[1]}"


class UnreadableResult(TaskFailed):
    """Something has come for input `index` that cannot be made a value here."""


class ResultReplaced(UserWarning):
    """A result that the loop has given was found wrong since."""
