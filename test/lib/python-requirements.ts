import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { conunPaths } from "@conun/sdk/node";
import { withLock } from "../../scripts/lib/lock.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { digestOf } from "../../sdk/src/node/packages/download.ts";
import { folderOnce } from "../../sdk/src/node/packages/folders.ts";

const run = promisify(execFile);
const REQUIREMENTS = at("python/tests/requirements.txt");

/** The requirements are installed without bytecode. Python must save it, or every start compiles Snakemake or numpy again. */
export const SAVES_BYTECODE = { PYTHONDONTWRITEBYTECODE: "" } as const;

let installed: Promise<string> | undefined;

async function install(): Promise<string> {
  const { stdout: version } = await run("python3", ["-VV"]);
  const name = join("tests", digestOf(version + (await readFile(REQUIREMENTS, "utf8"))).slice(0, 16));
  const folder = await withLock(join(conunPaths().cache, `${name}.lock.db`), () =>
    folderOnce(name, async (empty) => {
      await run("python3", ["-m", "venv", empty]);
      await run(join(empty, "bin/python"), ["-m", "pip", "install", "--no-compile", "--requirement", REQUIREMENTS]);
    }),
  );
  return join(folder, "bin/python");
}

/** The interpreter of a virtual environment with the test requirements, which is installed once per machine. */
export function pythonWithRequirements(): Promise<string> {
  installed ??= install();
  return installed;
}
