import { setTimeout as sleep } from "node:timers/promises";
import type { StorageService } from "@conun/sdk/storage";
import { createStorageService } from "@conun/storage-node";
import { dataPath, type MemberFolder, writeKeys } from "../folder/folder.ts";
import { accountOf, type Keys } from "../folder/keys.ts";
import { portsOf, urlOf } from "../folder/settings.ts";
import type { Logger } from "../log.ts";
import { isWebAddress } from "./client.ts";
import { fetchKeeperKey } from "./keeper-key.ts";
import type { Roster } from "./roster.ts";
import type { Running } from "./supervise.ts";

/** A member's storage service, which keeps copies with those of the others; people reach it through the gateway. */
export interface Storage extends Running {
  readonly service: StorageService;
}

/** Milliseconds between two tries of a newcomer to get the key for receipts. */
const KEY_MS = 3_000;

/** Resolves when a newcomer has its seat, and has been given the key for receipts. */
async function getKeeperKey(folder: MemberFolder, roster: Roster, signal: AbortSignal): Promise<void> {
  const keys: Keys = folder.keys;
  const self = accountOf(keys);
  while (keys.keeper === undefined) {
    await sleep(KEY_MS, undefined, { signal });
    const others = roster.seats.filter(({ account }) => account !== self);
    if (others.length < roster.seats.length) keys.keeper = await fetchKeeperKey(keys, others, signal);
  }
  await writeKeys(folder, true);
}

export async function startStorage(folder: MemberFolder, roster: Roster, logger: Logger): Promise<Storage> {
  const { settings, keys } = folder;
  const members = () =>
    roster.seats.flatMap(({ account, url }) => (isWebAddress(url) ? [{ account, url: `${url}/storage` }] : []));
  const service = createStorageService({
    dataDir: dataPath(folder, "storage"),
    httpPort: portsOf(settings).storage,
    publicUrl: `${urlOf(settings)}/storage`,
    quotaBytes: settings.storage_gib * 2 ** 30,
    group: { self: accountOf(keys), key: keys.account, keeperKey: keys.keeper, members },
    logger: { ...logger, info: logger.debug },
  });
  await service.start();
  const ending = new AbortController();
  const lost = new Promise((resolve) => {
    if (keys.keeper !== undefined) return;
    const reason = new Error("it has received the validators' storage attester key, and signs receipts from now on");
    getKeeperKey(folder, roster, ending.signal).then(() => resolve(reason), resolve);
  });
  const stop = (): Promise<void> => {
    ending.abort();
    return service.stop();
  };
  return { service, lost, stop };
}
