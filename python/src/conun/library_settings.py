"""Finds changed settings of libraries. A task imports each library afresh, with its defaults."""

import ast
import sys
from collections.abc import Callable, Iterable, Iterator

NUMPY_PRINTING = {"precision": 8, "suppress": False, "threshold": 1000, "linewidth": 75, "formatter": None}
PANDAS_DISPLAY = {"precision": 6, "float_format": None, "max_rows": 60, "max_colwidth": 50, "width": 80}
# These do not change a saved figure.
MATPLOTLIB_SESSION = {"backend", "backend_fallback", "interactive"}
USING_NUMPY = {"numpy", "pandas", "scipy"}


def changed_settings() -> Iterator[tuple[str, set[str]]]:
    """The name of each, and the packages through which a function may depend on it."""
    if numpy := sys.modules.get("numpy"):
        # A function that relies on the exception would go on with inf or nan.
        if "raise" in numpy.geterr().values():
            yield "numpy.seterr", USING_NUMPY
        if any(numpy.get_printoptions()[key] != value for key, value in NUMPY_PRINTING.items()):
            yield "numpy.set_printoptions", USING_NUMPY
    pandas = sys.modules.get("pandas")
    if pandas and any(pandas.get_option(f"display.{key}") != value for key, value in PANDAS_DISPLAY.items()):
        yield "pandas.set_option", {"pandas"}
    if matplotlib := sys.modules.get("matplotlib"):
        defaults = matplotlib.rcParamsDefault
        if any(matplotlib.rcParams[key] != defaults[key] for key in set(defaults) - MATPLOTLIB_SESSION):
            yield "matplotlib.rcParams", {"matplotlib", "pylab", "seaborn"}


def describe_library_settings(imports: Callable[[], Iterable[str]]) -> str | None:
    names = [name for name, users in changed_settings() if any(one.partition(".")[0] in users for one in imports())]
    if not names:
        return None
    return f"Tasks do not get the settings of {' and '.join(names)}. If the function needs them, set them in it."


def describe_warning_filters(definitions: Iterable[ast.AST]) -> str | None:
    """A function that catches a warning relies on a filter that makes it an error."""
    nodes = [node for one in definitions for node in ast.walk(one)]
    caught = [ast.unparse(one.type) for one in nodes if isinstance(one, ast.ExceptHandler) and one.type]
    sets_filter = any(isinstance(one, ast.Constant) and one.value == "error" for one in nodes)
    if sets_filter or not any("Warning" in one for one in caught):
        return None
    return "The function catches a warning, but tasks do not get your warning filters. Set the filter in the function."
