import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { conunPaths } from "@conun/sdk/node";

export const DASK_VERSION = "2027.1.0";
const PACKAGES = [
  `dask[distributed]==${DASK_VERSION}`,
  "hyperqueue==0.27.0",
  "numpy==2.6.0",
  "pandas==3.1.2",
  // The same fits run on Dask and in the sandbox, whose engine has this version.
  "scikit-learn==1.9.1",
  "tqdm==4.70.2",
];

const execute = promisify(execFile);

/** The path of the machine's `python3` in an environment with Dask, HyperQueue, pandas and scikit-learn, which are installed the first time. */
export async function nativePython(signal: AbortSignal): Promise<string> {
  const venv = join(conunPaths().cache, "bench", "python");
  const [python, installed] = [join(venv, "bin", "python"), join(venv, "installed")];
  if ((await readFile(installed, "utf8").catch(() => "")) !== PACKAGES.join()) {
    await execute("python3", ["-m", "venv", venv], { signal });
    await execute(python, ["-m", "pip", "install", "--quiet", ...PACKAGES], { signal });
    await writeFile(installed, PACKAGES.join());
  }
  return python;
}
