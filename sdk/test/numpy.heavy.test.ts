import { expect } from "chai";
import { expectFailures, expectOutputs } from "./support/differences.ts";
import { evaluator } from "./support/evaluator.ts";

const IMPORTS = `import numpy as np
import pandas as pd
from scipy.signal import peak_prominences
from scipy.sparse import csr_array
from scipy.sparse.csgraph import reverse_cuthill_mckee
from sklearn.datasets import make_classification`;
const SETUP = "a, big = np.array([2, 0, 1]), np.ones(70_000, int); np.random.seed(1)";

/** Expressions, and what they print on x86-64 Linux. */
const NATIVE = {
  "default integers": [
    "np.arange(100_000).sum(), np.array([70_000]) ** 2, np.array([3e9]).astype(int), np.square(100_000), (np.ones(1, bool) + 1).dtype, np.zeros(1, 'int').dtype, np.iinfo(np.int_).max",
    "4999950000 [4900000000] [3000000000] 10000000000 int64 int64 9223372036854775807",
  ],
  "ufuncs of Python integers": [
    "np.power(10, 12), np.left_shift(1, 40), np.lcm(10**5, 10**5 + 1), np.gcd(2**40, 2**35), (a > 1) << 40, np.power(np.int8(2), 3).dtype",
    "1000000000000 1099511627776 10000100000 34359738368 [1099511627776             0             0] int8",
  ],
  "sums of small integers": [
    "np.full((300, 300), 60_000, np.uint16).sum(), np.full(5, 100, np.int8).prod(), np.full(2, 2**30, np.int32).cumsum(), np.ones(1, bool).sum().dtype",
    "5400000000 10000000000 [1073741824 2147483648] int64",
  ],
  "indices and counts": [
    "np.flatnonzero(big)[-1] ** 2, big.argsort().max() ** 2, np.bincount(big) ** 2, np.unique(big, return_counts=True)[1] ** 2, np.where(big)[0][-1] ** 2",
    "4899860001 4899860001 [         0 4900000000] [4900000000] 4899860001",
  ],
  "explicit 32-bit arrays": [
    "np.unique(np.int32([1]), return_counts=True)[0].dtype, np.where([True], np.int32([1]), 0).dtype, np.random.permutation(np.int32([1])).dtype",
    "int32 int32 int32",
  ],
  "64-bit arrays as indices": [
    "a.take(a), a.repeat(a), np.add.reduceat(a, a), np.partition(a, a), np.choose(a, [a, a, a])",
    "[1 2 0] [2 2 1] [1 2 1] [0 1 2] [2 0 1]",
  ],
  "random integers": [
    "np.random.randint(10**9, size=2) * 10, np.random.poisson(10**5, 1) ** 2, np.random.choice(10**6, 1) ** 2, np.random.randint(2**40), np.random.default_rng(1).permutation(3)",
    "[7173540210 9462864760] [10120561201] [5380075801] 340316410816 [0 1 2]",
  ],
  "raw array files": [
    "a.tofile('/tmp/a'), np.fromfile('/tmp/a', int, offset=8), a.tofile('/tmp/b', ','), np.fromfile('/tmp/b', sep=',')",
    "None [0 1] None [2. 0. 1.]",
  ],
  "pandas columns": [
    "pd.Series([3e9]).astype(int).tolist(), pd.DataFrame({'a': a, 'b': 0.5}).assign(c=1).pop('c').tolist(), pd.crosstab(a, a).values.trace()",
    "[3000000000] [1, 1, 1] 3",
  ],
  "compiled code of scikit-learn and scipy": [
    "make_classification(random_state=0)[1].sum(), len(reverse_cuthill_mckee(csr_array(np.eye(2)))), peak_prominences([0, 3, 1], [1])[0]",
    "50 2 [2.]",
  ],
};

const MAX = 2 ** 31 - 1;
/** Operations on the indices `n`, from 0 to 1,000, with a `k` for which they fit 32 bits and one for which they do not. */
const LIMITS = {
  "n + k": [MAX - 1000, MAX - 999],
  "-n - k": [MAX - 999, MAX - 998],
  "n * k": [2_147_483, 2_147_484],
  "(n + k) ** 2": [45_340, 45_341],
  "n ** k": [3, 4],
  "n << k": [21, 22],
  "n[:2] << k": [30, 40],
  "n @ (n * k)": [6, 7],
  "n.dot(n * k)": [6, 7],
  "n[None] @ (n * k)[:, None]": [6, 7],
  "np.einsum('i,i', n, n * k)": [6, 7],
  "np.convolve(n, n * k)": [6, 13],
  "np.lcm(n, k)": [2_147_483, 2_147_489],
  "np.cumsum(n * k, dtype=n.dtype)": [4290, 4291],
  "np.add.at(n, [1000, 1000], n[1:2] * k)": [2 ** 29, 2 ** 30],
  "n[-1] + k": [MAX - 1000, MAX - 999],
  "-n[-1] - k": [MAX - 999, MAX - 998],
  "n[-1] * k": [2_147_483, 2_147_484],
  "n[-1] ** k": [3, 4],
  "n[1] << k": [30, 40],
};

describe("Python with numpy", function () {
  this.timeout(600_000);
  const run = evaluator("python", { first: IMPORTS });

  for (const [what, [expressions, printed]] of Object.entries(NATIVE)) {
    it(`treats ${what} as a 64-bit machine does`, async () => {
      const { stdout, stderr } = await run(`${SETUP}\nprint(${expressions})`);
      expect([stdout, stderr]).to.deep.equal([`${printed}\n`, ""]);
    });
  }

  it("refuses a count that does not fit 32 bits", async () => {
    expect((await run("np.repeat([1], np.array([2**32 + 1]))")).stderr).to.contain("ValueError");
  });

  for (const [operation, [fits, overflows]] of Object.entries(LIMITS)) {
    it(`fails if 32-bit indices overflow in ${operation}, and only then`, async () => {
      const source = (k: number) => `n = pd.factorize(np.arange(1001))[0]; k = ${k}; ${operation}`;
      await expectOutputs(run, { [source(fits)]: "" });
      await expectFailures(run, "overflow", [source(overflows)]);
    });
  }

  it("fails for an overflow however the script ends", () =>
    expectFailures(run, "overflow", ["import os; np.intp([2**30]) * 4; os._exit(0)"]));

  it("fails for a random count above 32 bits", () =>
    expectFailures(run, "randomCount", ["np.random.geometric(1e-12, 3)"]));

  it("fails when numpy or pandas reads today's date for the script, but not when it parses one", async () => {
    const days = "from datetime import datetime; days = pd.Series(pd.date_range('2024', periods=2))";
    await expectFailures(run, "date", [
      "pd.Timestamp.today()",
      "pd.Timestamp('now')",
      "pd.to_datetime('today')",
      "np.datetime64('today')",
      `${days}; days < datetime.now()`,
      `${days}; days - datetime.now()`,
    ]);
    await expectOutputs(run, {
      "print(pd.Timestamp('May 2024').year, pd.to_datetime(['1 May 2024']).date[0], np.datetime64('2000-01-01'))":
        "2024 2024-05-01 2000-01-01",
      "import pickle; print(pickle.loads(pickle.dumps(pd.Timestamp(year=2024, month=5, day=1))).day)": "1",
    });
  });

  it("fails when a pool's call sleeps longer than its caller would wait", async () => {
    const pool = "import time; from concurrent.futures import *; slow = ThreadPoolExecutor().submit(time.sleep, 2)";
    await expectFailures(run, "timeLimit", [
      `${pool}; slow.result(timeout=0.3)`,
      `${pool}; wait([slow], timeout=0.3)`,
      "import multiprocessing, time; multiprocessing.Pool().apply_async(time.sleep, [2]).get(0.3)",
    ]);
    await expectOutputs(run, { [`${pool}; print(slow.result(3), len(list(as_completed([slow]))))`]: "None 1" });
  });

  it("recurses 280 levels through functools.cache, and names the limit beyond that", async () => {
    const { stdout, stderr } = await run(`import functools; sys.setrecursionlimit(10**6)
down = functools.cache(lambda n: n and down(n - 1) + 1)
print(down(280)); down(10**5)`);
    expect(stdout).to.equal("280\n");
    expect(stderr).to.contain("The sandbox's stack is full");
  });

  it("frees a long chain of objects", async () => {
    const source = "chain = []\nfor _ in range(200_000): chain = [chain]\ndel chain; print('freed')";
    expect((await run(source)).stdout).to.equal("freed\n");
  });

  it("closes what a script leaves open, and gives it the 64-bit sys.maxsize", async () => {
    const { files, stderr } = await run(`import csv, itertools
table = csv.writer(open("a", "w")); table.writerow(itertools.islice([sys.maxsize, pd.compat.IS64], sys.maxsize))`);
    expect([`${files.a}`, stderr]).to.deep.equal(["9223372036854775807,False\r\n", ""]);
  });
});
