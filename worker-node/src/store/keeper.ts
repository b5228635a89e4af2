import type { DatabaseSync } from "node:sqlite";
import type { Address } from "@conun/sdk";
import type { Logger } from "pino";
import type { Config } from "../config/schema.ts";

/** Keeps a worker's database: for itself, or for all hubs that may take its place. */
export interface Keeper {
  /** The database, as soon as this worker is the one that uses it. */
  open(signal: AbortSignal): Promise<DatabaseSync>;
  /** Resolves when whoever takes over would know all that was written until now. Throws if another one did. */
  confirmed(): Promise<void>;
  /** Aborts, with the reason, when the worker has to be silent because another one may have taken over. */
  readonly lost: AbortSignal;
  /** Where seats reach the other hubs. */
  readonly neighbours: readonly string[];
  /** Whether the journal was begun just now: the files beside it may belong to one that is put back. */
  readonly isNew?: boolean;
  close(): Promise<void>;
}

export interface KeeperOptions {
  readonly path: string;
  readonly operator: Address;
  readonly config: Pick<Config, "store" | "fleet">;
  readonly log: Logger;
}
