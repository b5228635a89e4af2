import { existsSync, realpathSync, statSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { homedir, hostname } from "node:os";
import { dirname, resolve } from "node:path";
import { isSea } from "node:sea";
import type { Engines, MemberFolder } from "@conun/network-node/internal";
import { conunPaths } from "@conun/sdk/node";
import {
  enableLinger,
  perform,
  requireReachable,
  type SystemdUnit,
  type Words,
  workerError,
} from "@conun/worker-node/internal";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { requireEngines } from "../engines.ts";
import type { StartOptions } from "../start-options.ts";
import { validatorUnit } from "./manager.ts";
import { stageOf, untilReady } from "./ready.ts";
import { folderInUnit, unitText } from "./unit.ts";

type Folders = readonly [MemberFolder, ...MemberFolder[]];

export interface StartedService {
  readonly unit: string;
  /** The command that shows its log. */
  readonly log: string;
  /** False for a user who does not linger: the service then runs only while that user is logged in. */
  readonly startsAtBoot: boolean;
  /** False while it waits for validators on other machines. */
  readonly isReady: boolean;
}

const SYSTEM_PATH = ["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"];

/**
 * Installs and starts the service that runs these validators as this user, and waits until they are ready. A service that
 * already runs as asked is not restarted.
 *
 * @throws WorkerError `SERVICE_UNAVAILABLE`, `SERVICE_FAILED`; NetworkError `ENGINE_MISSING`.
 */
export async function startService(context: Context, folders: Folders, options: StartOptions): Promise<StartedService> {
  const { out, signal } = context;
  if (context.dryRun) throw cliError("USAGE", "--service cannot be combined with --dry-run.");
  const [first] = folders;
  const network = first.genesis.name;
  const path = realpathSync(commonFolder(folders));
  const unit = validatorUnit(network);
  await unit.check();
  const before = await unit.current();
  requireOwner(first.path);
  if (before !== undefined) requireReplaceable(unit, folderInUnit(before), path, network);
  const text = unitText({
    network,
    path,
    command: commandOf(path, options),
    environment: environmentOf(options.externalEngines ? undefined : await requireEngines(context)),
    ofSystem: unit.ofSystem,
    machine: (await readFile("/etc/machine-id", "utf8").catch(() => "")).trim() || hostname(),
  });
  const isCurrent = before === text && (await stageOf(unit, first)) !== undefined;
  const startsAtBoot = unit.ofSystem || (await enableLinger());
  out.note(`starting the service ${unit.name}; its log: ${unit.log}`);
  try {
    await perform([unit.write(text), ...unit.enable(), ...(isCurrent ? [] : unit.stop()), ...unit.start()], unit.env);
    const stage = await untilReady(unit, first, signal);
    return { unit: unit.name, log: unit.log, startsAtBoot, isReady: stage === "ready" };
  } catch (error) {
    // A definition that never worked must not be retried for ever.
    if (before !== text && !signal.aborted) {
      const undo = before === undefined ? unit.remove() : [unit.write(before), ...unit.enable(), ...unit.start()];
      await perform([...unit.stop(), ...undo], unit.env).catch(() => undefined);
    }
    throw error;
  }
}

function commonFolder(folders: Folders, path: string = folders[0].path): string {
  const hasAll = path === "/" || folders.every((folder) => `${folder.path}/`.startsWith(`${path}/`));
  return hasAll ? path : commonFolder(folders, dirname(path));
}

/** Root would fill another user's folder with files that this user can no longer open. */
function requireOwner(path: string): void {
  if (statSync(path).uid === process.getuid?.()) return;
  throw workerError("SERVICE_UNAVAILABLE", `${path} belongs to another user.`, {
    hint: "Run this command as that user, without sudo, or change the folder's owner.",
  });
}

function requireReplaceable(unit: SystemdUnit, installed: string | undefined, path: string, network: string): void {
  if (installed === path || (installed !== undefined && !existsSync(installed))) return;
  const what = installed === undefined ? "was written by hand" : `runs ${installed}`;
  throw workerError("SERVICE_UNAVAILABLE", `The service ${unit.name} exists, and ${what}.`, {
    hint: `To replace it, first run \`${COMMAND} network stop ${installed ?? network}\`.`,
  });
}

function commandOf(path: string, { workers, forgers, index, externalEngines }: StartOptions): Words {
  const script = isSea() ? [] : [...process.execArgv, ...process.argv.slice(1, 2)];
  const command: Words = [process.execPath, ...script];
  requireReachable({ command }, false);
  return [
    ...command,
    "network",
    "start",
    path,
    ...(workers === undefined ? [] : [`--workers=${workers}`]),
    ...(forgers === 0 ? [] : [`--forgers=${forgers}`]),
    ...(index ? [] : ["--no-index"]),
    ...(externalEngines ? ["--external-engines"] : []),
  ];
}

/** A service inherits nothing from the shell, and must use the same folders and engines as this command. */
function environmentOf(engines: Engines | undefined): Record<string, string> {
  const { config, data, cache } = conunPaths();
  const { NODE_EXTRA_CA_CERTS } = process.env;
  const engineFolders = Object.values(engines ?? {}).map((engine) => resolve(dirname(engine)));
  return {
    HOME: homedir(),
    PATH: [...new Set([...engineFolders, ...SYSTEM_PATH])].join(":"),
    CONUN_CONFIG_DIR: resolve(config),
    CONUN_DATA_DIR: resolve(data),
    XDG_CACHE_HOME: dirname(cache),
    ...(NODE_EXTRA_CA_CERTS && { NODE_EXTRA_CA_CERTS: resolve(NODE_EXTRA_CA_CERTS) }),
  };
}
