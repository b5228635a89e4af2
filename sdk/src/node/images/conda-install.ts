// Installs conda packages with micromamba, for an image or for this machine. No program of an image is run.
import { join } from "node:path";
import { folderOnce } from "../packages/folders.ts";
import type { Following } from "../packages/progress.ts";
import { runTool, type ToolOptions } from "../packages/tools.ts";
import { withoutSecrets } from "../requirements/declared.ts";
import { GLIBC } from "./base.ts";
import type { ImagePlatform } from "./image.ts";
import { withLock } from "./lock.ts";
import { findMicromamba } from "./micromamba.ts";

export const PREFIX = "/opt/conda";
export const CONDA_FORGE = "conda-forge";
export const TARGETS: Readonly<Record<ImagePlatform, { readonly subdir: string; readonly machine: string }>> = {
  "linux/amd64": { subdir: "linux-64", machine: "x86_64" },
  "linux/arm64": { subdir: "linux-aarch64", machine: "aarch64" },
};

/** The settings of the user's .condarc and variables by which micromamba chooses other packages. */
const SOLVER_SETTINGS = /^(channel_(alias|priority)|(custom|mirrored)_\w*channels|(pinned|create_default)_packages)$/;

interface Installation {
  /** Packages, or `--file=PATH` for an explicit list. */
  readonly specs: readonly string[];
  /** Default: conda-forge. */
  readonly channels?: readonly string[];
  readonly failed?: ToolOptions["failed"];
}

interface ImageInstallation extends Installation {
  readonly platform: ImagePlatform;
  /** The environment's folder in the image. */
  readonly inside: string;
  readonly cuda?: string | undefined;
}

async function create(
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

/** @throws ConunError `IMAGE_BUILD_FAILED`, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`. */
export function installForImage(prefix: string, installation: ImageInstallation, following: Following): Promise<void> {
  const { cuda = "", inside, platform } = installation;
  const { subdir, machine } = TARGETS[platform];
  const flags = [
    `--prefix=${prefix}`,
    `--platform=${subdir}`,
    `--relocate-prefix=${inside}`,
    "--skip-run-link-scripts",
  ];
  // The packages must suit every worker, not this machine.
  const overrides = { CONDA_OVERRIDE_GLIBC: GLIBC, CONDA_OVERRIDE_LINUX: "5.4", CONDA_OVERRIDE_ARCHSPEC: machine };
  return create(flags, installation, { ...overrides, CONDA_OVERRIDE_CUDA: cuda }, following);
}

/** Those that the user has set; undefined if there are none. @throws ConunError as {@link installForImage}. */
export async function solverSettings(following: Following): Promise<string | undefined> {
  let output = "";
  await runTool(await findMicromamba(following), ["config", "list", "--json"], {
    signal: following.signal,
    failed: { message: "micromamba cannot read its settings.", hint: "Check your .condarc." },
    onOutput: (text) => {
      output += text;
    },
  });
  const all: object = JSON.parse(/^\{.*^\}/ms.exec(output)?.[0] ?? "{}");
  const set = Object.entries(all).filter(([name]) => SOLVER_SETTINGS.test(name));
  return set.length === 0 ? undefined : withoutSecrets(JSON.stringify(set));
}

/** The folder of an environment with one package of conda-forge, for this machine. */
export async function hostEnvironment(name: string, version: string, following: Following): Promise<string> {
  const folder = await withLock([name, version], following, () =>
    folderOnce(join("images", `${name}-${version}`), (empty) =>
      create([`--prefix=${join(empty, "env")}`], { specs: [`${name}=${version}`] }, {}, following),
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
