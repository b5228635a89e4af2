# ruff: noqa: F821
from pathlib import Path

texts = [Path(path).read_text() for path in [snakemake.params.heading, *snakemake.input]]
Path(snakemake.output[0]).write_text("".join(texts))
