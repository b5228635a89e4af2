"""scikit-learn's ensembles on the pool `lab` of the local network."""

import contextlib
import io
import unittest

import joblib
import numpy
from sklearn.base import clone
from sklearn.calibration import CalibratedClassifierCV
from sklearn.ensemble import BaggingClassifier, StackingClassifier, VotingClassifier
from sklearn.model_selection import TunedThresholdClassifierCV
from sklearn.multiclass import OneVsRestClassifier
from sklearn.multioutput import MultiOutputClassifier
from sklearn.naive_bayes import GaussianNB

import conun  # noqa: F401

NATIVE = {"pool": "lab", "native": True}


class Ensembles(unittest.TestCase):
    def setUp(self):
        self.shown = self.enterContext(contextlib.redirect_stderr(io.StringIO()))

    def test_ensembles_are_fitted_on_workers(self):
        X = numpy.random.default_rng(0).normal(size=(40, 2))
        y = X.sum(axis=1) > 0
        base = GaussianNB()
        for model, target in [
            (BaggingClassifier(base, 2, random_state=0, n_jobs=2), y),
            (CalibratedClassifierCV(base, cv=2), y),
            (MultiOutputClassifier(base), X > 0),
            (OneVsRestClassifier(base), X > 0),
            (StackingClassifier([("a", base)], cv=2, n_jobs=2), y),
            (TunedThresholdClassifierCV(base, cv=2), y),
            (VotingClassifier([("a", base)], voting="soft"), y),
        ]:
            start = self.shown.tell()
            with joblib.parallel_config("conun", allow_pickle=True, options=["--check", "0"], **NATIVE):
                fitted = clone(model).fit(X, target)
            self.assertIn("job 0x", self.shown.getvalue()[start:], model)
            with joblib.parallel_config("threading"):
                numpy.testing.assert_allclose(fitted.predict_proba(X), model.fit(X, target).predict_proba(X))
