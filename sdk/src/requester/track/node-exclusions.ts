import type { Address } from "../../protocol/primitives.ts";

/** A node of a public fleet that its coordinator has excluded for a wrong answer, possibly in another job. */
export interface ExcludedNode {
  /** Its pseudonym in the job, as in `TaskResult.node`. */
  readonly node: string;
  /** The operator that revealed its results. */
  readonly coordinator: Address;
  /** Unix seconds. */
  readonly excludedAt: number;
  /** The tasks whose results it computed, in ascending order. They may be wrong. */
  readonly tasks: readonly number[];
}

export interface NodeExclusions {
  readonly nodes: readonly ExcludedNode[];
  /** Coordinators whose list of excluded nodes no storage service of the job has. Nothing is known of their nodes. */
  readonly unlisted: readonly Address[];
}
