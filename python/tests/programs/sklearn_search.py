"""Tunes a text classifier on sparse features, and keeps the model of each outer fold."""

import joblib  # noqa: F401
from sklearn.feature_extraction.text import TfidfVectorizer
from sklearn.linear_model import LogisticRegression
from sklearn.model_selection import GridSearchCV, cross_validate

texts = [f"{word} item{n % 5}" for n in range(8) for word in ("good fine", "bad poor", "fine poor")]
labels = [1, 0, 1] * 8
features = TfidfVectorizer().fit_transform(texts)
search = GridSearchCV(LogisticRegression(), {"C": [0.01, 10]}, cv=2)
outer = cross_validate(search, features, labels, cv=3, n_jobs=2, return_estimator=True)
print(outer["test_score"], (outer["fit_time"] > 0).all())
for fitted in outer["estimator"]:
    print(fitted.best_params_, fitted.predict_proba(features[:2]).round(4).tolist())
