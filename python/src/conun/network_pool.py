"""Whether a network has a pool of its own, which native and private jobs get if they name none."""

import contextlib
import json
import threading
from typing import IO, Any

from . import resident
from .command import ask, failure_of, json_command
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
        listed = list_pools(choice)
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


def list_pools(choice: tuple[str, ...]) -> dict[str, Any]:
    """Starting the command takes most of the time, so its process stays for the job."""
    setting = resident.Setting.current()
    if not resident.is_needed(setting):
        return ask("list", *choice, group="pool")
    answer, notes = bytearray(), bytearray()
    process = resident.spawn(json_command("pool", "list", *choice), {**setting.env, "CONUN_RESIDENT": "pools"})
    with contextlib.ExitStack() as ending:
        ending.enter_context(process)
        ending.callback(process.terminate)
        assert process.stdout
        reader = threading.Thread(target=read_until_idle, args=[process.stderr, notes], daemon=True)
        reader.start()
        is_idle = read_until_idle(process.stdout, answer)
        reader.join()
        if is_idle:
            ending.pop_all()
            resident.keep(process, setting)
        elif process.wait() != 0:
            raise failure_of("pool list", bytes(notes))
    return dict(json.loads(answer))


def read_until_idle(pipe: IO[bytes], text: bytearray) -> bool:
    """Returns whether the process stays."""
    for line in pipe:
        if line.rstrip() == resident.IDLE_LINE:
            return True
        text += line
    return False
