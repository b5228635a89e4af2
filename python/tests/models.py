"""Writes, as a task would, fitted models of many kinds. Arguments: a folder, and the relative noise of the data."""

import sys
import warnings
from pathlib import Path

import numpy
from sklearn.ensemble import GradientBoostingClassifier, HistGradientBoostingClassifier, RandomForestClassifier
from sklearn.linear_model import LogisticRegression
from sklearn.model_selection import GridSearchCV
from sklearn.neighbors import KNeighborsClassifier
from sklearn.neural_network import MLPClassifier
from sklearn.svm import SVC

from conun.remote.task import write_answer
from conun.remote.values import Encoder

MODELS = [
    GradientBoostingClassifier(n_estimators=2, random_state=0),
    GridSearchCV(LogisticRegression(), {"C": [1, 2]}, cv=2),
    HistGradientBoostingClassifier(max_iter=2, random_state=0),
    KNeighborsClassifier(),
    MLPClassifier(3, max_iter=5, random_state=0),
    RandomForestClassifier(2, random_state=0),
    SVC(random_state=0),
]

warnings.simplefilter("ignore")
X = numpy.random.default_rng(0).normal(size=(80, 3))
for model in MODELS:
    encoder = Encoder(set(), allow_pickle=True)
    written = encoder.encode(model.fit(X * (1 + float(sys.argv[2])), X.sum(axis=1) > 0))
    with Path(sys.argv[1], type(model).__name__).open("wb") as file:
        write_answer(file, written, None, encoder.sections, [])
