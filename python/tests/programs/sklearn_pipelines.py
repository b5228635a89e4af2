"""Fits pipelines with a transformer of the script's own."""

import numpy as np
from joblib import Parallel, delayed
from sklearn.base import BaseEstimator, TransformerMixin
from sklearn.datasets import load_wine
from sklearn.ensemble import HistGradientBoostingClassifier
from sklearn.neighbors import KNeighborsClassifier
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import FunctionTransformer


class Centre(TransformerMixin, BaseEstimator):
    def fit(self, X, y=None):
        self.median_ = np.median(X, axis=0)
        return self

    def transform(self, X):
        return X - self.median_


X, y = load_wine(return_X_y=True)
models = KNeighborsClassifier(), HistGradientBoostingClassifier(max_iter=3, random_state=0)
pipelines = [make_pipeline(FunctionTransformer(lambda X: np.log(1 + X)), Centre(), one) for one in models]
for fitted in Parallel(n_jobs=2)(delayed(one.fit)(X[::2], y[::2]) for one in pipelines):
    print(isinstance(fitted[1], Centre), round(fitted.score(X[1::2], y[1::2]), 4))
