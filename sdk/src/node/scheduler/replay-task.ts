import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import type { Client } from "../../client/client.ts";
import { type Replay, replayRegion } from "../../requester/local/replay.ts";
import { loadHere, THREAD_RUNTIME } from "../../requester/local/runtime.ts";
import type { JobSummary } from "../../scheduler/job-list.ts";
import { storageUrlOf } from "../../scheduler/payloads.ts";
import { httpStorage } from "../../storage/http/http-storage.ts";
import { KeptTasks } from "./kept-tasks.ts";
import { limitsOf } from "./task-terms.ts";

interface Replaying {
  readonly client: Client;
  readonly validator: string;
  readonly signal: AbortSignal;
}

/** Runs a task of a scheduler's job on this machine, with the seed and the limits that it had there. */
export async function replayTask(job: JobSummary, index: number, parts: Replaying): Promise<Replay> {
  const { client, validator, signal } = parts;
  const kept = new KeptTasks(client, validator, job, signal);
  const { region, resources } = await kept.task(index);
  const { head, bytes: program } = await kept.description();
  const { sandbox, outputBytes, storesFiles } = head;
  const memoryBytes = sandbox ? sandbox.pages * WASM_PAGE_BYTES : resources.memoryMib * 2 ** 20;
  const limits = limitsOf({ resources, memoryBytes, outputBytes, steps: sandbox?.steps }, sandbox !== undefined);
  const url = storageUrlOf(validator);
  const loading = { storage: httpStorage({ url }), providers: [url], storesFiles, signal };
  const executable = await loadHere(client, program, loading, THREAD_RUNTIME);
  return replayRegion({ program, spec: { programId: executable.id, limits } }, executable, index, region, signal);
}
