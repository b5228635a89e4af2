"""Assembles Poisson matrices, and solves with them."""

from concurrent.futures import ProcessPoolExecutor

import numpy as np
from scipy import sparse
from scipy.sparse.linalg import spsolve


def laplacian(size):
    line = sparse.diags_array([-1.0, 2.0, -1.0], offsets=[-1, 0, 1], shape=(size, size))
    return sparse.kronsum(line, line, format="csr")


if __name__ == "__main__":
    with ProcessPoolExecutor(2) as executor:
        matrices = list(executor.map(laplacian, [4, 8]))
        solutions = executor.map(spsolve, matrices, [np.ones(one.shape[0]) for one in matrices])
        for matrix, solution in zip(matrices, solutions, strict=True):
            print(repr(matrix), solution.max().round(6))
