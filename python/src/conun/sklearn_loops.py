"""Decides which loops of joblib run on workers."""

# The loops of these modules return scores.
SCORING = "model_selection._search", "model_selection._validation"
# The loops of these functions return fitted models, and change nothing in place. Most of scikit-learn's other loops are
# short steps of a fit or a prediction, for which a job would take too long to start.
FITTING = {
    ("calibration", "fit"),
    ("ensemble._bagging", "_fit"),
    ("ensemble._forest", "fit"),
    ("ensemble._stacking", "fit"),
    ("ensemble._voting", "fit"),
    ("feature_selection._rfe", "fit"),
    ("model_selection._classification_threshold", "_fit"),
    ("multiclass", "fit"),
    ("multioutput", "fit"),
}


def why_local(
    module: str, function: str, prefers_threads: bool, has_n_jobs: bool, allow_pickle: bool, is_native: bool = False
) -> str | None:
    """None for a loop that runs on workers."""
    package, _, inner = module.partition(".")
    if package != "sklearn" or inner in SCORING:
        return "it prefers threads" if prefers_threads else None
    # Programs count on this loop neither publishing their model nor needing it to load in the sandbox.
    if inner == "inspection._permutation_importance":
        return None if is_native else "its fitted model is sent only to a pool, with native=True"
    if (inner, function) not in FITTING:
        return "it is a step within a fit or a prediction"
    if not allow_pickle:
        return "it fits models, which only a pool with allow_pickle=True can return"
    return "its estimator has no n_jobs" if prefers_threads and not has_n_jobs else None
