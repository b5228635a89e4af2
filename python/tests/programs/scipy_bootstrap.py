"""Estimates densities and tests a mean on resamples, each with its own random stream."""

import numpy as np
from joblib import Parallel, delayed
from scipy import stats

data = np.random.default_rng(0).gamma(2, size=50)


def resample(seed):
    sample = np.random.default_rng(seed).choice(data, len(data))
    return stats.gaussian_kde(sample, 0.3), stats.ttest_1samp(sample, 2), stats.norm(*stats.norm.fit(sample))


for density, test, normal in Parallel(n_jobs=2)(delayed(resample)(one) for one in np.random.SeedSequence(7).spawn(3)):
    print(density([1, 2]).round(6), np.round(test.confidence_interval(), 6), normal.cdf(1).round(6))
