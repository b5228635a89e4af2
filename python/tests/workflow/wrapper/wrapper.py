from snakemake.shell import shell

shell("(sort -r {snakemake.input}; echo $MODE) > {snakemake.output}")
