// How a validator that runs as a service tells the command that started it that it is ready. Node cannot send systemd's own
// notification, so it writes the id that systemd gives to each start of a unit.
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { MemberFolder } from "@conun/network-node/internal";
import { type SystemdUnit, workerError } from "@conun/worker-node/internal";

/** `waiting`: it answers, and needs validators on other machines to catch up. `ready`: commands such as `invite` work. */
export type Stage = "waiting" | "ready";

const POLL_MS = 500;
/** How long to wait for blocks that need validators on other machines. */
const OTHERS_MS = 20_000;
const READY_MINUTES = 15;

const fileOf = ({ path }: MemberFolder): string => join(path, "data", "service-stage");

export async function reportStage(folder: MemberFolder, stage: Stage): Promise<void> {
  const { INVOCATION_ID } = process.env;
  if (INVOCATION_ID) await writeFile(fileOf(folder), `${INVOCATION_ID} ${stage}`);
}

/** How far the unit's current process has come with this folder. */
export async function stageOf(unit: SystemdUnit, folder: MemberFolder): Promise<Stage | undefined> {
  const [id, stage] = (await readFile(fileOf(folder), "utf8").catch(() => "")).split(" ");
  return id === (await unit.show("InvocationID")) ? (stage as Stage | undefined) : undefined;
}

/**
 * Waits until the validator is ready. One that needs other validators may still be waiting afterwards.
 *
 * @throws WorkerError `SERVICE_FAILED` with the validator's own error, if it ends or takes too long.
 */
export async function untilReady(unit: SystemdUnit, folder: MemberFolder, signal: AbortSignal): Promise<Stage> {
  const began = performance.now();
  while ((await unit.state()).running) {
    const stage = await stageOf(unit, folder);
    if (stage === "ready" || (stage === "waiting" && performance.now() > began + OTHERS_MS)) return stage;
    if (performance.now() > began + READY_MINUTES * 60_000) {
      throw await failed(unit, `The validator was not ready after ${READY_MINUTES} minutes.`);
    }
    await sleep(POLL_MS);
    signal.throwIfAborted();
  }
  throw await failed(unit, "The validator ended soon after its start.");
}

async function failed(unit: SystemdUnit, message: string): Promise<Error> {
  const lines = [message, await unit.lastError()];
  return workerError("SERVICE_FAILED", lines.filter(Boolean).join("\n"), { hint: `Read its log: ${unit.log}` });
}
