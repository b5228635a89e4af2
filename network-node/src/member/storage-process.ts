import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import type { GroupMember, GroupStatus, RelayNetwork, StorageService } from "@conun/sdk/internal/storage";
import { storageError } from "@conun/sdk/internal/storage";
import { httpStorage } from "@conun/sdk/storage";
import type { Guard } from "../engines/process.ts";
import type { Logger } from "../log.ts";
import { type FromStorage, type StorageSettings, storageArguments, type ToStorage } from "./storage-entry.ts";
import type { Running } from "./supervise.ts";

export interface StorageProcessOptions {
  readonly members: () => readonly GroupMember[];
  /** How its relay reaches the chain. The deployment changes with an upgrade. */
  readonly network?: (() => RelayNetwork) | undefined;
  /** Whether the network is known to be open, so that storage allowances apply. */
  readonly isOpen?: (() => boolean) | undefined;
  readonly guard?: Guard | undefined;
  readonly logger: Logger;
  /** Ends the start. */
  readonly signal: AbortSignal;
}

/** A storage service in a child process. */
export interface StorageProcess extends Running {
  readonly pid: number | undefined;
  /** Stands for the service in this process. Its `group` is up to two seconds old. */
  readonly service: StorageService;
}

/** Milliseconds between two looks at the list of members and at the process. */
const TICK_MS = 250;
/** Ticks without a status after which the process counts as hung. Ticks, so that a suspended machine is no reason. */
const SILENT_TICKS = 120_000 / TICK_MS;
const STOP_MS = 10_000;

/** Starts the process, and resolves when it listens. Throws StorageError with the reason if it does not. */
export async function startStorageProcess(
  settings: StorageSettings,
  { members, network, isOpen, guard, logger, signal }: StorageProcessOptions,
): Promise<StorageProcess> {
  signal.throwIfAborted();
  // A group of its own: the terminal's ctrl-C is for the validator.
  const child = spawn(process.execPath, storageArguments(), {
    detached: process.platform !== "win32",
    windowsHide: true,
  });
  guard?.(child, "SIGKILL");
  const send = (message: ToStorage): void => void child.stdin.write(`${JSON.stringify(message)}\n`);
  child.stdin.on("error", () => undefined); // its end is reported below

  let failure: Error | undefined;
  let lastWords = "";
  createInterface(child.stderr).on("line", (line) => {
    if (/^\w*Error\b|^FATAL/.test(line)) lastWords = line.slice(0, 300);
  });
  const lost = new Promise<string>((resolve) => {
    child.once("error", (error) => resolve(error.message));
    child.once("close", (code, killer) => resolve(killer ?? `exit code ${code}`));
  }).then(
    (how) =>
      failure ?? storageError("STORAGE_UNREACHABLE", `The storage process has ended (${how}). ${lastWords}`.trim()),
  );
  const unlessLost = <T>(work: Promise<T>): Promise<T> =>
    Promise.race([work, lost.then((error) => Promise.reject(error))]);

  const started = Promise.withResolvers<Extract<FromStorage, { kind: "started" }>>();
  const collecting: ((error: string | undefined) => void)[] = [];
  let group: GroupStatus | undefined;
  let silence = 0;
  createInterface(child.stdout).on("line", (line) => {
    const message = parse(line);
    silence = 0;
    if (message.kind === "status") group = message.group;
    else if (message.kind === "log") logger[message.level](message.message, message.fields);
    else if (message.kind === "started") started.resolve(message);
    else if (message.kind === "collected") collecting.shift()?.(message.error);
    else failure = storageError(message.code ?? "STORAGE_UNREACHABLE", message.message, undefined, message.hint);
  });

  const sent = new Map<ToStorage["kind"], string>();
  const sendChange = (message: ToStorage): void => {
    const text = JSON.stringify(message);
    if (sent.get(message.kind) !== text) send(message);
    sent.set(message.kind, text);
  };
  const tick = (): void => {
    sendChange({ kind: "members", members: members() });
    if (network !== undefined) sendChange({ kind: "network", network: network() });
    sendChange({ kind: "access", isOpen: isOpen?.() === true });
    if (group === undefined || ++silence < SILENT_TICKS) return;
    failure = storageError("STORAGE_TIMEOUT", "The storage process has stopped answering.");
    child.kill("SIGKILL");
  };
  tick();
  send({ kind: "start", settings });
  const ticking = setInterval(tick, TICK_MS);
  void lost.then(() => clearInterval(ticking));

  const stop = async (): Promise<void> => {
    child.stdin.end();
    const force = setTimeout(() => child.kill("SIGKILL"), STOP_MS);
    await lost;
    clearTimeout(force);
  };
  const giveUp = (): void => {
    failure = signal.reason;
    child.kill("SIGKILL");
  };
  signal.addEventListener("abort", giveUp);
  const { peerId, keeper } = await unlessLost(started.promise).finally(() =>
    signal.removeEventListener("abort", giveUp),
  );
  const service: StorageService = {
    ...{ url: settings.publicUrl, multiaddrs: [], peerId, keeper, stop },
    storage: httpStorage({ url: `http://127.0.0.1:${settings.httpPort}` }),
    get group() {
      return group;
    },
    // Its supervisor starts it again after a stop.
    start: async () => undefined,
    async collect() {
      send({ kind: "collect" });
      const error = await unlessLost(new Promise<string | undefined>((resolve) => collecting.push(resolve)));
      if (error !== undefined) throw storageError("STORAGE_UNREACHABLE", error);
    },
  };
  return { pid: child.pid, service, lost, stop };
}

/** A killed process leaves half a line, and a library may print one of its own. */
function parse(line: string): FromStorage {
  try {
    const message = JSON.parse(line) as FromStorage;
    if (typeof message.kind === "string") return message;
  } catch {
    // It is logged as it is.
  }
  return { kind: "log", level: "debug", message: line, fields: {} };
}
