import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildProgram, conunPaths } from "@conun/sdk/node";
import { inputRegion } from "@conun/vm";
import { isSuspended, leastSegmentSteps, readCheckpoint, resumable, resumeInput } from "@conun/vm/internal";
import type { Pool } from "@conun/vm/internal/pool";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";

const PLAIN = `import json, random, sys, time
def nested(depth):
    return sum(map(nested, [depth - 1])) + 1 if depth else sum(i * i % 7 for i in range(400_000))
for turn in range(8):
    time.sleep(1)
    try:
        print(nested(200), random.random(), time.time(), json.loads("{"))
    except ValueError as error:
        print(turn, nested(200), random.random(), time.time(), error)
open("/out/input.txt", "w").write(sys.stdin.read())
sys.exit(3)`;
// Nearly all its steps are spent inside single calls of numpy.
const NUMPY = `import sys
import numpy as np
a = np.random.default_rng(1).random((900, 900))
print((a @ a).sum(), np.linalg.eigvalsh(a + a.T)[-1], np.sort(np.exp(a).ravel())[1000], sys.stdin.read())
sys.exit(3)`;
const SCIENCE = `import sys
import numpy as np
import pandas as pd
from scipy.integrate import solve_ivp
from sklearn.ensemble import RandomForestRegressor
table = pd.DataFrame(np.random.default_rng(1).random((5000, 8)), columns=list("abcdefgh"))
forest = RandomForestRegressor(50, max_depth=12, random_state=1).fit(table, table.a * table.b + table.c)
path = solve_ivp(lambda t, y: [y[1], -np.sin(y[0])], [0, 100], [1, 0], rtol=1e-9)
print(forest.predict(table).sum(), path.y[0, -1], table.groupby(table.a > 0.5).b.mean(), sys.stdin.read())
sys.exit(3)`;
const SCRIPTS = { "without packages": PLAIN, "with numpy": NUMPY, "with pandas, scipy and scikit-learn": SCIENCE };

describe("Python in segments", function () {
  this.timeout(1_200_000);
  let pool: Pool;
  let folder: string;
  before(async () => {
    pool = createPool({ size: 1, lowPriority: false, cache: conunPaths().pinnedCode });
    folder = await mkdtemp(join(tmpdir(), "conun-checkpoints-"));
  });
  after(() => Promise.all([pool.stop(), rm(folder, { recursive: true })]));

  for (const [name, script] of Object.entries(SCRIPTS)) {
    it(`ends like one run, ${name}`, async () => {
      await writeFile(join(folder, "task.py"), script);
      const { bytes } = await buildProgram(join(folder, "task.py"));
      const region = inputRegion({ stdin: Buffer.from("read at the end"), args: ["program"] });
      const limits = { steps: 10n ** 10n, pages: 8192, outputBytes: 2 ** 28 };
      const plain = await pool.run((await pool.load(bytes)).programId, region, { ...limits, steps: 10n ** 11n });
      expect([plain.code, Buffer.from(plain.output).includes("read at the end")]).to.deep.equal([3, true]);

      const { programId, info } = await pool.load(resumable(bytes));
      const limitFor = (pages: number) => leastSegmentSteps(pages * 65_536);
      let result = await pool.run(programId, region, {
        ...limits,
        steps: limitFor(info.memory?.initialPages ?? 0),
      });
      let checkpoints = 0;
      for (; isSuspended(result); checkpoints++) {
        const steps = limitFor(readCheckpoint(result.output).pages) + plain.steps / 8n;
        result = await pool.run(programId, resumeInput(result.output), { ...limits, steps });
      }
      expect([result.kind, result.code, result.output]).to.deep.equal([plain.kind, plain.code, plain.output]);
      expect(checkpoints).to.be.greaterThan(2);
    });
  }
});
