import { type BuildOptions, buildProgram, conunPaths } from "@conun/sdk/node";
import { inputRegion } from "@conun/vm";
import { taskSeed } from "@conun/vm/internal";
import { splitOutput } from "@conun/vm/internal/pack";
import type { Pool } from "@conun/vm/internal/pool";
import type { ScriptLanguage } from "@conun/vm/pack";
import { createPool } from "@conun/vm/pool";

const SCRIPTS = {
  python: "import sys\nexec(sys.stdin.read())",
  ruby: "eval($stdin.read)",
  javascript: '(0, eval)(require("fs").readFileSync(0, "utf8"))',
};
const LIMITS = { steps: 10n ** 11n, pages: 8192, outputBytes: 2 ** 20 };

/** Packs one script that runs its standard input as source, for all tests of the enclosing `describe`. */
export function evaluator(
  language: ScriptLanguage,
  { first = "", ...options }: BuildOptions & { first?: string } = {},
) {
  let pool: Pool;
  let loaded: Awaited<ReturnType<Pool["load"]>>;
  before(async () => {
    pool = createPool({ size: 1, lowPriority: false, cache: conunPaths().pinnedCode });
    loaded = await pool.load((await buildProgram(`${first}\n${SCRIPTS[language]}`, { ...options, language })).bytes);
  });
  after(() => pool.stop());
  return async (source: string, task = 0) => {
    const region = inputRegion({ stdin: Buffer.from(source), args: ["task"], seed: taskSeed(task) });
    // As on a worker, a short task runs without optimising the whole engine first.
    const { kind, code, output, log } = await pool.run(loaded.programId, region, LIMITS, { triesQuickly: true });
    const { stdout, files } = splitOutput(output);
    return {
      ...{ kind, code, stdout: Buffer.from(stdout).toString(), stderr: Buffer.from(log).toString() },
      files: Object.fromEntries([...files].map(([name, bytes]) => [name, Buffer.from(bytes)])),
    };
  };
}
