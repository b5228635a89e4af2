// Fetches images from registries with crane, which checks their digests and uses the logins of Docker and Podman.
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { touch } from "../last-use.ts";
import { hostEnvironment } from "../packages/conda-environment.ts";
import { folderOnce } from "../packages/folders.ts";
import { withLock } from "../packages/lock.ts";
import type { Following } from "../packages/progress.ts";
import { runTool } from "../packages/tools.ts";
import type { ImagePlatform } from "./image.ts";
import { removeUnused } from "./layer-cache.ts";
import type { Reference } from "./reference.ts";

const CRANE_VERSION = "0.21";
const CRANE_PATHS = ["bin/crane", "bin/crane.exe", "Library/bin/crane.exe"];

/**
 * The folder of the image's OCI layout in the cache. A tag is resolved every time; a cached digest needs no registry.
 *
 * @throws ConunError `IMAGE_INVALID`, `IMAGE_BUILD_FAILED`, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function pullImage(reference: Reference, platform: ImagePlatform, following: Following): Promise<string> {
  const { onNotice, signal } = following;
  const crane = async (...args: string[]): Promise<string> => {
    const prefix = await hostEnvironment("crane", CRANE_VERSION, following);
    const program = CRANE_PATHS.map((path) => join(prefix, path)).find(existsSync) ?? "crane";
    const message = `The image ${reference.text} cannot be fetched from its registry.`;
    const hint = `Check the name, the connection, and that it exists for ${platform}. Log in with \`docker login\`, \`podman login\` or \`${program} auth login\`.`;
    return runTool(program, args, { signal, failed: { code: "IMAGE_INVALID", message, hint } });
  };
  const digest = reference.digest ?? (await crane("digest", reference.text)).trim();
  const pinned = `${reference.repository}@${digest}`;
  if (reference.digest === undefined) onNotice?.(`${reference.text} is pinned to ${pinned}`);
  const name = join("images", "pulled", `${digest} ${platform}`.replace(/\W/g, "-"));
  const pull = async (empty: string): Promise<void> => {
    onNotice?.(`fetching ${reference.text} for ${platform}, once for this machine`);
    await crane("pull", "--format=oci", `--platform=${platform}`, pinned, empty);
  };
  const folder = await withLock(name, following, () => folderOnce(name, pull));
  await touch(folder);
  await removeUnused(dirname(folder));
  return folder;
}
