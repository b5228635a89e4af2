import { spawn } from "node:child_process";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { findGraphNode } from "../../node/programs.ts";
import type { Case } from "./cases.ts";
import { writeFlatManifest } from "./flat.ts";
import { MANIFEST } from "./story.ts";

const SUBGRAPH = resolve(import.meta.dirname, "../..");
/** What is made for these tests; nothing of it is kept. */
const FOLDER = join(SUBGRAPH, "flat");

async function run(command: string, args: readonly string[]): Promise<string> {
  const child = spawn(command, args, { cwd: SUBGRAPH, stdio: ["ignore", "pipe", "pipe"] });
  let printed = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk: Buffer) => (printed += chunk));
  await new Promise((done, fail) => child.once("close", done).once("error", fail));
  return printed;
}

/** Builds the subgraph with events that `gnd test` can write; see `writeFlatManifest`. Returns its manifest. */
async function buildFlat(folder: string, cases: readonly Case[]): Promise<string> {
  const events = cases.flatMap(({ blocks }) => blocks).flatMap((block) => block.events);
  const manifest = await writeFlatManifest(SUBGRAPH, folder, new Set(events.map(({ address }) => address)));
  const graph = join(SUBGRAPH, "node_modules", ".bin", "graph");
  const printed = await run(graph, ["build", manifest, "--output-dir", join(folder, "build")]);
  if (!printed.includes("Build completed")) throw new Error(`The subgraph does not build:\n${printed}`);
  return manifest;
}

/**
 * Runs cases through graph-node's own test runner: real store, real runtime, real queries.
 *
 * @param database Address of an empty database.
 * @returns What it printed about each case, by name; undefined where all is well. After one that fails the database is
 * left as it is, and the cases behind it fail too.
 */
export async function runCases(cases: readonly Case[], database: string): Promise<Map<string, string | undefined>> {
  await mkdir(FOLDER, { recursive: true });
  const folder = await mkdtemp(join(FOLDER, "run-"));
  try {
    const manifest = await buildFlat(folder, cases);
    const files = await Promise.all(
      cases.map(async (one, index) => {
        const file = join(folder, `${String(index).padStart(2, "0")}.json`);
        // A job's manifest is asked for whatever the case is about.
        await writeFile(file, JSON.stringify({ files: [{ cid: MANIFEST, content: "none" }], ...one }));
        return file;
      }),
    );
    const options = ["--skip-build", "--manifest", manifest, "--postgres-url", database];
    const printed = await run(findGraphNode(), ["test", ...options, ...files]);
    return new Map(cases.map(({ name }) => [name, printed.includes(`✔ ${name}\n`) ? undefined : printed]));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
