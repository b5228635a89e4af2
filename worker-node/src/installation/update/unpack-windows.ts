import { readFile, writeFile } from "node:fs/promises";
import { join, posix } from "node:path";
import { unpackTarGzip } from "@conun/sdk/internal/node";
import { unzipSync } from "fflate";
import { workerError } from "../../errors.ts";

const isProgram = (path: string): boolean => ["conun.exe", "conun-worker.exe"].includes(posix.normalize(path));

/** The program in a ZIP file or a `.tar.gz`, or the bytes themselves if they are one. */
async function programIn(bytes: Buffer): Promise<Uint8Array | undefined> {
  const start = bytes.toString("latin1", 0, 2);
  if (start === "MZ") return bytes;
  const files =
    start === "PK"
      ? Object.entries(unzipSync(bytes, { filter: ({ name }) => isProgram(name) }))
      : [...(await unpackTarGzip(bytes))];
  // A tar archive has the second name as a link, without content.
  return files.find(([path, content]) => isProgram(path) && content.length > 0)?.[1];
}

/** Takes the program out of a download for Windows, where `tar` may be missing. @returns The executable. */
export async function unpackForWindows(archive: string, folder: string): Promise<string> {
  const refusal = `${archive} holds no program for this system.`;
  const program = await programIn(await readFile(archive)).catch((cause: unknown) => {
    throw workerError("RELEASE_REFUSED", refusal, { cause });
  });
  if (program === undefined) throw workerError("RELEASE_REFUSED", refusal);
  const file = join(folder, "conun.exe");
  await writeFile(file, program, { flush: true });
  return file;
}
