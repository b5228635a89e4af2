"""Has Linux refuse writing outside one folder. Compiled libraries write without Python's audit events."""

import os
import struct
import sys
from pathlib import Path

# See landlock(7). The numbers of these calls are the same on all processors.
CREATE_RULESET, ADD_RULE, RESTRICT_SELF = 444, 445, 446
ASK_VERSION, PATH_BENEATH, PR_SET_NO_NEW_PRIVS = 1, 1, 38
# The rights to write, remove and create; from version 2 also to move, and from version 3 to truncate.
CHANGING_RIGHTS = 0x1FF2, 0x3FF2, 0x7FF2


def restrict_writing(folder: Path) -> None:
    """For this thread and all that it starts. Does nothing on a system without Landlock."""
    if sys.platform != "linux":
        return
    try:
        import ctypes
    except ImportError:  # Python can be built without it
        return
    library = ctypes.CDLL(None)

    def call(*arguments: int | bytes) -> int:
        return int(library.syscall(*[ctypes.c_long(one) if isinstance(one, int) else one for one in arguments]))

    version = call(CREATE_RULESET, 0, 0, ASK_VERSION)
    if version < 1:
        return
    rights = CHANGING_RIGHTS[:version][-1]
    ruleset = call(CREATE_RULESET, struct.pack("Q", rights), 8, 0)
    # /dev has the null device, and the locks of multiprocessing.
    for allowed in folder, "/dev":
        call(ADD_RULE, ruleset, PATH_BENEATH, struct.pack("=Qi", rights, os.open(allowed, os.O_PATH)), 0)
    library.prctl(PR_SET_NO_NEW_PRIVS, *map(ctypes.c_ulong, (1, 0, 0, 0)))
    call(RESTRICT_SELF, ruleset, 0)
