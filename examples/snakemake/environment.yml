channels:
  - conda-forge
  - bioconda
dependencies:
  - minimap2
  - samtools
