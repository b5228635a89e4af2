"""What the requester wants returned. A job's program has this file with the requester's values."""

ALLOW_PICKLE: bool = False
# A comparison script reads the whole value as JSON.
HAS_SECTIONS: bool = True
LOG_LEVELS: dict[str, int] = {}
