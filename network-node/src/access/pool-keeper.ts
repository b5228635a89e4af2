import { type Address, addPoolMember, type Client, createPool, getPoolMembers, removePoolMember } from "@conun/sdk";
import type { Access } from "./access.ts";
import { directoryOf } from "./directory.ts";
import { isActiveMachine } from "./ledger.ts";
import { sendRecord } from "./records.ts";

const ROUND_MS = 1_000;
/** The pool is also compared after this time, since a member can leave it. */
const RECHECK_MS = 60_000;
const RETRY_MS = 5_000;
/** Owners that one transaction adds or removes. */
const OWNERS_AT_ONCE = 100;

interface KeeperParts {
  readonly access: Access;
  /** This validator's account. */
  readonly self: string;
  /** Signs with that account. */
  readonly connect: () => Promise<Client>;
  readonly onError?: ((error: unknown) => void) | undefined;
}

/** Sends the next transaction that the pool needs. @returns Whether it needs none. */
async function reconcile({ access, connect }: KeeperParts, name: string): Promise<boolean> {
  const { pool, machines, formerMachines } = await directoryOf(access);
  // The validator's one transaction queue, on the current market. A network gets a pool only if its market can have one.
  const client: Client = { ...(await connect()), deployment: access.deployment };
  if (pool === undefined) {
    await createPool(client, { name });
    return false;
  }
  const members = (await getPoolMembers(client, { pool: pool.id })).map((owner) => owner.toLowerCase() as Address);
  const going = formerMachines.map(({ owner }) => owner).filter((owner) => members.includes(owner));
  const coming = machines.map(({ owner }) => owner).filter((owner) => !members.includes(owner));
  if (going.length > 0) await removePoolMember(client, { pool: pool.id, owner: going.slice(0, OWNERS_AT_ONCE) });
  else if (coming.length > 0) await addPoolMember(client, { pool: pool.id, owner: coming.slice(0, OWNERS_AT_ONCE) });
  return going.length + coming.length === 0;
}

/**
 * Keeps the network's pool in step with the ledger, if this validator manages it: creates it on each market, adds the
 * machines that join, and removes those that lose their place. Members that were added by hand stay.
 */
export function keepPool(parts: KeeperParts): { stop(): void } {
  const { access, connect, onError } = parts;
  const self = parts.self.toLowerCase();
  let settled = { wanted: "", until: 0 };
  let isBusy = false;
  let isStopped = false;

  const round = async (): Promise<void> => {
    const { pool, machines, validators } = access.ledger.state;
    if (pool === undefined || !access.wasRead) return;
    // The longest-serving validator takes over from a manager that has left.
    const [manager] = validators.has(pool.manager) ? [pool.manager] : validators;
    if (manager !== self) return;
    const active = [...machines.values()].filter((machine) => isActiveMachine(machine, access.now()));
    const wanted = [access.deployment.market, pool.manager, ...active.map(({ owner }) => owner)].join();
    if ((wanted === settled.wanted && performance.now() < settled.until) || !(await access.sync())) return;
    settled = { wanted, until: performance.now() + RETRY_MS };
    if (pool.manager !== self) await sendRecord(await connect(), { kind: "pool", pool: pool.name, manager });
    else settled.until = (await reconcile(parts, pool.name)) ? performance.now() + RECHECK_MS : 0;
  };
  const timer = setInterval(() => {
    if (isBusy) return;
    isBusy = true;
    void round()
      .catch((error: unknown) => isStopped || onError?.(error))
      .finally(() => {
        isBusy = false;
      });
  }, ROUND_MS).unref();
  return {
    stop() {
      isStopped = true;
      clearInterval(timer);
    },
  };
}
