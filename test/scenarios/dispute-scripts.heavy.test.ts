import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildProgram } from "@conun/sdk/node";
import { describeProgramDisputes, MIB, ROOMY } from "../lib/dispute/program-cases.ts";

/** Tells the last byte of a file of 200 MB. */
const LAST_BYTE = `import { openSync, readSync, statSync } from "node:fs";
const bytes = new Uint8Array(1);
readSync(openSync("/data/large"), bytes, 0, 1, statSync("/data/large").size - 1);
console.log(bytes[0]);`;

async function withLargeFile(): Promise<Uint8Array> {
  const folder = await mkdtemp(join(tmpdir(), "conun-large-"));
  try {
    await writeFile(join(folder, "large"), Buffer.alloc(200_000_000, "all kinds of bytes"));
    return (await buildProgram(LAST_BYTE, { language: "javascript", files: folder })).bytes;
  } finally {
    await rm(folder, { recursive: true });
  }
}

describeProgramDisputes("scripts", [
  {
    what: "a script in Python",
    program: async () => (await buildProgram("print(sum(map(int, input().split())))", { language: "python" })).bytes,
    input: "1 2 3 4\n",
    limits: { ...ROOMY, memoryBytes: 128 * MIB },
  },
  {
    what: "a script with 200 MB of files",
    program: withLargeFile,
    input: "7\n",
    limits: { ...ROOMY, memoryBytes: 64 * MIB },
  },
]);
