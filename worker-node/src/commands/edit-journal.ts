import type { DatabaseSync } from "node:sqlite";
import { NOBODY } from "@conun/sdk";
import { workerError } from "../errors.ts";
import { createLog } from "../log.ts";
import { openKeeper } from "../store/open-keeper.ts";
import type { CommandContext } from "./context.ts";
import { hasOperator, operatorAddress } from "./operator.ts";

/** Beyond the time after which a dead hub is taken to be dead. */
const SLACK_MS = 5_000;

/**
 * Changes what a worker stores while it does not run; for all hubs where they share it.
 *
 * @throws WorkerError `WORKER_LOCKED` while another hub is active.
 */
export async function editJournal(
  { loaded, signal }: CommandContext,
  edit: (database: DatabaseSync) => void,
): Promise<void> {
  const { config, databaseFile: path } = loaded;
  const operator = hasOperator(loaded) ? await operatorAddress(loaded) : NOBODY;
  const keeper = await openKeeper({ path, operator, config, log: createLog("silent") });
  const patience = AbortSignal.timeout(config.store.takeover_seconds * 1000 + SLACK_MS);
  try {
    edit(await keeper.open(AbortSignal.any([signal, patience])));
  } catch (error) {
    if (!patience.aborted) throw error;
    throw workerError(
      "WORKER_LOCKED",
      "Another fleet coordinator is active with this operator key, or PostgreSQL does not answer.",
    );
  } finally {
    await keeper.close();
  }
}
