import { formatCon, fromUnits, type Hex, NOBODY } from "@conun/sdk";
import type { AssignmentState, MarketEvent } from "@conun/sdk/internal";
import { isProvable } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import type { Pledges } from "../disputes/pledges.ts";
import type { Service, Shared } from "../service.ts";

/** A result of this worker that did not stand, or that came too late. Amounts as decimal text in wei. */
export interface Refutation {
  readonly job: Hex;
  readonly batch: string;
  readonly slot: number;
  /** CON that were slashed. */
  readonly slashed: string;
  readonly tx: Hex;
  /** Unix seconds at which it became known, where time ran out: for a claimed batch, or for showing its result. */
  readonly lateAt?: number | undefined;
}

type Lost = MarketEvent<"AssignmentRefuted" | "AssignmentExpired">;

const KEY = "refutations";
const AWAKE = "Keep the machine awake while batches are claimed or results await their reveal.";
const SHOWN = 50;
/** The chain is read again from the oldest job that is open: what was told of must not be told again then. */
const KEPT = 1000;

/** What this worker lost: results that were refuted or outvoted, and batches whose time ran out; the last ones, over restarts. */
export class Refutations
  extends Component<Pick<Shared, "log" | "market" | "notes"> & { readonly pledges: Pledges }>
  implements Service
{
  get last(): readonly Refutation[] {
    return this.#known.filter(({ lateAt }) => lateAt === undefined).slice(-SHOWN);
  }

  /** Batches whose time ran out. */
  get late(): readonly Refutation[] {
    return this.#known.filter(({ lateAt }) => lateAt !== undefined).slice(-SHOWN);
  }

  /** What all of them cost, in wei of CON. */
  get slashed(): bigint {
    return sumOf(this.#known);
  }

  round(): void {
    const lost = this.parts.market.takeLost().flatMap((event) => this.#take(event) ?? []);
    const late = lost.filter(({ lateAt }) => lateAt !== undefined);
    if (late.length === 0) return;
    const facts = { batches: late.length, lost: `${formatCon(sumOf(late))} CON`, hint: AWAKE };
    this.parts.log.error(facts, "batches of ours ran out of time");
  }

  /** Keeps a loss, and says at once that a result did not stand. Undefined if it was told before. */
  #take(event: Lost): Refutation | undefined {
    const { log, market, notes, pledges } = this.parts;
    const { jobId: job, batch, slot, log: place } = event;
    const slashed = fromUnits(event.name === "AssignmentExpired" ? event.penaltyUnits : event.slashedUnits);
    const known = this.#known;
    const tx = place.transactionHash;
    if (known.some((other) => other.tx === tx && other.batch === `${batch}` && other.slot === slot)) return undefined;
    const lateAt = this.#isLate(event) ? Math.floor(Date.now() / 1000) : undefined;
    const one = { job, batch: `${batch}`, slot, slashed: `${slashed}`, tx, lateAt };
    notes.set(KEY, [...known, one].slice(-KEPT));
    if (lateAt === undefined) {
      // It is paid if its batch is settled on the same result.
      const turn = this.#refuted(event)?.turn;
      if (turn !== undefined) pledges.expect({ jobId: job, batch, slot, turn });
      log.error(
        { ...one, slashed: `${formatCon(slashed)} CON` },
        isProvable(market.job(job)?.spec ?? { resolver: NOBODY })
          ? "a result of ours was proven wrong: its bond is slashed and held in quarantine"
          : "a result of ours was outvoted",
      );
    }
    return one;
  }

  /** Whether there was no result in time, or it was never shown. */
  #isLate(event: Lost): boolean {
    const refuted = this.#refuted(event);
    return event.name === "AssignmentExpired" || (refuted !== undefined && refuted.resultRoot === undefined);
  }

  /** The last turn of the slot that was refuted. */
  #refuted({ jobId, batch, slot }: Lost): AssignmentState | undefined {
    const turns = this.parts.market.job(jobId)?.batches.get(batch)?.assignments ?? [];
    return turns.findLast((one) => one.slot === slot && one.status === "refuted");
  }

  get #known(): readonly Refutation[] {
    return this.parts.notes.get<Refutation[]>(KEY)?.value ?? [];
  }
}

const sumOf = (lost: readonly Refutation[]): bigint => lost.reduce((sum, { slashed }) => sum + BigInt(slashed), 0n);
