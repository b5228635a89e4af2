"""Maps on the network that `conun` finds; it ends with an error where something is wrong."""

import asyncio

import conun
import numpy as np
import pandas as pd
from shapes import Point, halved

SCALE = np.arange(3)


def simulate(seed):
    if seed == 2:
        raise ValueError("not two")
    draws = np.random.default_rng(seed).normal(size=3) * SCALE
    return Point(halved(seed), 0), pd.DataFrame({"draw": draws, "name": list("abc")})


results = list(conun.map(simulate, range(4), return_exceptions=True))
assert isinstance(results[2], conun.TaskFailed) and "ValueError: not two" in str(results[2]), results[2]
for seed in 0, 1, 3:
    assert results[seed][0] == simulate(seed)[0], results[seed]
    pd.testing.assert_frame_equal(results[seed][1], simulate(seed)[1], check_exact=True)


async def sums(offset):
    return [one async for one in conun.map(lambda frame: frame.a.sum() + offset, [pd.DataFrame({"a": [1, n]}) for n in (2, 3)])]


assert asyncio.run(sums(10)) == [13, 14]
print("ok")
