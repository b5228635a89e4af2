// Makes conda environments with micromamba.
import { join } from "node:path";
import { folderOnce } from "./folders.ts";
import { withLock } from "./lock.ts";
import { findMicromamba } from "./micromamba.ts";
import type { Following } from "./progress.ts";
import { runTool, type ToolOptions } from "./tools.ts";

export const CONDA_FORGE = "conda-forge";

export interface Installation {
  /** Packages, or `--file=PATH` for an explicit list. */
  readonly specs: readonly string[];
  /** Default: conda-forge. */
  readonly channels?: readonly string[];
  readonly failed?: ToolOptions["failed"];
}

export async function createEnvironment(
  flags: readonly string[],
  { specs, channels = [CONDA_FORGE], failed }: Installation,
  env: NodeJS.ProcessEnv,
  following: Following,
): Promise<void> {
  const fixed = ["--yes", "--no-pyc", "--no-always-softlink", "--override-channels"];
  const args = ["create", ...specs, ...flags, ...fixed, ...channels.map((channel) => `--channel=${channel}`)];
  // Several at once would unpack the same packages into one cache.
  await withLock("micromamba", following, async () =>
    runTool(await findMicromamba(following), args, {
      env: { MAMBA_REGISTER_ENVS: "false", MAMBA_ADD_PIP_AS_PYTHON_DEPENDENCY: "false", ...env },
      signal: following.signal,
      failed: failed ?? {
        message: `micromamba cannot install ${specs.join(", ")} from conda-forge.`,
        hint: "Check the connection, and the free space on the disk.",
      },
    }),
  );
}

/** The folder of an environment with one package of conda-forge, for this machine. */
export async function hostEnvironment(name: string, version: string, following: Following): Promise<string> {
  const folder = await withLock([name, version], following, () =>
    folderOnce(join("images", `${name}-${version}`), (empty) =>
      createEnvironment([`--prefix=${join(empty, "env")}`], { specs: [`${name}=${version}`] }, {}, following),
    ),
  );
  return join(folder, "env");
}

/** An interpreter for this machine. It compiles an image's bytecode, and runs pip and Hugging Face's client. */
export const hostPython = async (version: string, following: Following): Promise<string> =>
  join(
    await hostEnvironment("python", version, following),
    process.platform === "win32" ? "python.exe" : "bin/python3",
  );
