import { randomBytes } from "node:crypto";
import type { Hex } from "@conun/sdk";
import { lastAttempt } from "@conun/sdk/protocol";
import { toHex } from "@conun/vm";
import { Component } from "../../component.ts";
import {
  compareSuspects,
  drawOfBatch,
  isChosen,
  type Suspect,
  suspectsOf,
  usualAfter,
  type WatchPolicy,
} from "../../strategy/watch.ts";
import type { Shared } from "../service.ts";
import type { Takeovers } from "./takeovers.ts";
import type { WatchedRequesters } from "./watched-requesters.ts";

const SECRET = "watch-secret";

interface LookChoiceParts
  extends Pick<Shared, "account" | "config" | "market" | "notes" | "resolvers" | "results" | "verdicts"> {
  readonly contradicting: Takeovers["contradicting"];
  readonly watched: Pick<WatchedRequesters, "all">;
}

/** Draws which results of others are looked at, so that nobody else can foresee it. */
export class LookChoice extends Component<LookChoiceParts> {
  readonly policy: WatchPolicy;
  readonly #secret: Hex;
  #passed = 0;
  /** Usual value of results, and how many were seen. */
  #usual = 0n;
  #seen = 0n;

  constructor(parts: LookChoiceParts) {
    super(parts);
    const { notes, config, resolvers, watched } = parts;
    const { watch, work } = config;
    this.policy = {
      share: watch.enabled ? watch.share : 0,
      get requesters() {
        return watch.enabled ? watched.all : [];
      },
      resolvers: resolvers.map((one) => one.toLowerCase()),
      maxBatchSeconds: watch.max_batch_seconds,
      maxMemoryBytes: work.maxMemoryBytes,
    };
    const known = notes.get<Hex>(SECRET)?.value;
    this.#secret = known ?? toHex(randomBytes(32));
    if (known === undefined) notes.set(SECRET, this.#secret);
  }

  /** Batches that were passed over by the draw, since the start. */
  get passed(): number {
    return this.#passed;
  }

  /** Results of a batch that are to be looked at, the most urgent first. */
  choose(jobId: Hex, index: bigint): readonly Suspect[] {
    const { account, contradicting, market, results, verdicts } = this.parts;
    const job = market.job(jobId);
    const batch = job?.batches.get(index);
    if (job === undefined || batch === undefined) return [];
    const suspects = suspectsOf(job, batch, this.policy, account.state.owner).filter((suspect) =>
      suspect.results.some(({ slot, turn }) => {
        const id = results.idOf({ jobId, batch: index, slot, turn });
        return verdicts.find(id) === undefined;
      }),
    );
    const ownLeaves = contradicting(jobId, index);
    const contradicted = (suspect: Suspect): Suspect =>
      ownLeaves && suspect.results.some(({ slot }) => slot === 0)
        ? { ...suspect, disputed: true, urgent: true, ownLeaves }
        : suspect;
    const chosen = suspects.map(contradicted).filter((suspect) => this.#isWanted(suspect));
    if (suspects.length > 0 && chosen.length === 0) this.#passed++;
    return chosen.sort(compareSuspects);
  }

  #isWanted(suspect: Suspect): boolean {
    const { defend, watch } = this.parts.config;
    const { job, batch, value, disputed, urgent } = suspect;
    if (disputed && isOurs(suspect) && defend.rivals) return true;
    if (!watch.enabled) return false;
    this.#seen++;
    this.#usual = usualAfter(this.#usual, this.#seen, value);
    return urgent || isChosen(drawOfBatch(this.#secret, job.id, batch.batch), this.policy.share, value, this.#usual);
  }
}

/** Whether a result of our own stands beside those of others. */
export function isOurs({ job, batch, ownLeaves }: Suspect): boolean {
  if (ownLeaves !== undefined) return true;
  const slot = job.mine.get(batch.batch);
  return slot !== undefined && lastAttempt(batch, slot)?.status === "revealed";
}
