import { setTimeout as sleep } from "node:timers/promises";
import { dataPath, type MemberFolder, writeKeys } from "../folder/folder.ts";
import { accountOf, type Keys } from "../folder/keys.ts";
import { portsOf, urlOf } from "../folder/settings.ts";
import { isWebAddress, ownGatewayOf } from "./client.ts";
import { fetchKeeperKey } from "./keeper-key.ts";
import type { Roster } from "./roster.ts";
import { type StorageProcess, type StorageProcessOptions, startStorageProcess } from "./storage-process.ts";
import { PlannedRestart } from "./supervise.ts";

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

/** Starts a member's storage service, which keeps copies with those of the others; people reach it through the gateway. */
export async function startStorage(
  folder: MemberFolder,
  roster: Roster,
  options: Omit<StorageProcessOptions, "members">,
): Promise<StorageProcess> {
  const { settings, keys } = folder;
  const members = () =>
    roster.seats.flatMap(({ account, url }) => (isWebAddress(url) ? [{ account, url: `${url}/storage` }] : []));
  const child = await startStorageProcess(
    {
      dataDir: dataPath(folder, "storage"),
      httpPort: portsOf(settings).storage,
      publicUrl: `${urlOf(settings)}/storage`,
      gatewayUrl: ownGatewayOf(folder),
      quotaBytes: settings.storage_gib * 2 ** 30,
      group: { self: accountOf(keys), key: keys.account, keeperKey: keys.keeper },
    },
    { ...options, members },
  );
  const ending = new AbortController();
  const lost = new Promise((resolve) => {
    void child.lost.then(resolve);
    if (keys.keeper !== undefined) return;
    const reason = "it has received the validators' storage attester key, and signs receipts from now on";
    getKeeperKey(folder, roster, ending.signal).then(() => resolve(new PlannedRestart(reason)), resolve);
  });
  const stop = (): Promise<void> => {
    ending.abort();
    return child.stop();
  };
  return { ...child, lost, stop };
}
