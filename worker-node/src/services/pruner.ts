import type { DatabaseSync } from "node:sqlite";
import { describeError } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../component.ts";
import { pruneJournal } from "../store/prune.ts";
import type { Service, Shared } from "./service.ts";

const EVERY_MS = 3_600_000;

/** Prunes the journal once an hour. */
export class Pruner
  extends Component<Pick<Shared, "log" | "market"> & { readonly database: DatabaseSync }>
  implements Service
{
  /** Not at the start: a worker that was off for months first books its last disputes again, and would count them twice. */
  #dueAt = steadyNow() + EVERY_MS;

  round(): void {
    if (steadyNow() < this.#dueAt) return;
    this.#dueAt = steadyNow() + EVERY_MS;
    const { database, log, market } = this.parts;
    try {
      pruneJournal(database, (job) => market.job(job) !== undefined, Math.floor(Date.now() / 1000));
    } catch (error) {
      log.warn({ error: describeError(error) }, "the journal was not pruned; trying again in an hour");
    }
  }
}
