import { describeError } from "@conun/sdk";
import type { Execution } from "@conun/sdk/internal";
import { sleep } from "@conun/sdk/internal";
import { uploadOutputs } from "@conun/sdk/internal/node";
import type { Task } from "../../runtime/execute.ts";
import { outputsKeptUntil } from "../../strategy/output-retention.ts";
import type { Shared } from "../service.ts";
import type { Draft } from "./draft.ts";

const CLAIM_POLL_MS = 200;
const RETRY_MS = 5_000;
/** A failed attempt may have read all files, so the next one waits this multiple of its time. */
const RETRY_FACTOR = 4;

/** The same task of a batch, with a place for an output that is too large for its result. */
export function withOutputFiles(task: Task, draft: Draft, parts: Pick<Shared, "client" | "clock" | "log">): Task {
  const { client, clock, log } = parts;
  const { job, batch } = draft;
  // A finished output waits for room as long as its claim lasts: any other worker would find none either.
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
    for (let isFirst = true; ; isFirst = false) {
      const began = performance.now();
      try {
        const files = await uploadOutputs(client, place, paths, options);
        draft.waitsForStorage = false;
        return files;
      } catch (cause) {
        const error = describeError(cause);
        if (!/^STORAGE_(FULL|DENIED|UNREACHABLE|TIMEOUT)$/.test(error.code) || clock.now() >= deadline) throw cause;
        draft.waitsForStorage = /FULL|DENIED/.test(error.code);
        if (isFirst) log.warn({ job: job.id, error }, "a task's output is waiting for storage");
        const pauseMs = draft.waitsForStorage ? RETRY_FACTOR * (performance.now() - began) : 0;
        await sleep(Math.max(RETRY_MS, pauseMs), options.signal);
      }
    }
  };
  return { ...task, storeFiles };
}
