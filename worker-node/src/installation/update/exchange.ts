import { describeError } from "@conun/sdk";
import type { LoadedConfig } from "../../config/load.ts";
import { workerError } from "../../errors.ts";
import { announceIntent } from "../../idle/intent.ts";
import { SCHEMA_VERSION } from "../../store/database.ts";
import { startService, stopService } from "../service/control.ts";
import { untilItWorks } from "../service/proof.ts";
import type { Service } from "../service/service.ts";
import { returnJournal } from "./journal.ts";
import type { Versions } from "./versions.ts";

/** The worker that is updated. */
export interface Updated {
  /** Its service, if that runs now; without one nothing is stopped or started. */
  readonly service: Service | undefined;
  readonly loaded: LoadedConfig;
}

export interface ExchangeOptions {
  /** Version of the program in use. */
  readonly version: string;
  /** Version of the journal that the next program writes, if that is older than ours. */
  readonly schema?: number | undefined;
  /** How long the new worker has until it works. */
  readonly seconds: number;
  readonly say: (line: string) => void;
}

/** How long a new worker has to work before it is trusted. */
const STEADY_SECONDS = 10;

/**
 * Lets the worker end in peace, puts the next version in its place and starts it. If that does not work, the one before
 * comes back, with a journal that it can read.
 *
 * @throws WorkerError UPDATE_UNDONE
 */
export async function exchange(
  versions: Versions,
  { service, loaded }: Updated,
  options: ExchangeOptions,
  signal: AbortSignal,
): Promise<void> {
  const { version, schema, seconds, say } = options;
  const begin = async (until?: AbortSignal): Promise<void> => {
    if (service === undefined) return;
    const patience = { since: Date.now(), seconds, steadySeconds: STEADY_SECONDS };
    await startService(service);
    await untilItWorks(service, loaded.stateDir, patience, until);
  };
  if (service !== undefined) {
    say("The worker is finishing its batches...");
    announceIntent(loaded.stateDir, "restart");
    await stopService(service);
  }
  try {
    signal.throwIfAborted();
    if (schema !== undefined) returnJournal(loaded.databaseFile, schema);
    versions.exchange({ version, schema: SCHEMA_VERSION });
    if (service !== undefined) say("Starting the new version...");
    await begin(signal);
    versions.keep();
  } catch (cause) {
    say("That failed: restoring the previous version...");
    if (service !== undefined) announceIntent(loaded.stateDir, "restart");
    if (service !== undefined) await stopService(service).catch(() => undefined);
    try {
      returnJournal(loaded.databaseFile, SCHEMA_VERSION);
    } catch (error) {
      // Only the new version can read what is owed.
      if (service !== undefined) await startService(service);
      throw error;
    }
    versions.undo();
    const works = await begin().then(
      () => (service === undefined ? "is back" : "is back and works"),
      (error) => `is back, but does not work either: ${describeError(error).message}`,
    );
    const message = `The new version was not kept; ${version} ${works}.`;
    const log = service === undefined ? {} : { hint: `Report it, with what the log says: ${service.log}` };
    throw workerError("UPDATE_UNDONE", message, { cause, ...log });
  }
}
