import { cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { DEFAULT_LIMITS } from "@conun/sdk";
import { buildProgram, conunPaths } from "@conun/sdk/node";
import { inputRegion } from "@conun/vm";
import { splitOutput } from "@conun/vm/internal/pack";
import type { Pool } from "@conun/vm/internal/pool";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { writeFiles } from "../../src/node/packages/folders.ts";

const LIMITS = {
  steps: 10n ** 11n,
  pages: DEFAULT_LIMITS.memoryBytes / 2 ** 16,
  outputBytes: DEFAULT_LIMITS.outputBytes,
};

/**
 * One program for many scripts, of which each task runs one: making a program takes longer than they do.
 *
 * @param addScripts Writes further scripts beside those of `fixtures/science`.
 * @returns A function that runs a script, and gives its files and standard output by name.
 */
export function useScripts(names: readonly string[], addScripts?: (folder: string) => Promise<void>) {
  let pool: Pool;
  let folder: string;
  let programId: Awaited<ReturnType<Pool["load"]>>["programId"];
  before(async () => {
    pool = createPool({ size: 1, lowPriority: false, cache: conunPaths().pinnedCode });
    folder = await mkdtemp(join(tmpdir(), "conun-published-"));
    await cp(new URL("../fixtures/science", import.meta.url), folder, { recursive: true });
    await writeFiles(join(folder, "files"), Object.entries({ "prices.csv": "1", "more/old.csv": "2" }));
    await addScripts?.(folder);
    const text = `import pkgutil, runpy, sys\nif False: import ${names.map((name) => basename(name, ".py"))}
runpy.run_path(sys.argv.pop(), run_name="__main__")`;
    await writeFiles(folder, [["any.py", text]]);
    const { bytes } = await buildProgram(join(folder, "any.py"), { files: join(folder, "files") });
    ({ programId } = await pool.load(bytes));
  });
  after(() => Promise.all([pool.stop(), rm(folder, { recursive: true })]));

  return async <T>(name: string, as: (bytes: Buffer, path: string) => T) => {
    const region = inputRegion({ stdin: new Uint8Array(0), args: ["program", `/${basename(name)}`] });
    const { kind, code, output, log } = await pool.run(programId, region, LIMITS);
    expect([kind, code], Buffer.from(log).toString()).to.deep.equal(["halted", 0]);
    const { stdout, files } = splitOutput(output);
    const all = stdout.length > 0 ? [...files, ["stdout", stdout] as const] : [...files];
    return Object.fromEntries(all.map(([path, file]) => [path, as(Buffer.from(file), path)]));
  };
}
