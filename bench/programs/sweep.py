"""For each line of its input, which names a work and a seed, prints what comes out."""

import sys

import numpy as np
import pandas as pd


def monte_carlo(rng):
    """The price of an Asian option."""
    paths = (100 * np.exp(np.cumsum(rng.normal(0.0002, 0.0126, (2000, 252)), axis=1)) for _ in range(60))
    return np.mean([np.maximum(some.mean(axis=1) - 100, 0).mean() for some in paths])


def backtest(rng):
    """The best of some pairs of moving averages."""
    minutes = pd.date_range("2020-01-01", periods=200_000, freq="min")
    price = pd.Series(100 * np.exp(rng.normal(0, 0.001, len(minutes)).cumsum()), minutes)
    ratios = []
    for fast in range(5, 205, 5):
        held = (price.rolling(fast).mean() > price.ewm(span=4 * fast).mean()).shift(fill_value=False)
        daily = (price.pct_change() * held).resample("D").sum()
        ratios.append(daily.mean() / daily.std())
    return max(ratios)


def groups(rng):
    """Groups, joins and sorts tables."""
    total = 0
    for _ in range(12):
        sales = pd.DataFrame({"shop": rng.integers(0, 5000, 300_000), "amount": rng.gamma(2, 20, 300_000)})
        usual = sales.groupby("shop").amount.agg(["mean", "std", "median"]).reset_index()
        joined = sales.merge(usual, on="shop").sort_values("amount")
        total += ((joined.amount - joined["median"]) / joined["std"]).tail(1000).mean()
    return total


def matrices(rng):
    """Products and solutions, which take the processor's widest vectors at home."""
    matrix = rng.normal(size=(1000, 1000))
    return sum(np.linalg.solve(matrix @ matrix.T + ridge * np.eye(1000), matrix).trace() for ridge in (1, 2))


for line in sys.stdin:
    work, seed = line.split()
    print(f"{globals()[work](np.random.default_rng(int(seed))):.8g}", flush=True)
