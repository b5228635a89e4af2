"""Plain Python. For each line of input, which names a workload and a seed, prints that workload's result."""

import heapq
import json
import math
import random
import re
import sys
from collections import Counter
from dataclasses import dataclass


def n_body(dice):
    """Floating-point arithmetic on lists."""
    bodies = [[dice.uniform(-1, 1) for _ in range(6)] for _ in range(12)]
    for _ in range(4000):
        for index, one in enumerate(bodies):
            for other in bodies[:index]:
                dx, dy, dz = one[0] - other[0], one[1] - other[1], one[2] - other[2]
                square = dx * dx + dy * dy + dz * dz + 0.01
                pull = 1e-4 / (square * math.sqrt(square))
                one[3] -= dx * pull
                one[4] -= dy * pull
                one[5] -= dz * pull
                other[3] += dx * pull
                other[4] += dy * pull
                other[5] += dz * pull
        for one in bodies:
            for axis in range(3):
                one[axis] += one[axis + 3] * 1e-3
    return sum(one[0] > 0 for one in bodies), round(bodies[0][0], 6)


def ising(dice):
    """A Monte Carlo simulation: random numbers and nested lists."""
    size = 32
    spins = [[1] * size for _ in range(size)]
    for _ in range(300_000):
        x, y = int(dice.random() * size), int(dice.random() * size)
        around = spins[x - 1][y] + spins[(x + 1) % size][y] + spins[x][y - 1] + spins[x][(y + 1) % size]
        if dice.random() < math.exp(-0.8 * spins[x][y] * around):
            spins[x][y] *= -1
    return sum(map(sum, spins))


def alignment(dice):
    """Dynamic programming on two sequences."""
    first, second = ("".join(dice.choices("ACGT", k=900)) for _ in range(2))
    row = list(range(len(second) + 1))
    for index, letter in enumerate(first, 1):
        above, row = row, [index]
        for place, other in enumerate(second):
            row.append(min(above[place] + (letter != other), above[place + 1] + 1, row[place] + 1))
    return row[-1]


def shortest_paths(dice):
    """Dictionaries, tuples and a heap."""
    nodes = 3000
    edges = [[(dice.randrange(nodes), dice.randrange(1, 100)) for _ in range(6)] for _ in range(nodes)]
    total = 0
    for source in range(20):
        known, heap = {}, [(0, source)]
        while heap:
            distance, node = heapq.heappop(heap)
            if node not in known:
                known[node] = distance
                for target, length in edges[node]:
                    heapq.heappush(heap, (distance + length, target))
        total += sum(known.values())
    return total


def text(dice):
    """Strings, regular expressions and JSON."""
    words = ["".join(dice.choices("etaoinshr", k=dice.randrange(2, 9))) for _ in range(3000)]
    counts = Counter()
    for number in range(12_000):
        record = json.loads(json.dumps({"id": number, "body": " ".join(dice.choices(words, k=20)).title()}))
        counts.update(word.lower() for word in re.findall(r"\b[A-N]\w+", record["body"]))
    return max((count, word) for word, count in counts.items())


@dataclass
class Tree:
    key: float
    left: "Tree | None" = None
    right: "Tree | None" = None

    def insert(self, key):
        if key < self.key:
            self.left = self.left.insert(key) if self.left else Tree(key)
        else:
            self.right = self.right.insert(key) if self.right else Tree(key)
        return self

    def depths(self, depth=0):
        yield depth
        for child in self.left, self.right:
            if child:
                yield from child.depths(depth + 1)


def objects(dice):
    """Method calls, allocation and generators."""
    total = 0
    for _ in range(16):
        tree = Tree(0.5)
        for _ in range(8000):
            tree.insert(dice.random())
        total += sum(tree.depths())
    return total


def integers(dice):
    """Small and large integers."""
    longest = 0
    for start in range(dice.randrange(10**6), 10**9, 70_000):
        steps = 0
        while start > 1:
            start, steps = 3 * start + 1 if start % 2 else start // 2, steps + 1
        longest = max(longest, steps)
    return longest, pow(3, dice.getrandbits(2000), 2**2203 - 1) % 10**9


for line in sys.stdin:
    workload, seed = line.split()
    print(globals()[workload](random.Random(int(seed))), flush=True)
