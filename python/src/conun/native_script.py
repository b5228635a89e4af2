"""The script of a job in containers."""

import json
import re
import textwrap
import tomllib
from pathlib import Path

from .errors import CannotTravel

# An optimizer imports it on first use, which would take every task a second or more.
TORCH_COMPILER = "try:\n    import torch._dynamo\nexcept Exception:\n    pass"
# As in sdk/src/node/requirements/declared.ts.
HEADER = re.compile(r"(?m)^# /// script\n((?:#(?: .*)?\n)+)# ///$")


def header_models(script: Path) -> object:
    """What the script's header gives as `models`; the command checks it."""
    header = script.is_file() and HEADER.search(script.read_text("utf-8-sig", "replace"))
    if not header or "models" not in header[1]:
        return None
    try:
        return tomllib.loads(re.sub(r"(?m)^# ?", "", header[1])).get("tool", {}).get("conun", {}).get("models")
    except (tomllib.TOMLDecodeError, AttributeError) as error:
        raise CannotTravel(f"The header of {script} is invalid: {error}") from None


def native_script(imports: list[str], names: set[str], keeps_process: bool, models: object = None) -> str:
    """names: those in the function's code. All before the main block runs once for each container."""
    torch = [one for one in imports if one.startswith(("import torch", "from torch"))]
    has_optimizer = torch and ("optim" in names or any("optim" in one for one in torch))
    setup = [
        *imports,
        *([TORCH_COMPILER] if has_optimizer else []),
        "import conun.remote.calls, conun.remote.splitting",
    ]
    lines = [
        "# /// script",
        f'# tool.conun.reuse = "{"process" if keeps_process else "setup"}"',
        *([] if models is None else [f"# tool.conun.models = {json.dumps(models, default=str)}"]),
        "# ///",
        "from conun.remote import native as _native",
        "with _native.setup(__file__):",
        *[textwrap.indent(one, "    ") for one in setup],
        'if __name__ == "__main__":',
        "    _native.main(__file__)",
        "else:",
        "    __getattr__ = _native.definitions_in_child(__file__)\n",
    ]
    return "\n".join(lines)
