import type { ResultLeaf } from "@conun/vm";
import type { TaskNodes } from "../../protocol/node-label.ts";
import type { ResultRoot } from "../../protocol/primitives.ts";
import type { TaskResult } from "../track/outputs.ts";

/** The results of a batch under one root. */
export interface Arrival {
  readonly batch: bigint;
  readonly root: ResultRoot;
  readonly final: boolean;
  /** Who revealed the root, in lower case. */
  readonly owners: Set<string>;
  /** The nodes that its first owner named when it arrived. A label that is announced later does not count. */
  readonly nodes: TaskNodes | undefined;
  /** Whether the chain has refuted its first owner. */
  isRefuted?: true;
  /** Whether its review has found a wrong task; undefined until that has ended. */
  hasWrongTask?: boolean;
  /** When its challenge window ends, in milliseconds from any start; infinite if it cannot be challenged. */
  readonly deadline: number;
  /** Kept until they are handed out and their drawn checks are done. */
  published: readonly TaskResult[] | undefined;
  /** Their packed leaves from then on, while they can be challenged: a dishonest worker may stop serving them. */
  leaves?: Uint8Array | undefined;
  /** Drawn checks that are not done. */
  pending: number;
  /** Whether a drawn check could not be computed. */
  hasFailedCheck?: true;
  /** Whether its first checks, and those of its worker's earlier arrivals, are done. More can be drawn later. */
  isCleared?: true;
  isCountedUnchecked?: true;
  isHandedOut: boolean;
  /** How far computing all of it is, if that is needed. */
  review?: "running" | "done";
}

/** One result of an arrival. */
export interface Drawn {
  readonly arrival: Arrival;
  readonly leaf: ResultLeaf;
}
