"""Python with numpy. For each line of input, which names a workload and a seed, prints that workload's result."""

import sys

import numpy as np


def option_price(rng):
    """A Monte Carlo simulation: random numbers and element-wise functions."""
    paths = (100 * np.exp(np.cumsum(rng.normal(0.0002, 0.0126, (2000, 252)), axis=1)) for _ in range(30))
    return np.mean([np.maximum(some.mean(axis=1) - 100, 0).mean() for some in paths])


def heat(rng):
    """A stencil on slices."""
    grid = rng.random((300, 300))
    for _ in range(1200):
        grid[1:-1, 1:-1] = (grid[2:, 1:-1] + grid[:-2, 1:-1] + grid[1:-1, 2:] + grid[1:-1, :-2]) / 4
    return grid.std()


def spectra(rng):
    """Fourier transforms of many short signals."""
    signal = rng.normal(size=4096)
    return sum(np.abs(np.fft.rfft(np.roll(signal, shift) * signal)).max() for shift in range(6000))


for line in sys.stdin:
    workload, seed = line.split()
    print(f"{globals()[workload](np.random.default_rng(int(seed))):.8g}", flush=True)
