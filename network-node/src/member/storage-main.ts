// A validator's storage process. It ends when its standard input does, so also when the validator is killed.
import { writeFile } from "node:fs/promises";
import { createInterface } from "node:readline";
import { useFastCurve } from "@conun/cli-kit/internal/curve";
import type { GroupMember } from "@conun/sdk/internal/storage";
import { actAsValidator, type RelayNetwork, StorageError } from "@conun/sdk/internal/storage";
import { createStorageService, type StorageService } from "@conun/storage-node";
import type { Logger } from "../log.ts";
import type { FromStorage, StorageSettings, ToStorage } from "./storage-entry.ts";

const STATUS_MS = 2_000;
/** Milliseconds for a clean stop. The data folder survives any other. */
const STOP_MS = 5_000;

const plain = (_: string, value: unknown): unknown =>
  value instanceof Error || typeof value === "bigint" ? String(value) : value;
const send = (message: FromStorage): void => void process.stdout.write(`${JSON.stringify(message, plain)}\n`);
const log =
  (level: keyof Logger): Logger["info"] =>
  (message, fields) =>
    send({ kind: "log", level, message, fields });

let members: readonly GroupMember[] = [];
let network: RelayNetwork | undefined;
let isOpen = false;
let own: StorageSettings | undefined;

/** Validators of a closed network serve this process only as one of them. */
function authenticate(): void {
  if (own?.group.key === undefined) return;
  const gateway = own.gatewayUrl === undefined ? [] : [{ account: own.group.self, url: own.gatewayUrl }];
  actAsValidator(own.group.key, [...members, ...gateway]);
}

async function start({ group, gatewayUrl: _, ...settings }: StorageSettings): Promise<StorageService> {
  // Where memory runs out, Linux then ends this process rather than consensus.
  if (process.platform === "linux") await writeFile("/proc/self/oom_score_adj", "1000").catch(() => undefined);
  const logger = { debug: log("debug"), info: log("debug"), warn: log("warn") };
  // This entry of the SDK takes long to load, so only where a proxy may be set.
  if (Object.keys(process.env).some((name) => /_proxy$/i.test(name))) {
    await (await import("@conun/sdk/node")).useProxy({ onProblem: logger.warn });
  }
  await useFastCurve();
  const relay = network && (() => network as RelayNetwork);
  const membership = { ...group, members: () => members, isOpenNetwork: () => isOpen };
  const service = createStorageService({ ...settings, group: membership, relay, logger });
  await service.start();
  const report = (): void => send({ kind: "status", group: service.group });
  report();
  setInterval(report, STATUS_MS);
  send({ kind: "started", peerId: service.peerId, keeper: service.keeper });
  return service;
}

async function serve(): Promise<void> {
  let service: StorageService | undefined;
  for await (const line of createInterface(process.stdin)) {
    const message = JSON.parse(line) as ToStorage;
    if (message.kind === "members") {
      members = message.members;
      authenticate();
    } else if (message.kind === "network") network = message.network;
    else if (message.kind === "access") isOpen = message.isOpen;
    else if (message.kind === "start") {
      own = message.settings;
      authenticate();
      service = await start(own);
    } else {
      await service?.collect().then(
        () => send({ kind: "collected" }),
        (error: unknown) => send({ kind: "collected", error: String(error) }),
      );
    }
  }
  setTimeout(() => process.exit(1), STOP_MS);
  await service?.stop();
}

// Nobody reads after the validator was killed.
process.stdout.on("error", () => undefined);
// A service manager signals the whole process tree, and the validator then ends its parts in order.
for (const signal of ["SIGTERM", "SIGINT", "SIGBREAK"]) process.on(signal, () => undefined);
serve().then(
  () => process.exit(0),
  (error: unknown) => {
    const known = error instanceof StorageError ? { code: error.code, hint: error.hint } : {};
    send({ kind: "failed", message: error instanceof Error ? error.message : String(error), ...known });
    process.stdout.write("", () => process.exit(1));
  },
);
