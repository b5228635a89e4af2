// When a run stops waiting for a worker. The market's own deadlines allow for very slow machines, and can be hours away.
import { getChainParameters } from "../../client/actions/market/rules.ts";
import type { Client } from "../../client/client.ts";
import { requireBlock } from "../../client/head.ts";
import { isHeld } from "../../protocol/attempts.ts";
import { current } from "../../protocol/batch.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { Address } from "../../protocol/primitives.ts";
import { MODEST_STEPS } from "../../protocol/speeds.ts";
import type { AssignmentState, BatchState, JobState } from "../../protocol/state.ts";
import { holdersOf } from "../track/liveness.ts";

/** Seconds to notice work, move a checkpoint and have a transaction mined. */
const REACTION_SECONDS = 60;
/** The base window allows for preparing an engine and for the chain's pace. No more than this much of it counts. */
const MAX_SETUP_SECONDS = 300;

/** Seconds in which a slow worker gets a batch of segments done. */
export function patienceOf(spec: JobSpec): number {
  const speed = decodeExtension(spec).replaySpeed || MODEST_STEPS;
  const computing = Math.ceil((spec.batchSize * Number(spec.limits.steps)) / Number(speed));
  return computing + spec.rampSeconds + REACTION_SECONDS + Math.min(spec.challengeWindow, MAX_SETUP_SECONDS);
}

/**
 * Seconds by which the posting deadline of a confirmation exceeds the time to answer it. Near that deadline, a worker could not
 * hand a claim back without a penalty.
 */
export const graceOf = ({ commitTimeout }: JobSpec): number => commitTimeout + 3_600;

/** Unix seconds at which the run stops waiting for a drawn owner to claim its confirmation. */
export const answerTimeOf = (spec: JobSpec): number => spec.postingDeadline - graceOf(spec);

export const claimTimeOf = ({ commitTimeout }: JobSpec, { deadline }: AssignmentState): number =>
  deadline - commitTimeout;

/** Whether a revealed result is challenged, or contradicted by another worker of its batch. */
export function isChallenged(batch: BatchState, { status, contests, resultRoot }: AssignmentState): boolean {
  const differs = (other: AssignmentState): boolean => other.status === "revealed" && other.resultRoot !== resultRoot;
  return status === "revealed" && (contests > 0 || current(batch).some(differs));
}

/** Finds the batches that wait for an offline worker, or are overdue for a commitment, a reveal or the end of a dispute. */
export class StallDetector {
  readonly #client: Client;
  /** Unix seconds of a batch's latest commitment. */
  readonly #committedAt = new WeakMap<BatchState, number>();
  #revealSeconds: number | undefined;

  constructor(client: Client) {
    this.#client = client;
  }

  async stalled(
    state: JobState,
    now: number,
    offline: ReadonlySet<Address>,
    signal: AbortSignal | undefined,
  ): Promise<ReadonlySet<bigint>> {
    const stalled = new Set<bigint>();
    for (const batch of state.batches.values()) {
      // One is enough: a worker cannot reveal before its auditor has committed.
      const isStranded = holdersOf(batch).some((operator) => offline.has(operator));
      if (isStranded || (await this.#isStalled(state, batch, now, signal))) stalled.add(batch.batch);
    }
    return stalled;
  }

  async #isStalled({ spec, timeline }: JobState, batch: BatchState, now: number, signal?: AbortSignal) {
    const held = current(batch).filter(isHeld);
    if (held.every((one) => one.status === "revealed" && !isChallenged(batch, one))) return false;
    const age = now - Math.max(...held.map((one) => claimTimeOf(spec, one)));
    if (held.some(({ status }) => status === "claimed")) return age > patienceOf(spec);
    if (age <= REACTION_SECONDS) return false;
    // A reveal has to wait for empty slots, and then for an auditor.
    this.#revealSeconds ??= REACTION_SECONDS + 2 * (await getChainParameters(this.#client, { signal })).fillTimeout;
    let committedAt = this.#committedAt.get(batch);
    if (committedAt === undefined) {
      const commitment = timeline.findLast((event) => event.name === "ResultCommitted" && event.batch === batch.batch);
      if (commitment === undefined) return false;
      committedAt = (await requireBlock(this.#client, commitment.log.blockNumber, signal)).timestamp;
      this.#committedAt.set(batch, committedAt);
    }
    return now > committedAt + this.#revealSeconds;
  }
}
