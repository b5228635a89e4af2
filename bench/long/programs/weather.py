"""An ensemble of Lorenz 96 models. It is chaotic, so one wrong bit changes every later line of the output.

Reads the number of epochs, and prints a digest of the state after each.
"""

import zlib

import numpy as np

SITES, MEMBERS, STEPS, DT = 40, 200, 1000, 0.01


def tendency(x: np.ndarray) -> np.ndarray:
    ring = np.concatenate([x[-2:], x, x[:1]])
    return (ring[3:] - ring[:-3]) * ring[1:-2] - x + 8.0


state = 8.0 + (np.arange(SITES * MEMBERS) * 7919 % 997).reshape(SITES, MEMBERS) / 1000.0
for epoch in range(int(input())):
    for _ in range(STEPS):
        state = state + DT * tendency(state + 0.5 * DT * tendency(state))
    print(epoch, zlib.crc32(state.tobytes()))
