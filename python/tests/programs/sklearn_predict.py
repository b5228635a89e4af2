"""Gives each process a fitted model once, and predicts in batches."""

from concurrent.futures import ProcessPoolExecutor

import numpy as np
from sklearn.datasets import load_digits
from sklearn.svm import SVC


def load(fitted):
    global model
    model = fitted


def predict(batch):
    return model.predict(batch)


if __name__ == "__main__":
    X, y = load_digits(return_X_y=True)
    with ProcessPoolExecutor(max_workers=2, initializer=load, initargs=(SVC().fit(X[:200], y[:200]),)) as executor:
        print(np.concatenate(list(executor.map(predict, np.array_split(X[200:260], 6), chunksize=2))))
