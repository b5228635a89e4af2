from snakemake.shell import shell

shell("sort -r {snakemake.input} > {snakemake.output}")
