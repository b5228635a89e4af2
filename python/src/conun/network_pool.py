"""Whether a network has a pool of its own, which native and private jobs get if they name none."""

from .command import ask
from .errors import ConunError

# The options of `conun` that choose the network.
CHOOSING = "--network", "--config", "--rpc", "--deployment"

# Asking takes a second. If the answer is out of date, the job's command refuses before payment.
_confirmed: set[tuple[str, ...]] = set()


def require_network_pool(option: str, flags: list[str]) -> None:
    """option: the one that needs a pool. flags: those of the job's command."""
    pairs = zip(["", *flags], flags, strict=False)
    choice = tuple(word for before, word in pairs if before in CHOOSING or word.partition("=")[0] in CHOOSING)
    if choice in _confirmed:
        return
    refusal = TypeError(f'{option}=True needs a pool of workers that you trust: add pool="NAME".')
    try:
        listed = ask("list", *choice, group="pool")
    except ConunError as error:
        # The job's command waits for the end of an outage, or reports it.
        if error.code == "CHAIN_UNAVAILABLE":
            return
        if error.code in ("INVITATION_REFUSED", "NETWORK_UNREACHABLE", "NETWORK_CHANGED"):
            raise
        raise refusal from error
    if listed.get("default") is None:
        raise refusal
    _confirmed.add(choice)
