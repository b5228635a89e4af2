import type { Retention, StorageLogger } from "@conun/sdk/internal/storage";

/** Reports nothing. */
export const silent: StorageLogger = { debug: () => {}, info: () => {}, warn: () => {} };

export const DEFAULT_QUOTA: number = 10 * 2 ** 30;

/** Seconds for which content stays that nobody has pinned. */
export const UNPINNED_SECONDS = 3600;

/** What the parts of a node go by: its options, with the usual values filled in. */
export interface NodeSettings {
  /** Folder of the block files; null keeps them in memory. */
  readonly folder: string | null;
  readonly quotaBytes: number;
  readonly retention: Retention;
  readonly collectEvery: number;
  readonly logger: StorageLogger;
  readonly now: () => number;
  /** Called when a block does not fit any more: may free space. */
  readonly makeRoom: () => Promise<void>;
}

const KEPT_SECONDS = 30 * 86_400;

/** Seconds for which outputs are kept where nobody has said until when, by the longest time that a pin may ask for. */
export function keptSeconds(maxSeconds: number | null | undefined): number {
  return Math.min(KEPT_SECONDS, maxSeconds ?? KEPT_SECONDS);
}
