// Records the data that a release writes, in a folder named after its commit. See docs/contributing/compatibility.md.
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { Release } from "../../../scripts/released/release.ts";
import { recordPayments } from "./payments.ts";
import { recordSidecars } from "./sidecars.ts";
import { recordValidator } from "./validator.ts";
import { recordEvidence, recordWork } from "./work.ts";

const PARTS = {
  work: recordWork,
  evidence: recordEvidence,
  sidecars: recordSidecars,
  payments: recordPayments,
  validator: recordValidator,
} as const;
const [checkout, ...chosen] = process.argv.slice(2);
const parts = Object.entries(PARTS).filter(([name]) => chosen.length === 0 || chosen.includes(name));
if (checkout === undefined || parts.length === 0)
  throw new Error(`usage: take.ts CHECKOUT [${Object.keys(PARTS).join(" | ")}]`);
const release = new Release(resolve(checkout));
const folder = mkdtempSync(join(tmpdir(), "conun-release-"));
try {
  const out = join(import.meta.dirname, release.commit);
  mkdirSync(out, { recursive: true });
  for (const [, record] of parts) await record(release, folder, out);
  process.stderr.write(`written to ${out}\n`);
} finally {
  release.stop();
  rmSync(folder, { recursive: true, force: true });
}
