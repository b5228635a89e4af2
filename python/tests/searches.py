"""A search whose refit has parallel loops of its own, and one of whose candidates fails."""

import warnings

import numpy
from sklearn.compose import make_column_transformer
from sklearn.datasets import load_iris
from sklearn.ensemble import RandomForestClassifier
from sklearn.model_selection import GridSearchCV
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import StandardScaler

X, Y = load_iris(return_X_y=True, as_frame=True)


def searched():
    """The search, and the text of its warnings."""
    columns = make_column_transformer((StandardScaler(), list(X.columns[:2])))
    model = make_pipeline(columns, RandomForestClassifier(3, random_state=0))
    search = GridSearchCV(model, {"randomforestclassifier__max_depth": [1, 3, -1]}, cv=2)
    with warnings.catch_warnings(record=True, action="always") as caught:
        search.fit(X, Y)
    return search, "\n".join(f"{one.category.__name__}: {one.message}" for one in caught)


def assert_same_search(case, there, warned):
    here, _ = searched()
    for split in "split0_test_score", "split1_test_score":
        numpy.testing.assert_array_equal(there.cv_results_[split], here.cv_results_[split])
    case.assertEqual((there.best_params_, list(there.predict(X))), (here.best_params_, list(here.predict(X))))
    case.assertTrue(numpy.isnan(there.cv_results_["mean_fit_time"]).all())
    case.assertRegex(warned, "(?s)FitFailedWarning: .2 fits failed.*'max_depth' parameter")
    case.assertNotIn("ResultMayDiffer", warned)
