// The first use of a recipe on a machine fetches a compiler and the sources, and builds them: minutes of one core.
import { fileURLToPath } from "node:url";
import { buildProgram, conunPaths, isBuilt, recipes } from "@conun/sdk/node";
import { inputRegion } from "@conun/vm";
import type { Pool } from "@conun/vm/internal/pool";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";

/** With the memory that a job has by default. */
const LIMITS = { steps: 10n ** 11n, pages: 8192, outputBytes: 2 ** 20 };

export const dataOf = (name: string) => fileURLToPath(new URL(`../../recipes/${name}/test/data`, import.meta.url));

async function load(pool: Pool, name: string, files?: string) {
  const { programId } = await pool.load((await buildProgram(name, { files })).bytes);
  return async (stdin = "", ...args: readonly string[]) => {
    const region = inputRegion({ stdin: Buffer.from(stdin), args: [name, ...args] });
    const { code, output, log, steps } = await pool.run(programId, region, LIMITS);
    return { code, printed: Buffer.from(output).toString(), said: Buffer.from(log).toString(), steps: Number(steps) };
  };
}

export type Run = Awaited<ReturnType<typeof load>>;

/** Tests that a recipe gives its known answer. `more` adds tests, which open the program with their own files. */
export function describeRecipe(name: string, more?: (open: (files?: string) => Promise<Run>) => void): void {
  const recipe = recipes().find((one) => one.name === name);
  if (recipe === undefined) throw new Error(`there is no recipe named ${name}`);

  describe(`programs by name: ${name}`, function () {
    this.timeout(1_800_000);
    let pool: Pool;
    const open = (files?: string) => load(pool, name, files);

    before(() => {
      pool = createPool({ size: 1, lowPriority: false, cache: conunPaths().pinnedCode });
    });
    after(() => pool.stop());

    it("gives its known answer", async () => {
      const { files, test } = recipe;
      const run = await open(
        Object.keys(files).some((path) => path.startsWith("test/data/")) ? dataOf(name) : undefined,
      );
      const { code, printed, said } = await run(files["test/input"], ...test.arguments);
      expect(code, said).to.equal(0);
      expect(printed).to.contain(test.expect);
      expect(await isBuilt(recipe)).to.equal(true);
    });

    more?.(open);
  });
}
