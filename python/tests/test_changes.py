"""Tasks report the changes to inputs and outer variables that the requester does not get."""

import functools
import random
import warnings

import numpy
import pandas
from captures import Calls, Scripts
from tasks import outputs_of

import conun
from conun.errors import Caller
from conun.messages import Messenger
from conun.parcel import Parcel
from conun.receiving import answer_of
from conun.remote.calls import call_batch, call_chunk
from conun.remote.capturing import messages
from conun.remote.changes import ChangeObserver

SCRIPT = """
    import collections, functools

    found, totals, known, count, model = [], {}, {}, 0, None
    groups = collections.defaultdict(list)

    class Lake:
        def __init__(self):
            self.levels, self.peak, self._depth, self.cache = [0.1], None, None, []

        def simulate(self, load=1):
            self.levels.append(load)
            return self.levels

        @functools.cached_property
        def area(self):
            self._depth = 2
            self.cache.append(1)
            return 3

    def collect(one):
        found.append(one)

    def store(one):
        totals[one] = 1
        return one

    def tally(_):
        global count
        count += 1
        return count

    def look_up(one):
        global model
        model = model or [1]
        if one not in known:
            known[one] = len(groups[one])
        return known[one]
"""


def changed(function, *arguments, **named):
    observer = ChangeObserver()
    observer.start({"__main__", __name__})
    observer.call(function, arguments, named)
    return "".join(path for kind, path, *_ in messages.take() if kind == "change")


def warnings_of(parcel):
    messenger = Messenger(parcel.decoder, Caller())
    with warnings.catch_warnings(record=True, action="always", category=conun.ResultMayDiffer) as caught:
        for outcome, output in outputs_of(parcel):
            assert outcome == "ok", outcome
            messenger.show(answer_of(0, outcome, output, parcel.decoder)[1])
    return [str(one.message).split("`")[1] for one in caught]


def table():
    days = pandas.date_range("2020", periods=2, tz="UTC")
    return pandas.DataFrame({"x": [1, numpy.nan], "site": ["a", None], "day": days, "n": pandas.array([1, None])})


class Changes(Scripts):
    def setUp(self):
        super().setUp()
        self.own = self.script(SCRIPT)

    def test_a_native_map_warns_once(self):
        for is_native, expected in (False, []), (True, ["self.levels"]):
            parcel = Parcel(self.own.Lake.simulate, [(self.own.Lake(),)] * 2, is_native=is_native)
            self.assertEqual(warnings_of(parcel), expected)

    def test_an_executor_and_joblib_warn_unless_an_initializer_owns_the_variables(self):
        collect = self.own.collect
        for calls, call, expected in [
            (Calls(native=True, pool=1), (collect, 1), ["found"]),
            (Calls(native=True, pool=1), (call_chunk, collect, [(1,)]), ["found"]),
            (Calls(native=True, pool=1), (functools.partial(call_batch, None), [(collect, (1,), {})]), ["found"]),
            (Calls(collect, 0, native=True, pool=1), (collect, 1), []),
        ]:
            calls.submit(*call)
            self.assertEqual(warnings_of(calls.parcel()), expected)

    def test_the_changed_place_is_named(self):
        own, seen = self.own, set()
        for path, *call in [
            ("self.levels", own.Lake().simulate, 2),
            ("self.levels", functools.partial(own.Lake.simulate, own.Lake()), 2),
            ("lake.peak", lambda lake: setattr(lake, "peak", 1) or 1, own.Lake()),
            ("lake", lambda lake: setattr(lake, "new", 1), own.Lake()),
            ("__main__.found", lambda one: [own.collect(one)], 1),
            ("totals", own.store, 1),
            ("count", own.tally, 1),
            ("seen", lambda one: seen.add(one), 1),
            ("row['n']", lambda row: row.update(n=1) or 1, {"n": 0, "tags": []}),
            ("column.values", lambda column: column.update([1, 2]), table().x.copy()),
            ("args[0]", list.sort, [2, 1]),
            ("trial['signal']", lambda trial: trial["signal"][:, 1].fill(1), {"signal": numpy.zeros((2**16 - 1, 4))}),
            ("rows[0]", lambda rows: rows[0].resize(9, refcheck=False), [numpy.zeros(2)]),
            ("frame", lambda frame: frame.pop("x"), table()),
            ("frame['x']", lambda frame: frame.update({"x": [1, 2]}), table()),
            ("frame['site']", lambda frame: frame.update({"site": ["a", "b"]}), table()),
        ]:
            self.assertEqual(changed(*call), path)

    def test_ordinary_calls_report_nothing(self):
        own = self.own
        for call in [
            (own.look_up, 1),
            (lambda lake: lake.area, own.Lake()),
            (lambda pair: {"lake": pair[0], "levels": pair[0].simulate()}, (own.Lake(), 1)),
            (lambda *dice: [one.random() for one in dice], random.Random(), numpy.random.default_rng()),
            (lambda seed: seed.spawn(2), numpy.random.SeedSequence()),
            (lambda frame: (frame.groupby("site").x.sum(), frame.values, frame.loc[0]), table()),
            (lambda row: row.append(row.pop() + 1), [float("nan")]),
            (len, numpy.zeros(3, numpy.dtype("i1, f8, O", align=True))),
        ]:
            self.assertEqual(changed(*call), "")

    def test_fitting_is_reported_only_if_the_requester_keeps_an_outdated_fit(self):
        from sklearn.linear_model import Ridge
        from sklearn.utils.parallel import delayed

        def score(model, top):
            return model.fit([[0], [1]], [0, top]).intercept_ + 1

        model = Ridge()
        self.assertEqual([changed(score, model, top) for top in (1, 2)], ["", "model.coef_"])
        with warnings.catch_warnings(action="ignore"):
            self.assertEqual(changed(delayed(score)()[0], model, 3), "")

    def test_huge_and_cyclic_inputs_are_sampled(self):
        row = numpy.zeros(3)
        holder = [numpy.broadcast_to(row, (10**12, 3))]
        holder.append(holder)
        self.assertEqual(changed(lambda data, change: change(1), holder, row.fill), "data[0]")
