// A Python beside an environment. Snakemake's wrappers need one, and most of their pinned lists have none.
import { join } from "node:path";
import { hostPython } from "../packages/conda-environment.ts";
import { entriesBelow } from "../packages/entries.ts";
import type { Following } from "../packages/progress.ts";
import { compileBytecode } from "./bytecode.ts";
import { installForImage } from "./conda-install.ts";
import type { ImagePlatform } from "./image.ts";
import { cachedLayers } from "./layer-cache.ts";
import type { Layer } from "./layers.ts";

/** The Snakemake plugin knows this folder, and writes this comment into an environment file. */
const SIDE = "/opt/side";
const REQUEST = /^# conun-side-python: (3\.\d+)\r?$/m;
const UNUSED = /^(conda-meta|include|man|share\/(doc|man)|lib\/python[\d.]+\/test)$|\.a$/;

/** The version that an environment file asks for. */
export const sidePythonIn = (text: string): string | undefined => REQUEST.exec(text)?.[1];

/** It is resolved apart from the environment, whose packages stay as they are. @throws ConunError as `installForImage`. */
export async function sidePythonLayers(
  version: string,
  platform: ImagePlatform,
  following: Following,
): Promise<Layer[]> {
  // Benchmarks need psutil.
  const specs = [`python=${version}`, "psutil"];
  const build = async (folder: string) => {
    following.onNotice?.(`installing Python ${version} from conda-forge, once for this machine`);
    const prefix = join(folder, "env");
    await installForImage(prefix, { specs, platform, inside: SIDE }, following);
    await compileBytecode(await hostPython(version, following), join(prefix, "lib"), `${SIDE}/lib`, following);
    const files = await entriesBelow(prefix, (name) => UNUSED.test(name));
    const entries = new Map([...files].map(([name, entry]) => [`${SIDE.slice(1)}/${name}`, entry]));
    return { contents: [{ entries, isPublic: true }], facts: null };
  };
  return (await cachedLayers({ key: [SIDE, specs, platform], name: "Python", build }, following)).layers;
}
