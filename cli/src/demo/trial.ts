import { type Address, type Evidence, type Hex, sameAddress } from "@conun/sdk";
import type { DisputeEvent } from "@conun/sdk/internal";
import { ROUNDS } from "../local/denial.ts";

export interface Trial {
  moves: number;
  /** Takes in one event; returns a line worth telling, if it is one. */
  tell(event: DisputeEvent): string | undefined;
}

/** Steps that one part has in each round, as powers of two. */
const LEFT = [34, 28, 22, 16, 10, 5, 0] as const;

/** Begins a trial. @param watcher Who looks at results. */
export function beginTrial(watcher: { readonly name: string; readonly address: Address }, batchSize: number): Trial {
  const batches = new Map<Hex, bigint>();
  /** The last round that was told for each batch, which can have several games at once. */
  const rounds = new Map<bigint, number>();
  const nameOf = (address: Address) => (sameAddress(address, watcher.address) ? watcher.name : "another worker");
  const trial: Trial = {
    moves: 0,
    tell(event) {
      trial.moves++;
      if (event.name === "PositionChallenged") {
        batches.set(event.id, event.batch);
        const tile = event.batch * BigInt(batchSize) + event.position;
        return `batch ${event.batch}: ${nameOf(event.challenger)} recomputes tile ${tile}, gets a different result, and challenges it`;
      }
      const batch = "id" in event ? batches.get(event.id) : undefined;
      if (batch === undefined) return undefined;
      if (event.name === "PartPicked" && event.round > (rounds.get(batch) ?? -1)) {
        rounds.set(batch, event.round);
        const left = LEFT[event.round] ?? 0;
        const steps = left === 0 ? "one step" : `2^${left} steps`;
        return `batch ${batch}: round ${event.round + 1} of ${ROUNDS}, ${steps} of 2^40 left in question`;
      }
      return undefined;
    },
  };
  return trial;
}

/** What decided a game, in two lines. */
export function verdictOf(
  batch: string,
  { number, place, text, effect }: NonNullable<Evidence["step"]>,
): readonly string[] {
  return [
    `batch ${batch}: the chain executes step ${number.toLocaleString("en-US")}, ${place}`,
    `    ${text}: ${effect}; not what the dishonest worker claimed`,
  ];
}
