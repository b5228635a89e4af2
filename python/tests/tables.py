"""Arrays and frames of many kinds."""

import numpy as np
import pandas as pd

FRAME = pd.DataFrame(
    {
        "number": [1.5, np.nan],
        "text": ["x", None],
        "kind": pd.Categorical(["u", "v"]),
        "count": pd.array([1, None], "Int64"),
        "bin": pd.cut([1, 5], 2),
        "month": pd.period_range("2026-01", periods=2, freq="M"),
        "zoned": pd.to_datetime(["2026-01-01", "2026-06-01"]).tz_localize("Asia/Seoul"),
        "utc": pd.to_datetime(["2026-01-01", None], utc=True),
        "none": pd.array([None, None], "str"),
        "rare": pd.arrays.SparseArray([0, 2]),
        "took": pd.to_timedelta([1, 2], "s"),
    },
    pd.date_range("2026-01-01", periods=2),
)
FRAME["note"] = pd.Series(["late", None], FRAME.index, object)
FRAME.attrs["scale"] = 1000
OBJECTS = pd.DataFrame([[pd.Timestamp(0), "a"]], pd.Index(["x"], object), pd.Index(["t", None], object), object)
FRAMES = [
    OBJECTS,
    FRAME,
    FRAME.reset_index(),
    FRAME.groupby(["kind", "took"]).agg({"number": ["sum", "max"]}),
    pd.DataFrame(),
]
ARRAYS = [np.eye(3)[::2].T, np.float32(2), np.array([{"a": 1}, None]), np.zeros(2, "i8,U3"), np.empty((0, 2))]
# Their text shows the class, the mask and the fill value.
SUBCLASSES = [np.ma.masked_equal([1, 2, -999], -999), np.ma.array([1], "i1"), np.ma.masked, np.rec.array([(1, 2.0)])]
SUBCLASSES.append(np.ma.array([(1, 2)], "i8,f8", mask=[(0, 1)]))
SCALARS = [FRAME[name].iloc[0] for name in FRAME if name != "none"]
TABLES = FRAMES, ARRAYS, SCALARS, FRAME.note, SUBCLASSES


def assert_same_tables(frames, arrays, scalars, series, subclasses):
    for got, wanted in zip(frames, FRAMES, strict=True):
        pd.testing.assert_frame_equal(got, wanted, check_exact=True)
        assert got.attrs == wanted.attrs, got.attrs
    for got, wanted in zip(arrays, ARRAYS, strict=True):
        np.testing.assert_array_equal(got, wanted, strict=True)
    assert scalars == SCALARS, scalars
    pd.testing.assert_series_equal(series, FRAME.note)
    assert (series.iloc[1], series.attrs) == (None, FRAME.attrs), series
    assert repr(subclasses) == repr(SUBCLASSES), subclasses
