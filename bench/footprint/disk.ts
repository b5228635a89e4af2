import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pack } from "../../scripts/lib/pack.ts";
import { mustRun } from "../../scripts/lib/run.ts";
import type { Row } from "../lib/report.ts";

/** The packages that each adds to those before it, and half of the MB that it took with maps and bundled declarations. */
const INSTALLS = [
  { name: "sdk", adds: ["contracts", "vm", "sdk"], goal: 95 },
  { name: "worker", adds: ["cli-kit", "storage-node", "worker-node"], goal: 143 },
] as const;

/** Room that `npm install` takes in an empty folder. */
export async function diskRows(): Promise<Row[]> {
  await using stage = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "conun-footprint-"));
  stage.defer(() => rm(folder, { recursive: true, force: true }));
  const cwd = join(folder, "project");
  await mkdir(cwd);
  await writeFile(join(cwd, "package.json"), "{}");
  const rows: Row[] = [];
  for (const { name, adds, goal } of INSTALLS) {
    const packed = await Promise.all(adds.map((one) => pack(one, folder)));
    await mustRun("npm", ["install", "--no-audit", "--no-fund", ...packed.map(({ tarball }) => tarball)], { cwd });
    const kib = Number.parseInt(await mustRun("du", ["-sk", "node_modules"], { cwd }), 10);
    const note = "node_modules, in whole blocks of the disk";
    rows.push({ name: `disk_${name}`, value: Math.round((kib * 1024) / 1e6), unit: "MB", goal, note });
  }
  return rows;
}
