/** A closed job takes no claims. So that leased tasks finish and are paid, their workers get to claim them first. */

import { sleep } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { chainTime } from "../../client/time.ts";
import { signing } from "../../client/write.ts";
import { announceClosing, fetchLeased } from "../../mailbox/http.ts";
import { closingMessage } from "../../mailbox/protocol.ts";
import { sameAddress } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { StorageError } from "../../storage/errors.ts";
import { hasStopRequest } from "../../storage/http/stops.ts";
import { hasUnclaimedBatches, mayBeLeased, unclaimedTasks } from "../track/leases.ts";
import { isOver } from "../track/progress.ts";
import type { CloseOptions } from "./close-options.ts";

/** The wait for the leases that a mailbox lists, and for a silent one: by then, workers that cannot reach it have claimed. */
const PATIENCE_MS = { listed: 120_000, silent: 30_000 } as const;
const POLL_MS = 1_000;
const NO_LEASES = { leases: [], isPartial: false } as const;

/** @returns The state in which to close the job. */
export async function awaitClaims(
  client: Client,
  read: () => Promise<JobState>,
  { abandons, onWarning = warnOnConsole, signal }: CloseOptions,
): Promise<JobState> {
  let state = await read();
  const job = { id: state.jobId, hint: state.hint, spec: state.spec };
  if (abandons || !sameAddress(client.address, job.spec.requester) || !hasUnclaimedBatches(state)) return state;
  if (!(await mayBeLeased(client, job.spec)) || isOver(state, await chainTime(client, signal))) return state;
  const began = performance.now();
  let heardAt = began;
  let signature: string | undefined;
  for (; hasUnclaimedBatches(state); state = await read()) {
    const list = await fetchLeased(job, signal).catch((error: unknown) => (isAbsent(error) ? NO_LEASES : undefined));
    const tasks = unclaimedTasks(state, list?.leases ?? []);
    if ((list?.isPartial === false && tasks === 0) || (list && (await hasStopRequest(job, signal)))) break;
    const now = performance.now();
    if (list !== undefined) heardAt = now;
    if (now > Math.min(began + PATIENCE_MS.listed, heardAt + PATIENCE_MS.silent)) {
      onWarning(describeLoss(job.id, tasks));
      break;
    }
    if (tasks > 0) {
      signature ??= await signing(client).signer.signMessage(closingMessage(job.id));
      // Each time, because a service forgets it after a minute or a restart.
      await announceClosing(job, signature, signal).catch(() => undefined);
    }
    await sleep(POLL_MS, signal);
  }
  return state;
}

const isAbsent = (error: unknown): boolean => error instanceof StorageError && error.code === "STORAGE_NOT_FOUND";

function describeLoss(jobId: string, tasks: number): string {
  return tasks === 0
    ? `The storage service of job ${jobId} does not answer. Any running task that is not claimed yet ends unpaid and without a result.`
    : `Workers have not claimed ${tasks} of the running tasks of job ${jobId} in time. Those end unpaid and without a result.`;
}

// biome-ignore lint/suspicious/noConsole: work is lost, and the caller has given no callback
const warnOnConsole = (text: string): void => console.warn(`CONUN: ${text}`);
