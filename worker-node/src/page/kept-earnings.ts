import pTimeout from "p-timeout";
import type { WorkerStatus } from "../services/status/worker-status.ts";
import type { Earned } from "./machine-report.ts";

/** How long earnings are good for while the worker tells of no pay. */
const GOOD_MS = 300_000;
/** They are read from the chain, for a tenth of the time at most. */
const REST = 10;
/** How long the rest of the page waits for them. */
const WAITED_MS = 5_000;

/** What was earned, read again soon after a result was paid. */
export class KeptEarnings {
  #earned: Earned | undefined;
  #sign: string | undefined;
  #reading: Promise<void> | undefined;
  #readAt = Number.NEGATIVE_INFINITY;
  #tookMs = 0;

  async of(status: WorkerStatus | undefined, read: () => Promise<Earned | undefined>): Promise<Earned | undefined> {
    const sign = JSON.stringify([
      status?.owner,
      status?.account.credit,
      status?.account.gas,
      status?.commitments.length,
    ]);
    const began = Date.now();
    const due = sign === this.#sign ? GOOD_MS : Math.min(GOOD_MS, REST * this.#tookMs);
    if (this.#reading === undefined && began - this.#readAt >= due) {
      this.#reading = read()
        .then(
          (earned) => {
            [this.#earned, this.#sign] = [earned, sign];
          },
          () => undefined,
        )
        .then(() => {
          [this.#reading, this.#readAt, this.#tookMs] = [undefined, Date.now(), Date.now() - began];
        });
    }
    if (this.#reading) await pTimeout(this.#reading, { milliseconds: WAITED_MS, message: false });
    return this.#earned;
  }
}
