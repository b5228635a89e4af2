from snakemake.shell import shell

shell("(bwa --version; cat {snakemake.input}) > {snakemake.output}")
