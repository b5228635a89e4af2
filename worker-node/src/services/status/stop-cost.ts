import { describeError, fromUnits, getHandBackAllowance } from "@conun/sdk";
import type { MarketEvent, Terms } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import { handBackCost, type OpenClaim, STOP_SECONDS } from "../../strategy/hand-back.ts";
import type { Service, Shared } from "../service.ts";
import type { Preparer } from "../work/preparer.ts";
import type { WindDown } from "../work/wind-down.ts";

/** How long the allowance is not read again; the owner's other operators spend it too. */
const FRESH_MS = 60_000;

/** Knows what an orderly stop would cost. It reads the chain only while the worker holds claims. */
export class StopCost
  extends Component<
    Pick<Shared, "account" | "client" | "clock" | "config" | "drafts" | "log" | "signal"> & {
      readonly preparer: Pick<Preparer, "known">;
      readonly windDown: Pick<WindDown, "keeps">;
    }
  >
  implements Service
{
  readonly #terms = new Map<number, Terms>();
  #rules: { readonly allowance: bigint; readonly fillTimeout: number } | undefined;
  #readAt = Number.NEGATIVE_INFINITY;

  /** The most wei of stake that handing back all claims costs; undefined if a stop hands none back, or it is not known. */
  get wei(): bigint | undefined {
    const { clock, drafts, preparer, windDown } = this.parts;
    if (this.#rules === undefined) return undefined;
    const claims: OpenClaim[] = [];
    for (const draft of drafts.all) {
      const { job, batch, held } = draft;
      if (held === undefined || windDown.keeps(draft)) continue;
      const terms = this.#terms.get(job.spec.terms);
      if (terms === undefined) return undefined;
      const reserved = preparer.known(job)?.worstCase(batch);
      if (reserved === undefined) return undefined;
      claims.push({ spec: job.spec, terms, turn: held.turn, reserved });
    }
    const { allowance, fillTimeout } = this.#rules;
    return claims.length === 0 ? undefined : handBackCost(claims, allowance, clock.now() + STOP_SECONDS + fillTimeout);
  }

  see(events: readonly MarketEvent[]): void {
    const own = [...this.parts.account.state.allocations.values()].map(({ self }) => self.allotmentId);
    if (!events.some((event) => event.name === "AssignmentReleased" && own.includes(event.allotmentId))) return;
    this.#rules = undefined;
    this.#readAt = Number.NEGATIVE_INFINITY;
  }

  async round(): Promise<void> {
    const { account, client, config, drafts, log, signal } = this.parts;
    const { owner } = account.state;
    const claimed = drafts.all.filter(({ held }) => held !== undefined);
    // A coordinator keeps its claims when it stops.
    if (claimed.length === 0 || owner === undefined || config.fleet.enabled) return;
    try {
      for (const { job } of claimed) this.#terms.set(job.spec.terms, await account.terms(job.spec));
      if (steadyNow() < this.#readAt + FRESH_MS) return;
      this.#readAt = steadyNow();
      const [units, { fillTimeout }] = await Promise.all([
        getHandBackAllowance(client, { owner, signal }),
        account.parameters(),
      ]);
      this.#rules = { allowance: fromUnits(units), fillTimeout };
    } catch (error) {
      this.#rules = undefined;
      log.debug({ error: describeError(error) }, "the cost of a stop could not be read");
    }
  }
}
