import { signerOfStop } from "@conun/sdk/internal/pools";
import { storageError } from "@conun/sdk/internal/storage";
import { LRUCache } from "lru-cache";
import * as z from "zod/mini";
import { BusyError } from "./gate.ts";
import { type Call, parseBody, readBody } from "./http-call.ts";
import { jobOf } from "./job-routes.ts";

const MAX_REQUESTS = 4_096;
/** Signatures that are verified in one period. */
const RATE = { requests: 1_024, periodMs: 30_000 } as const;
const MAX_BODY_BYTES = 512;

const stopRequest = z.object({ signature: z.string() });

/** `/v0/stops/JOB/REQUESTER`: passes requesters' signed stop requests on to workers, which verify them again. */
export class StopRequests {
  /** By `JOB/REQUESTER` in lower case. */
  readonly #signatures = new LRUCache<string, string>({ max: MAX_REQUESTS });
  #period = { endsAt: 0, admitted: 0 };

  async take(c: Call): Promise<Response> {
    const key = c.req.param("rest").toLowerCase();
    const jobId = jobOf(key.split("/")[0] ?? "");
    const { signature } = parseBody(await readBody(c, MAX_BODY_BYTES), stopRequest, "stop request");
    if (!this.#admit()) throw new BusyError(503);
    const signer = signerOfStop(jobId, signature);
    if (signer === undefined || key !== `${jobId}/${signer}`) {
      throw storageError(
        "STORAGE_DENIED",
        "The stop request is not signed by the account in its path.",
        undefined,
        "Sign it with the requester's key.",
      );
    }
    this.#signatures.set(key, signature);
    return c.json({ signature });
  }

  #admit(): boolean {
    const now = performance.now();
    if (now >= this.#period.endsAt) this.#period = { endsAt: now + RATE.periodMs, admitted: 0 };
    return ++this.#period.admitted <= RATE.requests;
  }

  describe(c: Call): Response {
    c.header("cache-control", "no-store");
    const signature = this.#signatures.peek(c.req.param("rest").toLowerCase());
    if (signature === undefined) throw storageError("STORAGE_NOT_FOUND", "There is no such stop request.");
    return c.json({ signature });
  }
}
