// A Python beside an environment. Snakemake's wrappers need one, and most of their pinned lists have none.
import { cp, mkdtemp } from "node:fs/promises";
import { basename, join } from "node:path";
import { hostPython } from "../packages/conda-environment.ts";
import { entriesBelow } from "../packages/entries.ts";
import type { Following } from "../packages/progress.ts";
import { installWithUv, LOCAL_FILES } from "../requirements/uv-install.ts";
import { readUvSettings } from "../requirements/uv-settings.ts";
import { GLIBC, manylinux } from "./base.ts";
import { compileBytecode } from "./bytecode.ts";
import { installForImage, TARGETS } from "./conda-install.ts";
import type { ImagePlatform } from "./image.ts";
import { cachedLayers } from "./layer-cache.ts";
import type { Layer } from "./layers.ts";

/** The Snakemake plugin knows this folder, and writes this comment into an environment file. */
const SIDE = "/opt/side";
const REQUEST = /^# conun-side-python: (3\.\d+)\r?$/m;
const UNUSED = /^(conda-meta|include|man|share\/(doc|man)|lib\/python[\d.]+\/test)$|\.a$/;
/** Benchmarks need psutil. Its wheel fits every Python, whereas conda-forge builds it for a new one only months later. */
const WHEELS = ["psutil"];
const WHEELS_FAILED = { message: "uv cannot install psutil from PyPI.", hint: "Check the connection." };

/** The version that an environment file asks for. */
export const sidePythonIn = (text: string): string | undefined => REQUEST.exec(text)?.[1];

/** It is resolved apart from the environment, whose packages stay as they are. @throws ConunError as `installForImage`. */
export async function sidePythonLayers(
  version: string,
  platform: ImagePlatform,
  following: Following,
): Promise<Layer[]> {
  const specs = [`python=${version}`];
  const build = async (folder: string) => {
    following.onNotice?.(`installing Python ${version} from conda-forge, once for this machine`);
    const prefix = join(folder, "env");
    await installForImage(prefix, { specs, platform, inside: SIDE }, following);
    const python = await hostPython(version, following);
    const target = [
      `--python-version=${version}`,
      `--python-platform=${TARGETS[platform].machine}-${manylinux(GLIBC)}`,
    ];
    const settings = await readUvSettings(undefined, folder);
    const request = { lines: WHEELS, constraints: [], provided: [], target, settings, cwd: folder };
    const site = await installWithUv(request, await mkdtemp(join(folder, "uv-")), {
      ...following,
      python,
      failed: WHEELS_FAILED,
    });
    const filter = (path: string): boolean => !LOCAL_FILES.test(path) && basename(path) !== ".lock";
    await cp(site.path, join(prefix, `lib/python${version}/site-packages`), { recursive: true, filter });
    await compileBytecode(python, join(prefix, "lib"), `${SIDE}/lib`, following);
    const files = await entriesBelow(prefix, (name) => UNUSED.test(name));
    const entries = new Map([...files].map(([name, entry]) => [`${SIDE.slice(1)}/${name}`, entry]));
    return { contents: [{ entries, isPublic: true }], facts: null };
  };
  return (await cachedLayers({ key: [SIDE, specs, WHEELS, platform], name: "Python", build }, following)).layers;
}
