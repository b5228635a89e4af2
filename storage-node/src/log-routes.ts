import type { LogBook } from "@conun/sdk/internal/database";
import { LOG_MESSAGE, type LogUpload, logUploadSchema, signerOfLogs } from "@conun/sdk/internal/pools";
import { type AssignmentLookup, SIGNATURE_HEADER, storageError, within } from "@conun/sdk/internal/storage";
import type { Hex } from "@conun/vm";
import { BusyError } from "./gate.ts";
import { type Call, parseBody, readBody } from "./http-call.ts";
import { jobOf, whole } from "./job-routes.ts";

/** Uploads of one client. Each costs the check of a signature. */
const RATE = { uploads: 256, periodMs: 5_000 } as const;
const CHAIN_TIMEOUT_MS = 10_000;

/** `/v0/logs/JOB`: the standard error of a job's tasks, from the operators that have claimed a batch of it. */
export class LogRoutes {
  #period = { endsAt: 0, uploads: new Map<string, number>() };

  async take(c: Call): Promise<Response> {
    const { book, lookup } = logsOf(c);
    const jobId = jobOf(c.req.param("rest"));
    if (!this.#admit(c.env.client)) throw new BusyError(429);
    const body = await readBody(c, LOG_MESSAGE.bytes);
    const { claim, chunks } = parseBody(body, logUploadSchema, "logs");
    const signer = signerOfLogs(jobId, body, c.req.header(SIGNATURE_HEADER) ?? "");
    const isAllowed =
      signer !== undefined &&
      (book.hasWriter(jobId, signer) ||
        (claim !== null && signer === (await holderOf(lookup, jobId, claim, c.env.signal))));
    if (!isAllowed) {
      const slot = claim === null ? "any slot" : `slot ${claim.slot} of batch ${claim.batch}`;
      const message = `The logs are not signed by the holder of ${slot}.`;
      throw storageError("STORAGE_DENIED", message, undefined, "Sign them with the operator's key, after its claim.");
    }
    book.add(jobId, signer, chunks);
    return c.body(null, 204);
  }

  send(c: Call): Response {
    const { after = "0", task, only } = c.req.query();
    const page = logsOf(c).book.page(jobOf(c.req.param("rest")), {
      after: whole(after, "cursor"),
      task: task === undefined ? undefined : whole(task, "task"),
      onlyEnds: only === "ends",
    });
    return c.json(page, 200, { "cache-control": "no-store" });
  }

  #admit(client: string): boolean {
    const now = performance.now();
    if (now >= this.#period.endsAt) this.#period = { endsAt: now + RATE.periodMs, uploads: new Map() };
    const uploads = (this.#period.uploads.get(client) ?? 0) + 1;
    this.#period.uploads.set(client, uploads);
    return uploads <= RATE.uploads;
  }
}

function logsOf({ env: { logs } }: Call): { readonly book: LogBook; readonly lookup: AssignmentLookup } {
  if (logs !== undefined) return logs;
  const hint = "Start it with a connection to the chain, which says who may write them.";
  throw storageError("STORAGE_NOT_FOUND", "This service keeps no logs.", undefined, hint);
}

async function holderOf(
  lookup: AssignmentLookup,
  jobId: Hex,
  claim: NonNullable<LogUpload["claim"]>,
  signal: AbortSignal,
): Promise<string | undefined> {
  const slot = { ...claim, market: claim.market as Hex, jobId };
  const held = await within("The chain", CHAIN_TIMEOUT_MS, signal, (limited) => lookup(slot, limited));
  return held?.operator.toLowerCase();
}
