import type { AbortOptions } from "../storage/storage.ts";

export interface CheckpointName {
  /** A hash of the task's program and input, in hexadecimal. */
  readonly name: string;
  /** The key of a private program. */
  readonly secret: string | undefined;
}

/** `progress` is the running time at a copy's save, in seconds. */
export interface LocalCheckpoint extends CheckpointName {
  readonly path: string;
  readonly progress: number;
}

/** Asks for the newest copy whose progress lies between two values. */
export interface CheckpointRequest extends CheckpointName, AbortOptions {
  readonly after: number;
  readonly before: number;
  readonly path: string;
}

/** Where other machines find the copies of one task's checkpoint. */
export interface CheckpointStore {
  /** Set while it is known to have no copy of the task, which saves short tasks the search. */
  readonly isEmpty?: boolean;
  /** @returns Whether a copy was downloaded. */
  fetch(request: CheckpointRequest): Promise<boolean>;
  /** The file is uploaded when that is due. A newer copy may replace it at any time. */
  offer(copy: LocalCheckpoint): void;
  /** Uploads the offered copy now. It never rejects. */
  flush(): Promise<void>;
}
