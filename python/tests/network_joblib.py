"""scikit-learn on the local network."""

from joblib import parallel_config
from jobs import WithJobs
from searches import assert_same_search, searched

import conun  # noqa: F401


class Searching(WithJobs):
    def test_a_search_has_the_local_scores(self):
        with parallel_config(backend="conun", budget=20):
            search = searched()
        assert_same_search(self, *search)
        self.assertEqual([one["tasks"] for one in self.posted], [6])
