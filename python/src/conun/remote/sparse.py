"""Sparse matrices of scipy as parts, and back. scipy's compiled code trusts indices, and these may be a stranger's."""

import importlib
from typing import Any

from .arrays import numpy

sparse = importlib.import_module("scipy.sparse")
# Each format, and the one in which it travels.
FORMATS = {"csr": "csr", "csc": "csc", "bsr": "bsr", "coo": "coo", "dia": "dia", "lil": "csr", "dok": "coo"}
CLASSES = {f"{name}_{flavour}" for name in FORMATS for flavour in ("array", "matrix")}


def sparse_parts(value: Any) -> tuple[Any, ...] | None:
    if type(value).__name__ not in CLASSES:
        return None
    sent = value.asformat(FORMATS[value.format])
    if sent.format == "coo":
        indices = getattr(sent, "coords", None) or (sent.row, sent.col)
    else:
        indices = (sent.offsets,) if sent.format == "dia" else (sent.indices, sent.indptr)
    return "scipy", type(value).__name__, [int(size) for size in value.shape], sent.data, *indices


def sparse_of(*parts: Any) -> Any:
    match parts:
        case str(name), list(shape), data, *indices if name in CLASSES and are_typed(shape, data, indices):
            wanted, flavour = name.split("_")
            sent = FORMATS[wanted]
            if are_valid(sent, shape, data, indices):
                arrays = (data, tuple(indices)) if sent == "coo" else (data, *indices)
                # Another part of the result may refer to the same arrays, and change them after this check.
                return getattr(sparse, f"{sent}_{flavour}")(arrays, shape=tuple(shape), copy=True).asformat(wanted)
    raise ValueError("it is no valid sparse matrix")


def are_typed(shape: list[Any], data: Any, indices: list[Any]) -> bool:
    return (
        all(type(size) is int and 0 <= size < 2**62 for size in shape)
        and all(type(one) is numpy.ndarray for one in (data, *indices))
        and data.dtype.kind in "biufc"
        and all(one.dtype.kind == "i" and one.ndim == 1 for one in indices)
    )


def are_within(indices: Any, start: int, stop: int) -> bool:
    return indices.size == 0 or (start <= int(indices.min()) and int(indices.max()) < stop)


def are_valid(sent: str, shape: list[int], data: Any, indices: list[Any]) -> bool:
    if sent == "coo":
        pairs = zip(indices, shape, strict=True)
        return all(one.shape == data.shape and are_within(one, 0, size) for one, size in pairs)
    if sent == "dia":
        # A diagonal may lie outside the matrix, but not so far that scipy's sums overflow.
        [offsets] = indices
        reach = max(2**20, *shape)
        return data.ndim == 2 and len(offsets) == len(data) and are_within(offsets, -reach, reach + 1)
    rows, columns = [1, *shape] if len(shape) == 1 else shape[::-1] if sent == "csc" else shape
    height, width = data.shape[1:] if sent == "bsr" else (1, 1)
    places, starts = indices
    return bool(
        rows % height == columns % width == 0
        and len(starts) == rows // height + 1
        and starts[0] == 0
        and (starts[:-1] <= starts[1:]).all()
        and starts[-1] <= len(places) == len(data)
        and are_within(places[: starts[-1]], 0, columns // width)
    )
