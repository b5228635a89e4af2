import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { appendFolder, listOutFolder } from "../../src/node/containers/out-folder.ts";
import { agreementOf } from "../../src/requester/verify/compare-stored.ts";

/** The output of a container task that has printed a text and written files. */
export async function outputWith(stdout: string, files: Record<string, string>): Promise<Uint8Array> {
  const folder = await mkdtemp(join(tmpdir(), "conun-out-"));
  try {
    for (const [path, text] of Object.entries(files)) {
      await mkdir(dirname(join(folder, path)), { recursive: true });
      await writeFile(join(folder, path), text);
    }
    return await appendFolder(Buffer.from(stdout), await listOutFolder(folder));
  } finally {
    await rm(folder, { recursive: true });
  }
}

export const outputsAgree = async (a, b, tolerance, ignored = "") =>
  (await agreementOf({ output: a }, { output: b }, tolerance, ignored)) !== undefined;
