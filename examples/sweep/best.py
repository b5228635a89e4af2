"""Prints the result with the lowest loss among the given files."""

import json
import sys
from pathlib import Path

print(json.dumps(min((json.loads(Path(path).read_text()) for path in sys.argv[1:]), key=lambda one: one["loss"])))
