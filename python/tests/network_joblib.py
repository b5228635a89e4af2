"""scikit-learn on the local network."""

import unittest

from joblib import parallel_config
from searches import assert_same_search, searched

import conun  # noqa: F401


class Searching(unittest.TestCase):
    def test_a_search_has_the_local_scores(self):
        with parallel_config(backend="conun", budget=20):
            search = searched()
        assert_same_search(self, *search)
