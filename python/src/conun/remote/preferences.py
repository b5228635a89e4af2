"""What the requester wants returned. A job's program has this file with the requester's values."""

ALLOW_PICKLE: bool = False
LOG_LEVELS: dict[str, int] = {}
