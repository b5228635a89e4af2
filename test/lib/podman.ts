// Tests that import this file run real containers. They need Podman: `.ci/run tools` installs it.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { hostImage } from "../../sdk/src/node/containers/host-image.ts";
import { writeLayout } from "../../sdk/src/node/containers/layout.ts";
import { blobPath } from "../../sdk/src/node/images/image.ts";

/** What the test image has in /bin. */
export const TEST_PROGRAMS = "sh cat chmod dd env head id ln ls mkdir mkfifo rm sleep tr wc".split(" ");

/** Writes a small image of this machine's programs as an OCI layout, and returns its folder. */
export async function testImage(folder: string, programs: readonly string[] = TEST_PROGRAMS): Promise<string> {
  const { config, layers } = await hostImage(programs);
  await writeLayout(folder, "test", config, layers);
  for (const layer of layers) await writeFile(join(folder, blobPath(layer.digest)), layer.open());
  return folder;
}
