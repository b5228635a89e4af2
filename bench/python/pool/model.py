"""Imports scikit-learn and fits a small model, in 4 CPU seconds on any machine that is fast enough."""

import time

IMPORT_SECONDS = 4
began = time.thread_time()

from sklearn.datasets import load_digits
from sklearn.tree import DecisionTreeClassifier

rows, labels = load_digits(return_X_y=True)
tree = DecisionTreeClassifier(random_state=0).fit(rows[200:], labels[200:])


def predict_until(row, end):
    """Repeats a prediction until this thread's CPU time has reached `end`."""
    while True:
        label = int(tree.predict(rows[row : row + 1])[0])
        if time.thread_time() >= end:
            return label


predict_until(0, began + IMPORT_SECONDS)
