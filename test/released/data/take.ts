// Records the data that a release writes, in a folder named after its commit. See docs/contributing/compatibility.md.
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { type DataKind, RECORDINGS } from "../recordings.ts";
import { recordBusyMarket } from "./busy-market.ts";
import { recordClosed } from "./closed.ts";
import { recordImages } from "./images.ts";
import { recordLab } from "./lab.ts";
import { recordPayments } from "./payments.ts";
import { recordPool } from "./pool.ts";
import { Release } from "./release.ts";
import { recordSidecars } from "./sidecars.ts";
import { recordTrustedLab } from "./trusted-lab.ts";
import { recordValidator } from "./validator.ts";
import { recordEvidence, recordWork } from "./work.ts";

const RECORDERS: Readonly<Record<DataKind, (release: Release, folder: string, out: string) => Promise<void>>> = {
  work: recordWork,
  evidence: recordEvidence,
  sidecars: recordSidecars,
  payments: recordPayments,
  validator: recordValidator,
  pool: recordPool,
  images: recordImages,
  closed: recordClosed,
  lab: recordLab,
  trustedLab: recordTrustedLab,
  market: recordBusyMarket,
};
const [checkout, ...chosen] = process.argv.slice(2);
if (checkout === undefined) throw new Error(`usage: take.ts CHECKOUT [${Object.keys(RECORDERS).join(" | ")}]`);
const release = new Release(resolve(checkout));
const kinds = RECORDINGS[release.commit]?.filter((kind) => chosen.length === 0 || chosen.includes(kind)) ?? [];
if (kinds.length === 0 || kinds.length < chosen.length)
  throw new Error(`test/released/recordings.ts lists no such data for ${release.commit}`);
const folder = mkdtempSync(join(tmpdir(), "conun-release-"));
try {
  const out = join(import.meta.dirname, release.commit);
  mkdirSync(out, { recursive: true });
  for (const kind of kinds) {
    mkdirSync(join(folder, kind));
    await RECORDERS[kind](release, join(folder, kind), out);
  }
  process.stderr.write(`written to ${out}\n`);
} finally {
  release.stop();
  rmSync(folder, { recursive: true, force: true });
}
