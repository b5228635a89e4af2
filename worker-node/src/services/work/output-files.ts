import type { Execution } from "@conun/sdk/internal";
import { sleep } from "@conun/sdk/internal";
import { uploadOutputs } from "@conun/sdk/internal/node";
import type { Task } from "../../runtime/execute.ts";
import { outputsKeptUntil } from "../../strategy/output-retention.ts";
import { untilStored } from "../output-waiting.ts";
import type { Shared } from "../service.ts";
import type { Draft } from "./draft.ts";

const CLAIM_POLL_MS = 200;

/** The same task of a batch, with a place for an output that is too large for its result. */
export function withOutputFiles(task: Task, draft: Draft, parts: Pick<Shared, "client" | "clock" | "log">): Task {
  const { client, clock, log } = parts;
  const { job, batch } = draft;
  const storeFiles: Execution["storeFiles"] = async (paths, options) => {
    // Tasks may start while their claim is on its way.
    while (draft.held === undefined) await sleep(CLAIM_POLL_MS, options.signal);
    const { slot, deadline } = draft.held;
    const claim = { batch: Number(batch), slot };
    const place = {
      jobId: job.id,
      hint: job.hint,
      requester: job.spec.requester,
      until: outputsKeptUntil(job.spec, clock.now()),
      claim,
    };
    return untilStored(() => uploadOutputs(client, place, paths, options), {
      ...{ job: job.id, log, signal: options.signal },
      mayWait: () => clock.now() < deadline,
      onAttempt: (waitsForStorage) => void Object.assign(draft, { waitsForStorage }),
    });
  };
  return { ...task, storeFiles };
}
