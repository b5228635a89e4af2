import { existsSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { parseEnv } from "node:util";
import { type LoadedConfig, loadConfig } from "../../config/load.ts";
import { workerError } from "../../errors.ts";
import { perform, withoutSettings } from "../step.ts";
import { readNote } from "./note.ts";
import { GRACE_SECONDS, type Kept, type Service } from "./service.ts";
import { SYSTEM } from "./systemd-unit.ts";

const LOOK_MS = 250;
const DEBIAN_ENVIRONMENT = "/usr/lib/conun/environment";

const systemEnvironment = (): NodeJS.Dict<string> =>
  existsSync(DEBIAN_ENVIRONMENT) ? parseEnv(readFileSync(DEBIAN_ENVIRONMENT, "utf8")) : SYSTEM.environment;

/** Lets a service's worker finish or give back what it holds, and waits until it has ended. */
export async function stopService(service: Kept): Promise<void> {
  await perform(service.stop(), service.env);
  const seconds = (readNote(service)?.drainSeconds ?? GRACE_SECONDS) + GRACE_SECONDS;
  const until = Date.now() + seconds * 1000;
  while ((await service.state()).running) {
    if (Date.now() > until) {
      throw workerError("SERVICE_FAILED", `The worker has not ended within ${seconds} s.`, {
        hint: `Look at its log: ${service.log}`,
      });
    }
    await sleep(LOOK_MS);
  }
}

export async function startService(service: Service): Promise<void> {
  await perform(service.start(), service.env);
}

/** The configuration with which a service's worker runs, whatever this command was called with. */
export function configurationOf(service: Service): LoadedConfig {
  const noted = readNote(service)?.environment ?? (service.ofSystem ? systemEnvironment() : undefined);
  if (noted === undefined) return loadConfig();
  return loadConfig({ env: { ...withoutSettings(process.env), ...noted } });
}
