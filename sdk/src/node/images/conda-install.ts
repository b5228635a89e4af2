// Installs conda packages with micromamba for an image. No program of the image is run.
import { createEnvironment, type Installation } from "../packages/conda-environment.ts";
import { findMicromamba } from "../packages/micromamba.ts";
import type { Following } from "../packages/progress.ts";
import { runTool } from "../packages/tools.ts";
import { withoutSecrets } from "../requirements/declared.ts";
import { GLIBC } from "./base.ts";
import type { ImagePlatform } from "./image.ts";

export const PREFIX = "/opt/conda";
export const TARGETS: Readonly<Record<ImagePlatform, { readonly subdir: string; readonly machine: string }>> = {
  "linux/amd64": { subdir: "linux-64", machine: "x86_64" },
  "linux/arm64": { subdir: "linux-aarch64", machine: "aarch64" },
};

/** The settings of the user's .condarc and variables by which micromamba chooses other packages. */
const SOLVER_SETTINGS = /^(channel_(alias|priority)|(custom|mirrored)_\w*channels|(pinned|create_default)_packages)$/;

interface ImageInstallation extends Installation {
  readonly platform: ImagePlatform;
  /** The environment's folder in the image. */
  readonly inside: string;
  readonly cuda?: string | undefined;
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
  return createEnvironment(flags, installation, { ...overrides, CONDA_OVERRIDE_CUDA: cuda }, following);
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
