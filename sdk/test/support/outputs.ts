import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { appendFolder } from "../../src/node/containers/out-archive.ts";

/** The output of a container task that has printed a text and written files. */
export async function outputWith(stdout: string, files: Record<string, string>): Promise<Uint8Array> {
  const folder = await mkdtemp(join(tmpdir(), "conun-out-"));
  try {
    for (const [path, text] of Object.entries(files)) {
      await mkdir(dirname(join(folder, path)), { recursive: true });
      await writeFile(join(folder, path), text);
    }
    return (await appendFolder(Buffer.from(stdout), folder, 2 ** 20)).output;
  } finally {
    await rm(folder, { recursive: true });
  }
}
