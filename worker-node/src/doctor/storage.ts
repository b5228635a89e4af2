import { describeError } from "@conun/sdk";
import { withoutCredentials } from "@conun/sdk/internal";
import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { UPGRADE_HINT } from "@conun/sdk/internal/storage";
import type { Config } from "../config/schema.ts";
import { StorageClients } from "../runtime/storage.ts";
import { type Check, type CheckResult, fail, ok, warn } from "./check.ts";

/** Whether the storage services of the network, and those of the configuration, answer and have this worker's protocol. */
export function storageChecks({ storage }: Config, network: NetworkDefinition, signal: AbortSignal): readonly Check[] {
  const urls = [...new Set([...network.storage, ...storage.publish])].filter((url) => url.startsWith("http"));
  return urls.map((url) => ({ name: "storage", run: () => check(url, signal) }));
}

async function check(url: string, signal: AbortSignal): Promise<CheckResult[]> {
  const clients = new StorageClients();
  try {
    const mismatch = await clients.mismatchAt(url, signal);
    if (mismatch !== undefined)
      return [fail("storage", mismatch, `Its jobs are not taken until then. ${UPGRADE_HINT}`)];
    return [ok("storage", `${url} answers`)];
  } catch (error) {
    signal.throwIfAborted();
    const { message } = describeError(error);
    return [
      warn(
        "storage",
        `${withoutCredentials(url)}: ${message}`,
        "Jobs that store their program or inputs there cannot be taken while it is unreachable.",
      ),
    ];
  } finally {
    await clients.stop();
  }
}
