import {
  ContractError,
  currentAssignments,
  describeError,
  getJob,
  getJobState,
  getRefundable,
  type Hex,
  type JobId,
  refund,
  sameAddress,
  wasPrepaid,
} from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import { isHeld } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import { isTimeToRefund, ownLoads, PATIENCE_SECONDS } from "../../strategy/putting-off.ts";
import type { BatchView, JobView } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";

/** Milliseconds, beside a turn, in which a requester who has stayed fetches its money itself. */
const PATIENCE_MS = 10_000;

/** Looks at the price of gas between two tries: nobody waits for it. */
const LOOKS = 10;

const isRunning = (batch: BatchView): boolean =>
  (batch.status === "open" || batch.status === "revealed") && currentAssignments(batch).some(isHeld);

/**
 * Sends back what is left of a job that its requester closed while windows ran, if ours was the last batch to be paid: so
 * nobody has to stay for that. It is tried once, when these batches pay for it, within a day; the requester can always fetch it.
 */
export class Refunds
  extends Component<Pick<Shared, "account" | "client" | "costs" | "follower" | "log" | "market" | "outbox" | "signal">>
  implements Service
{
  readonly #due = new Map<Hex, { readonly job: JobView; readonly at: number; readonly until: number }>();

  see(events: readonly MarketEvent[]): void {
    const { client, follower, market } = this.parts;
    for (const event of events) {
      if (event.name === "JobRefunded") this.#due.delete(event.jobId);
      if (event.name !== "BatchSettled") continue;
      const job = market.job(event.jobId);
      if (job?.closed !== true) continue;
      this.#due.delete(job.id);
      const paid = job.batches.get(event.batch)?.assignments.find(({ status }) => status === "paid");
      if (paid === undefined || !sameAddress(client.address, paid.operator)) continue;
      if ([...job.batches.values()].some(isRunning)) continue;
      const at = steadyNow() + PATIENCE_MS + follower.pace.turnMs(client.pollingMs);
      this.#due.set(job.id, { job, at, until: at + PATIENCE_SECONDS * 1000 });
    }
  }

  round(): void {
    for (const [id, { job, at, until }] of this.#due) {
      if (steadyNow() < at) continue;
      this.#due.delete(id);
      void this.#send(job, until);
    }
  }

  async #send(job: JobView, until: number): Promise<void> {
    const { account, client, costs, log, outbox, signal } = this.parts;
    const { id, spec, postedBlock } = job;
    const payer = spec.requester;
    try {
      const deal = { spec, providerFee: (await account.terms(spec)).providerFee, claimsFirst: false };
      if (!(await costs.allow((tariff) => isTimeToRefund(deal, ownLoads(job, account.operator), tariff)))) {
        const at = steadyNow() + LOOKS * costs.lookMs;
        if (at < until) this.#due.set(id, { job, at, until });
        return;
      }
      // A sample does not show whether other batches still run.
      if (job.sample !== undefined && (await getJob(client, { jobId: id as JobId, signal })).reserved > 0n) return;
      if ((await getRefundable(client, { spec, payer, signal })) === 0n) return;
      // Only its requester can have money go back to a prepaid balance.
      const state = await getJobState(client, { jobId: id as JobId, fromBlock: postedBlock, signal });
      if (await wasPrepaid(client, state, signal)) return;
      await outbox.send(refund, { spec, payer }, "refunded the rest of a job's budget", { job: id });
    } catch (error) {
      const level = error instanceof ContractError ? "debug" : "warn"; // somebody else was faster
      if (!signal.aborted)
        log[level]({ job: id, error: describeError(error) }, "the rest of a budget was not refunded");
    }
  }
}
