"""The script of a job in containers."""

import textwrap

# An optimizer imports it on first use, which would take every task a second or more.
TORCH_COMPILER = "try:\n    import torch._dynamo\nexcept Exception:\n    pass"


def native_script(imports: list[str], names: set[str], keeps_process: bool) -> str:
    """names: those in the function's code. All but the last line runs once for each container."""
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
        "# ///",
        "from conun.remote import native as _native",
        "with _native.setup(__file__):",
        *[textwrap.indent(one, "    ") for one in setup],
        'if __name__ == "__main__":',
        "    _native.main(__file__)\n",
    ]
    return "\n".join(lines)
