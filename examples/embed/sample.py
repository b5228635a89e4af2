"""Prints 5,000 made-up notes, one per line."""

import itertools

parts = "pump valve sensor filter motor cable fan heater camera battery".split()
faults = "leaked overheated stalled rattled froze sparked drifted jammed cracked failed".split()
for part, fault, room in itertools.product(parts, faults, range(1, 51)):
    print(f"The {part} in room {room} {fault}.")
