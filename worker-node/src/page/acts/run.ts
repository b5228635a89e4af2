import { setTimeout as sleep } from "node:timers/promises";
import { isOwn } from "@conun/cli-kit/internal";
import { ConunError, failure } from "@conun/sdk";
import type { CommandContext } from "../../commands/context.ts";
import { fleetCommand } from "../../commands/fleet.ts";
import { isUntouched, serviceInstall, serviceUninstall } from "../../commands/service.ts";
import { localState } from "../../commands/status.ts";
import { changeConfig } from "../../config/edit.ts";
import { type LoadedConfig, loadAgain } from "../../config/load.ts";
import { workerError } from "../../errors.ts";
import { announceIntent } from "../../idle/intent.ts";
import { keptAlone, startAlone } from "../../installation/service/alone.ts";
import { startService, stopService } from "../../installation/service/control.ts";
import { readNote } from "../../installation/service/note.ts";
import { ownService } from "../../installation/service/own-service.ts";
import { untilItWorks } from "../../installation/service/proof.ts";
import { serviceFor } from "../../installation/service/services.ts";
import { lanAddress, outerAddresses } from "../../phones/address.ts";
import { lockHolder } from "../../store/lock.ts";

const DRAIN_SECONDS = 30;
const WATCHED = { seconds: 120, steadySeconds: 1 } as const;
const LOOK_MS = 250;

/**
 * Starts the worker, or the seat, so that it outlives the page.
 *
 * @throws WorkerError `SERVICE_UNAVAILABLE` if it runs now, and cannot be started with the machine.
 */
export async function start(given: CommandContext, { withMachine }: { readonly withMachine: boolean }): Promise<void> {
  if (await runs(given)) return;
  const context = { ...given, loaded: await withOwnAddress(given.loaded) };
  const { loaded, signal } = context;
  const alone = keptAlone(loaded.stateDir);
  // One that waits to start its worker again would do so with the configuration of then.
  if ((await alone.state()).running) await stopService(alone);
  const refused = await (withMachine ? install(context) : uninstall(context));
  if (withMachine && refused === undefined) return;
  const since = Date.now();
  await startAlone(loaded);
  await untilItWorks(alone, loaded.stateDir, { ...WATCHED, since }, signal);
  if (refused !== undefined) throw refused;
}

/**
 * Restarts a running worker, which keeps its claims.
 *
 * @throws WorkerError `WORKER_LOCKED` if somebody else has started it, perhaps with flags or a password that the page lacks.
 */
export async function restart(context: CommandContext): Promise<void> {
  const { loaded, signal } = context;
  const service = ownService(loaded);
  const kept = service !== undefined && (await service.state()).running ? service : keptAlone(loaded.stateDir);
  if (!(await kept.state()).running) {
    if (await runs(context)) throw elsewhere((await localState(context)).pid);
    return;
  }
  announceIntent(loaded.stateDir, "restart");
  await stopService(kept);
  const since = Date.now();
  await (kept === service ? startService(service) : startAlone(loaded));
  await untilItWorks(kept, loaded.stateDir, { ...WATCHED, since }, signal);
}

/** Whether the worker runs; on a machine without a key, the seat. */
async function runs(context: CommandContext): Promise<boolean> {
  const { running, operator, seat } = await localState(context);
  return operator === undefined ? seat !== undefined : running;
}

/** @returns Why this machine has no service for it. */
async function install(context: CommandContext): Promise<Error | undefined> {
  try {
    const service = serviceFor({});
    const isAnothers = readNote(service) !== undefined && ownService(context.loaded) === undefined;
    if (isAnothers || !(await isUntouched(service))) {
      return workerError("SERVICE_UNAVAILABLE", `There is ${service.title} already, which this page did not make.`);
    }
    await serviceInstall(context, { drainSeconds: DRAIN_SECONDS });
    return undefined;
  } catch (error) {
    if (error instanceof ConunError && error.code === "SERVICE_UNAVAILABLE") return error;
    throw error;
  }
}

/** Removes the service that starts it with the machine. One that somebody has changed by hand is theirs. */
export async function uninstall(context: CommandContext): Promise<undefined> {
  const service = ownService(context.loaded);
  if (service !== undefined && (await isUntouched(service))) await serviceUninstall(context, {});
  return undefined;
}

/** A hub listens where seats reach it; its router may have given it another address since. */
async function withOwnAddress(loaded: LoadedConfig): Promise<LoadedConfig> {
  const named = loaded.values.fleet?.host;
  const isGood =
    named !== undefined &&
    (isOwn(named) || !/^[\d.]+$/.test(named) || named === "0.0.0.0" || outerAddresses().includes(named));
  const host = lanAddress();
  if (!loaded.config.fleet.enabled || isGood || host === undefined || loaded.file === undefined) return loaded;
  await changeConfig(loaded.file, { "fleet.host": host });
  return loadAgain(loaded);
}

/** Has it finish or give back what it holds, and waits for its end, whoever has started it. */
export async function stop(context: CommandContext): Promise<void> {
  const { loaded, signal } = context;
  for (const kept of [keptAlone(loaded.stateDir), ownService(loaded)]) {
    if (kept !== undefined && (await kept.state()).running) await stopService(kept);
  }
  if (!(await runs(context))) return;
  const { operator, pid: worker } = await localState(context);
  const pid = operator === undefined ? lockHolder(loaded.stateDir, "seat") : worker;
  // Windows has no signal that asks: it would end the worker with all that it holds.
  if (pid === undefined || process.platform === "win32") throw elsewhere(pid);
  process.kill(pid, "SIGTERM");
  for (const until = Date.now() + 2 * DRAIN_SECONDS * 1000; await runs(context);) {
    if (Date.now() > until) throw elsewhere(pid);
    await sleep(LOOK_MS, undefined, { signal });
  }
}

const elsewhere = (pid: number | undefined): Error =>
  workerError("WORKER_LOCKED", `Process ${pid ?? "unknown"} runs the worker, and the page did not start it.`);

/** `fleet --new-code`, between a stop and a start. */
export function newCode(context: CommandContext): Promise<void> {
  return whileStopped(context, () => fleetCommand(context, { days: 1, newCode: true }));
}

/** Where a hub can be told to listen. By itself it takes none that the internet may reach. */
export const hubAddresses = (): readonly string[] => [...outerAddresses(), "127.0.0.1"];

/** Has the hub listen at the address that its owner chose. */
export async function listenAt(context: CommandContext, { host }: { readonly host: string }): Promise<void> {
  const { file } = context.loaded;
  if (file === undefined) throw workerError("USAGE", "There is no configuration file to keep the address in.");
  if (!hubAddresses().includes(host)) throw failure("ARGUMENT_INVALID", `This machine has no address ${host}.`);
  const change = () => changeConfig(file, { "fleet.host": host });
  await ((await runs(context)) ? whileStopped(context, change) : change());
}

async function whileStopped(context: CommandContext, change: () => Promise<unknown>): Promise<void> {
  const withMachine = ownService(context.loaded) !== undefined;
  await stop(context);
  try {
    await change();
  } finally {
    await start({ ...context, loaded: loadAgain(context.loaded) }, { withMachine });
  }
}
