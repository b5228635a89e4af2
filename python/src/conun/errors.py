"""What can go wrong."""


class ConunError(Exception):
    """The command `conun` has refused or failed; its words are the message."""


class CannotTravel(ConunError):
    """The function, an input or a result cannot be sent."""


class TaskFailed(ConunError):
    """The function has raised on input `index`, or its task has run into a limit."""

    def __init__(self, index: int, words: str) -> None:
        super().__init__(f"Input {index} has failed:\n{words}")
        self.index = index
