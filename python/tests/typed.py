"""What a type checker knows of maps. It is checked, not run."""

from typing import assert_type

import conun


def repeated(text: str, times: int = 2) -> str:
    return text * times


async def maps() -> None:
    assert_type(list(conun.map(repeated, ["a"], budget=0.5)), list[str])
    assert_type(dict(conun.map(repeated, ["a"], [3], ordered=False).indexed()), dict[int, str])
    async for one in conun.map(repeated, ["a"], return_exceptions=True):
        assert_type(one, str | conun.TaskFailed)
    conun.map(repeated, [1])  # type: ignore[arg-type]


def futures(executor: conun.Executor) -> None:
    assert_type(executor.submit(repeated, "a", times=3).result(), str)
    assert_type(list(executor.map(repeated, ["a"], chunksize=2)), list[str])
    executor.submit(repeated, 1)  # type: ignore[arg-type]
