import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { confirm, hasTerminal, pairs, variableOf } from "@conun/cli-kit/internal";
import { workerError } from "../errors.ts";
import { isSavedSeat } from "../fleet/saved-code.ts";
import { announceIntent } from "../idle/intent.ts";
import { typed } from "../installation/commands.ts";
import { DEBIAN_UNIT, thisProgram } from "../installation/program.ts";
import { requireReachable } from "../installation/reach.ts";
import { configurationOf, startService, stopService } from "../installation/service/control.ts";
import { environmentOf } from "../installation/service/environment.ts";
import { digestOf, readNote, writeNote } from "../installation/service/note.ts";
import { untilItWorks } from "../installation/service/proof.ts";
import type { Definition, Service } from "../installation/service/service.ts";
import { serviceFor, services } from "../installation/service/services.ts";
import { SYSTEM } from "../installation/service/systemd-unit.ts";
import { described, perform } from "../installation/step.ts";
import { installCopy, programForService } from "../installation/windows/installed-copy.ts";
import { updateOlderCopy } from "../installation/windows/update-copy.ts";
import { leftOpen } from "../services/status/left-open.ts";
import { readStatus } from "../services/status/status-file.ts";
import type { CommandContext } from "./context.ts";
import { hasOperator } from "./operator.ts";
import { nextSteps, startsBy } from "./service-advice.ts";
import { passwordFileFor } from "./service-password.ts";
import { localState } from "./status.ts";

export interface Which {
  readonly system?: boolean;
}

export interface InstallOptions extends Which {
  readonly dryRun?: boolean;
  readonly drainSeconds: number;
}

/** How long a worker that was just started is watched, to tell at once what is wrong. */
const WATCHED = { seconds: 30, steadySeconds: 3 };

/** Makes the worker a service of this system, and starts it if it has a key. */
export async function serviceInstall(context: CommandContext, options: InstallOptions): Promise<void> {
  const { out, loaded } = context;
  const { system = false, dryRun = false, drainSeconds } = options;
  const program = programForService();
  const service = serviceFor({ system });
  if (system && existsSync(DEBIAN_UNIT)) throw packaged();
  requireReachable(program, system);
  if (dryRun) {
    const environment = system ? SYSTEM.environment : environmentOf(loaded);
    const steps = [...service.install({ program, environment, drainSeconds }), ...service.start()];
    out.result({ steps }, described(steps));
    return;
  }
  requireRoot(service);
  await service.check();
  const environment = system ? SYSTEM.environment : await environmentWithPassword(context);
  await updateOlderCopy(out.note);
  await installCopy();
  await define(context, service, { program, environment, drainSeconds });
  await startAndReport(context, service);
}

/** Starts an installed service if it can run, and prints the command's result. */
export async function startAndReport(context: CommandContext, service: Service): Promise<void> {
  const obstacle = await startIfReady(context, service);
  const { running, detail } = await service.state();
  const head = `The worker is ${service.title}: ${startsBy(service)}. Now: ${obstacle ?? detail}.`;
  context.out.result(
    { service: service.title, running, detail },
    [head, "", ...nextSteps(service, running)].join("\n"),
  );
}

async function environmentWithPassword({ loaded }: CommandContext): Promise<Record<string, string>> {
  const file = isSavedSeat(loaded) ? undefined : await passwordFileFor(loaded);
  const variable = variableOf(["key", "password_file"]);
  return { ...environmentOf(loaded), ...(file === undefined ? {} : { [variable]: resolve(file) }) };
}

/** Writes a service's definition, unless it stands there already. */
export async function define(context: CommandContext, service: Service, definition: Definition): Promise<void> {
  const steps = service.install(definition);
  const isOurs = await isUntouched(service);
  if (isOurs && readNote(service)?.wanted === digestOf(steps)) return;
  if (!isOurs) await requireConsent(context, service);
  await stopForRestart(context, service);
  await perform(steps, service.env);
  await writeNote(service, definition);
}

/** Stops a worker that is running. It keeps its claims. */
export async function stopForRestart({ out }: CommandContext, service: Service): Promise<void> {
  if (!(await service.state()).running) return;
  out.note("The worker is finishing its batches, and will restart...");
  announceIntent(configurationOf(service).stateDir, "restart");
  await stopService(service);
}

/** @returns Why it was not started; undefined if it runs. Throws SERVICE_FAILED if it ends at once. */
async function startIfReady(context: CommandContext, service: Service): Promise<string | undefined> {
  if ((await service.state()).running) return undefined;
  const loaded = configurationOf(service);
  if (!hasOperator(loaded) && !isSavedSeat(loaded)) return "not started, it has no key yet";
  const other = await localState({ ...context, loaded });
  if (other.running)
    return `not started, because a worker is already running as process ${other.pid ?? "unknown"}: stop that first`;
  const since = Date.now();
  await startService(service);
  try {
    await untilItWorks(service, loaded.stateDir, { ...WATCHED, since }, context.signal);
  } catch (error) {
    if (!(await service.state()).running) throw error;
    return "started, but it has not reported ready yet";
  }
  return undefined;
}

/** Stops the worker and removes its service. */
export async function serviceUninstall(context: CommandContext, { system }: Which): Promise<void> {
  const service = await installed(system);
  if (service.ofSystem && existsSync(DEBIAN_UNIT)) throw packaged();
  if (!(await isUntouched(service))) await requireConsent(context, service);
  const open = await stopped(service);
  await perform([...service.uninstall(), { remove: service.noteFile }], service.env);
  context.out.result(
    { removed: service.title, open },
    ["The service is removed; keys and journal stay.", ...open].join("\n"),
  );
}

export async function serviceStart(context: CommandContext, { system }: Which): Promise<void> {
  const service = await installed(system);
  const obstacle = await startIfReady(context, service);
  const { running, detail } = await service.state();
  if (!running) throw workerError("SERVICE_FAILED", `The worker was ${obstacle ?? detail}.`);
  context.out.result({ service: service.title, running }, `The worker was ${obstacle ?? "started, and is working"}.`);
}

export async function serviceStop({ out }: CommandContext, { system }: Which): Promise<void> {
  const service = await installed(system);
  const open = await stopped(service);
  out.result({ service: service.title, running: false, open }, ["The worker is stopped.", ...open].join("\n"));
}

export async function serviceStatus({ out }: CommandContext): Promise<void> {
  const found = [];
  for (const service of services()) {
    if ((await service.current()) === undefined) continue;
    const changed = readNote(service) !== undefined && !(await isUntouched(service));
    found.push({ service: service.title, ...(await service.state()), changed, log: service.log });
  }
  const text = found.map(({ service, detail, changed, log }) =>
    pairs([
      ["service", service],
      ["state", detail],
      ["definition", changed ? "changed by hand" : undefined],
      ["log", log],
    ]),
  );
  const none = "There is no service. `conun-worker service install` makes one.";
  out.result({ services: found }, text.length === 0 ? none : text.join("\n\n"));
}

/** Stops a service. @returns What stays open meanwhile, and until when it has to run again. */
async function stopped(service: Service): Promise<readonly string[]> {
  await stopService(service);
  const status = readStatus(configurationOf(service).stateDir);
  return status === undefined ? [] : leftOpen(status);
}

/** The user's service, or else the system's. */
async function installed(system: boolean | undefined): Promise<Service> {
  for (const service of system === true ? [serviceFor({ system })] : services()) {
    if ((await service.current()) === undefined) continue;
    requireRoot(service);
    return service;
  }
  throw workerError("SERVICE_UNAVAILABLE", "There is no such service.", {
    hint: "Make one with `conun-worker service install`.",
  });
}

/** Whether a service is as we left it, or not there. */
export async function isUntouched(service: Service): Promise<boolean> {
  const held = await service.current();
  return held === undefined || readNote(service)?.held === digestOf(held);
}

async function requireConsent({ signal, yes }: CommandContext, { title }: Service): Promise<void> {
  const message = `There is ${title} already that was written or changed by hand.`;
  if (yes || (hasTerminal() && (await confirm(`${message} Replace or remove it?`, false, { signal })))) return;
  throw workerError("SERVICE_CHANGED", message);
}

function requireRoot({ ofSystem }: Service): void {
  if (!ofSystem || process.getuid?.() === 0) return;
  throw workerError("SERVICE_UNAVAILABLE", "Only root may change a service of the system.", {
    hint: `Call this with sudo: sudo ${typed(thisProgram().command)} service ...`,
  });
}

const packaged = (): Error =>
  workerError("SERVICE_UNAVAILABLE", "The Debian package has installed its own service.", {
    hint: "Use that one: sudo conun-worker-service init, then sudo systemctl enable --now conun-worker.",
  });
