import { inputRegion } from "@conun/vm";
import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import type { Client } from "../../client/client.ts";
import { PROVABLE_STEPS } from "../../protocol/slots.ts";
import { type Replay, replayRegion } from "../../requester/local/replay.ts";
import { loadHere, THREAD_RUNTIME } from "../../requester/local/runtime.ts";
import { readTask, seeded, type TaskInput, toTask } from "../../requester/plan/inputs.ts";
import { collectFiles } from "../../requester/submit/input-files.ts";
import { CONTAINER_STEPS_PER_SECOND } from "../../runtimes/container-program.ts";
import { storageUrlOf } from "../../scheduler/payloads.ts";
import { httpStorage } from "../../storage/http/http-storage.ts";
import { JobUploads, withUploadedFiles } from "./job-uploads.ts";
import { termsOf, type Work } from "./task-terms.ts";

interface Replaying {
  readonly client: Client;
  readonly validator: string;
  readonly signal: AbortSignal | undefined;
}

/** Runs a task of a scheduler's job on this machine, with the seed and the limits that it had there. */
export async function replayTask(work: Work, index: number, input: TaskInput, parts: Replaying): Promise<Replay> {
  const { client, validator, signal } = parts;
  const { program, options } = work;
  const { resources, memoryBytes, outputBytes, storesFiles, steps = PROVABLE_STEPS } = termsOf(work);
  const limits = {
    steps: BigInt(program.traits.isDeterministic ? steps : resources.seconds * CONTAINER_STEPS_PER_SECOND),
    pages: BigInt(memoryBytes / WASM_PAGE_BYTES),
    outputBytes: BigInt(outputBytes),
  };
  const url = storageUrlOf(validator);
  const storage = httpStorage({ url });
  // Storage has the image and the files only as they were encrypted for the job.
  const uploads = new JobUploads(storage, { validator, isPrivate: options.private === true });
  const { files } = await collectFiles(program, [input], options.private || undefined);
  const task = await readTask(seeded(toTask(input, program.name), index, options.seed));
  const region = inputRegion(withUploadedFiles(task, await uploads.storeFiles(program, files(), signal)));
  const bytes = await uploads.storeImage(program, signal);
  const executable = await loadHere(client, bytes, { storage, providers: [url], storesFiles, signal }, THREAD_RUNTIME);
  const spec = { programId: executable.id, limits };
  return replayRegion({ program: bytes, spec }, executable, index, region, signal);
}
