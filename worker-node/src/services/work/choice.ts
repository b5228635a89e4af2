import type { Pick as Slot } from "../../strategy/pick.ts";
import type { Mode } from "../../strategy/timing.ts";

/** Batches of one job to begin, and how. */
export interface Choice {
  readonly mode: Mode;
  readonly isLong: boolean;
  readonly slots: readonly Slot[];
  /** Whether no other worker is expected to claim a batch. */
  readonly isDealt?: ((batch: bigint) => boolean) | undefined;
}
