import { stat, statfs } from "node:fs/promises";
import type { LoadedConfig } from "../config/load.ts";
import { workerErrors } from "../errors.ts";
import { leftOpen, unopenedText } from "../services/status/left-open.ts";
import { readStatus } from "../services/status/status-file.ts";
import { inspectDatabase, prepareFolder } from "../store/database.ts";
import { freeSpaceAdvice, isDiskFull } from "../store/disk-probe.ts";
import { type Check, type CheckResult, fail, failed, ok, warn } from "./check.ts";

type Places = Pick<LoadedConfig, "stateDir" | "databaseFile">;

const MIB = 2 ** 20;
const LOW_MIB = 100;

/** Checks of the state directory, its disk and the journal. What fails says what hangs on it. */
export function stateChecks(places: Places): readonly Check[] {
  const checks = { state, disk, journal };
  return Object.entries(checks).map(([name, check]) => ({
    name,
    run: async () => {
      const results = await check(places).catch((error) => [failed(name, error)]);
      return results.map((result) => (result.level === "fail" ? withStake(result, places) : result));
    },
  }));
}

function withStake(result: CheckResult, { stateDir }: Places): CheckResult {
  const status = readStatus(stateDir);
  const open = status === undefined ? [] : leftOpen(status, undefined, "fix it");
  return { ...result, detail: [result.detail.replace(/\.$/, ""), ...open].join("; ") };
}

async function state({ stateDir, databaseFile }: Places): Promise<CheckResult[]> {
  prepareFolder(databaseFile);
  const { mode } = await stat(stateDir);
  if (process.platform === "win32" || (mode & 0o077) === 0) return [ok("state", stateDir)];
  return [
    warn("state", `${stateDir} can be read by others`, `chmod 700 ${stateDir}: salts of open commitments are in it.`),
  ];
}

async function disk({ stateDir }: Places): Promise<CheckResult[]> {
  const todo = freeSpaceAdvice(stateDir);
  const isFull = await isDiskFull(stateDir);
  // Why else it cannot be written, the check of the state directory has said.
  if (isFull === undefined) return [];
  if (isFull) return [fail("disk", `${stateDir} is on a full disk`, todo)];
  const { bavail, bsize } = await statfs(stateDir);
  const free = Math.floor((bavail * bsize) / MIB);
  return [free < LOW_MIB ? warn("disk", `only ${free} MiB are free`, todo) : ok("disk", `${free} MiB are free`)];
}

async function journal({ stateDir, databaseFile }: Places): Promise<CheckResult[]> {
  const status = readStatus(stateDir);
  const { hint } = workerErrors.OPENING_MISSING;
  const found = inspectDatabase(databaseFile);
  const unopened = status && unopenedText(status);
  if (unopened !== undefined) return [fail("journal", unopened, hint)];
  if (found !== undefined) {
    return [ok("journal", `schema version ${found.version}, ${found.commitments} commitments kept`)];
  }
  const isNeeded = status?.commitments.some((one) => one.status === "committed");
  return [
    isNeeded ? fail("journal", `${databaseFile} is gone`, `Start the worker. ${hint}`) : ok("journal", "none yet"),
  ];
}
