"""Shows how a map stands: with a bar in terminals and notebooks, with lines in a log."""

import functools
import re
import sys
import time
import warnings
from typing import Any

from .receiving import as_text

LINE_EVERY_SECONDS = 10
REPEAT_SECONDS = 60
# The rest of a progress line, such as the checkpoints and cost of long tasks, goes next to the bar.
SHOWN_BY_BAR = r"^\d+/\d+ results in|, about [^,]* left"


@functools.cache
def bar_class() -> Any:
    with warnings.catch_warnings(action="ignore"):  # a notebook without widgets gets a bar of text
        from tqdm.auto import tqdm
    return tqdm


class Display:
    def __init__(self, total: int, is_wanted: bool) -> None:
        self._is_notebook = type(sys.stderr).__module__.startswith("ipykernel")
        has_bar = is_wanted and (sys.stderr.isatty() or self._is_notebook)
        self._bar = bar_class()(total=total, unit="result", disable=not has_bar)
        self._is_wanted, self._last_line = is_wanted, time.monotonic()
        self.standing = self._withheld = self._written = ""

    def note(self, text: str) -> None:
        if text.startswith("warning: posting anyway"):  # the reasons are in the plan, which came just before
            text = f"{text}\n{self._withheld}".rstrip()
        if not self._is_wanted and not text.startswith("warning:"):
            self._withheld = text
        else:
            self._bar.write(f"conun: {as_text(text)}".replace("\n", "\n       "), file=sys.stderr)
            self._last_line = time.monotonic()

    def show(self, arrived: int) -> None:
        wait = REPEAT_SECONDS if self.standing == self._written else LINE_EVERY_SECONDS
        if not self._bar.disable:
            self._bar.n = arrived
            self._bar.set_postfix_str(re.sub(SHOWN_BY_BAR, "", self.standing).strip(", "))
        elif self.standing and time.monotonic() - self._last_line >= wait:
            self._written = self.standing
            self.note(self.standing)

    def make_room(self) -> None:
        """For what the loop's body prints. A notebook shows that apart, and would store each clearing."""
        if not self._is_notebook:
            self._bar.clear()

    def close(self) -> None:
        self._bar.close()
