import { ContractError, describeError, expire } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { lastAttempt } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import { batchKey, type JobView } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";

const RETRY_MS = 30_000;

/** Ends own claims whose time ran out: what that costs grows until somebody does, and the rest of the bond is bound. */
export class LapsedClaims
  extends Component<Pick<Shared, "clock" | "log" | "market" | "outbox" | "signal">>
  implements Service
{
  readonly #notBefore = new Map<string, number>();

  round(): void {
    const { clock, market } = this.parts;
    const now = clock.mined();
    const lapsed = new Set<string>();
    for (const job of market.jobs) {
      for (const [batch, slot] of job.mine) {
        const view = job.batches.get(batch);
        const mine = view && lastAttempt(view, slot);
        if (mine?.status !== "claimed" || now <= mine.deadline) continue;
        const key = batchKey(job.id, batch);
        lapsed.add(key);
        if ((this.#notBefore.get(key) ?? 0) > steadyNow()) continue;
        this.#notBefore.set(key, Number.POSITIVE_INFINITY);
        void this.#end(job, batch, slot).finally(() => this.#notBefore.set(key, steadyNow() + RETRY_MS));
      }
    }
    for (const key of this.#notBefore.keys()) if (!lapsed.has(key)) this.#notBefore.delete(key);
  }

  async #end({ id, spec }: JobView, batch: bigint, slot: number): Promise<void> {
    const { log, outbox, signal } = this.parts;
    const facts = { job: id, batch: `${batch}` };
    try {
      await outbox.send(expire, { spec, batch, slot }, "ended an expired claim", facts, "warn");
    } catch (error) {
      // Somebody else took the slot, or ended the claim.
      const level = error instanceof ContractError ? "debug" : "warn";
      if (!signal.aborted) log[level]({ ...facts, error: describeError(error) }, "an expired claim was not ended");
    }
  }
}
