# ruff: noqa: F821
from loud import shout

with open(snakemake.output[0], "w") as file:
    print(shout(snakemake.config["greeting"]), snakemake.params.names, snakemake.threads, file=file)
