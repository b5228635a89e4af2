"""Writes a random genome, paired reads and samples.csv. Sample N has a third copy of chromosome N."""

import argparse
import math
import random
from pathlib import Path

CHROMOSOMES = 8
CHROMOSOME_BASES = 100_000
READ_BASES = 150
COMPLEMENT = str.maketrans("ACGT", "TGCA")


def record(number: int, bases: str) -> str:
    """A FASTQ record, usually with one wrong base."""
    at = random.randrange(READ_BASES)
    return f"@{number}\n{bases[:at]}{random.choice('ACGT')}{bases[at + 1 :]}\n+\n{'I' * READ_BASES}\n"


def write_reads(chromosomes: list[str], pairs: int, path1: str, path2: str) -> None:
    with open(path1, "w") as reads1, open(path2, "w") as reads2:
        for number in range(pairs):
            length = random.randrange(350, 450)
            start = random.randrange(CHROMOSOME_BASES - length)
            fragment = random.choice(chromosomes)[start : start + length]
            reads1.write(record(number, fragment[:READ_BASES]))
            reads2.write(record(number, fragment[-READ_BASES:].translate(COMPLEMENT)[::-1]))


parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--megabytes", type=int, default=1000, help="least size of all reads")
parser.add_argument("--samples", type=int, default=4, choices=range(1, CHROMOSOMES + 1))
options = parser.parse_args()

random.seed(1)
genome = ["".join(random.choices("ACGT", k=CHROMOSOME_BASES)) for _ in range(CHROMOSOMES)]
Path("data").mkdir(exist_ok=True)
Path("data/genome.fa").write_text("".join(f">chr{number}\n{bases}\n" for number, bases in enumerate(genome, 1)))
pairs_per_sample = math.ceil(options.megabytes * 1e6 / options.samples / (4 * READ_BASES))
with open("samples.csv", "w") as sheet:
    print("sample,reads1,reads2", file=sheet)
    for sample, gained in enumerate(genome[: options.samples], 1):
        paths = [f"data/s{sample}_{end}.fq" for end in (1, 2)]
        write_reads([*genome, *genome, gained], pairs_per_sample, *paths)
        print(f"s{sample}", *paths, sep=",", file=sheet)
