import type { Address } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { candidatesOf } from "../track/outputs.ts";

/** By batch, the owner whose result stands, in a job with one replica. */
export function authorsOf(state: JobState): Map<bigint, Address> {
  return new Map(
    candidatesOf(state, false).flatMap(({ batch, root }) => {
      const owner = batch.assignments.findLast(({ resultRoot }) => resultRoot === root)?.owner;
      return owner === undefined ? [] : [[batch.batch, owner] as const];
    }),
  );
}
