"""The index files that tools look for beside a file, without being told."""

import os
import re

ANY_TOOL = ""
PARTS = ["1", "2", "3", "4", "5", "6", "7", "8", "rev.1", "rev.2"]
# A tool that the job must name, the ending of a file, and what replaces that ending. An aligner's index is large.
INDEXES = [
    (ANY_TOOL, r"\.bam$", [".bam.bai", ".bai", ".bam.csi"]),
    (ANY_TOOL, r"\.cram$", [".cram.crai", ".crai"]),
    (ANY_TOOL, r"\.(b?gz|bcf|vcf)$", [rf"\g<0>.{ending}" for ending in ("tbi", "csi", "gzi", "idx")]),
    (ANY_TOOL, r"\.(fa|fna|fasta)(\.gz)?$", [r"\g<0>.fai", ".dict"]),
    ("bwa", "$", [f".{ending}" for ending in ("amb", "ann", "bwt", "pac", "sa", "alt", "0123", "bwt.2bit.64")]),
    ("bowtie", "$", [f".{part}.{kind}" for part in PARTS for kind in ("bt2", "bt2l", "ebwt", "ebwtl")]),
    ("hisat", "$", [f".{part}.{kind}" for part in PARTS for kind in ("ht2", "ht2l")]),
]


def indexes_of(path: str, code: str) -> list[str]:
    """path: a file, or the prefix of an index. code: the job's commands."""
    return [
        index
        for tool, ending, replacements in INDEXES
        if tool in code and re.search(ending, path)
        for index in (re.sub(ending, replacement, path, count=1) for replacement in replacements)
        if os.path.isfile(index)
    ]
