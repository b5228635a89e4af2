"""Eliminates features, fits a forest on the rest, and ranks them."""

import joblib  # noqa: F401
from sklearn.datasets import load_iris
from sklearn.ensemble import RandomForestClassifier
from sklearn.feature_selection import RFECV
from sklearn.inspection import permutation_importance
from sklearn.svm import SVC

X, y = load_iris(return_X_y=True)
selector = RFECV(SVC(kernel="linear"), cv=2, n_jobs=2).fit(X, y)
print(selector.ranking_, selector.cv_results_["mean_test_score"].round(4))
X = selector.transform(X)
forest = RandomForestClassifier(4, random_state=0, n_jobs=2).fit(X, y)
print(permutation_importance(forest, X, y, n_repeats=2, random_state=0, n_jobs=2).importances_mean.round(4))
