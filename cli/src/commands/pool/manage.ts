import {
  type Address,
  acceptPool,
  addPoolMember,
  type Client,
  createPool,
  failure,
  findPool,
  getAccount,
  getOwnerOf,
  offerPool,
  removePoolMember,
  sameAddress,
} from "@conun/sdk";
import type { Pool } from "@conun/sdk/internal";
import { type DirectoryMachine, getDirectory, getNetworkPool } from "@conun/sdk/internal/pools";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { COMMAND } from "../../name.ts";
import { count } from "../../output/output.ts";
import { act, type Said } from "../economy/act.ts";

const titleOf = ({ id, name }: Pool): string => `pool ${id} (${name})`;

/** Sends a change, and reports the pool as it is afterwards. */
function changePool(
  context: Context,
  reference: string,
  would: string,
  send: (client: Client, pool: number) => Promise<unknown>,
  describe: (pool: Pool) => string,
): Promise<void> {
  const { signal } = context;
  return act(context, { would }, async ({ client }): Promise<Said> => {
    const { id } = await findPool(client, { pool: reference, signal });
    await send(client, id);
    const pool = await findPool(client, { pool: id, signal });
    return { value: { pool }, text: describe(pool) };
  });
}

/** Sends a change of members as the user, or for the network's own pool as its validator. @returns Whether it is that pool. */
async function managing(
  context: Context,
  client: Client,
  pool: number,
  send: (manager: Client) => Promise<unknown>,
): Promise<boolean> {
  const shared = await getNetworkPool(client, context.signal);
  if (shared?.id === pool) await (await import("./network-pool.ts")).asManager(context, client, shared.manager, send);
  else await send(client);
  return shared?.id === pool;
}

const describeSize = (pool: Pool): string => `${titleOf(pool)} has ${count(pool.memberCount, "member")}`;

/** `conun pool create NAME`. */
export function poolCreate(context: Context, name: string): Promise<void> {
  const { signal } = context;
  return act(context, { would: `a pool named ${name} would be created` }, async ({ client }) => {
    const created = await createPool(client, { name, signal });
    const pool = await findPool(client, { pool: created.pool, signal });
    const next = `Add the owners of its workers: ${COMMAND} pool add ${name} ADDRESS`;
    return { value: { pool }, text: `created ${titleOf(pool)}\n${next}` };
  });
}

/** `conun pool add POOL OWNER...`. */
export function poolAdd(context: Context, reference: string, owners: readonly Address[]): Promise<void> {
  let isShared = false;
  const send = async (client: Client, pool: number) => {
    for (const owner of owners) await checkOwner(context, client, owner);
    isShared = await managing(context, client, pool, (manager) =>
      addPoolMember(manager, { pool, owner: owners, signal: context.signal }),
    );
  };
  const would = `${count(owners.length, "owner")} would be added to pool ${reference}`;
  return changePool(context, reference, would, send, (pool) =>
    [
      describeSize(pool),
      "To run your container jobs, each owner allows them and restarts its worker:",
      `  conun-worker containers allow ${isShared ? "--invited" : `--pool ${pool.id} --requester ${pool.manager}`}`,
    ].join("\n"),
  );
}

/** Refuses an operator's address, which is easily mistaken for its owner's, and warns of an owner without stake. */
async function checkOwner({ out, signal }: Context, client: Client, owner: Address): Promise<void> {
  if ((await getAccount(client, { owner, signal })).stake > 0n) return;
  const employer = await getOwnerOf(client, { operator: owner, signal });
  if (employer !== undefined && !sameAddress(employer, owner)) {
    const hint = `Members are stake owners. To admit this worker, and all others of its owner, add ${employer}.`;
    throw failure("ARGUMENT_INVALID", `${owner} is the operator key of a worker, not its owner.`, { hint });
  }
  out.note(`${owner} has no stake yet: check that it is the address of a worker's owner`);
}

/** `conun pool remove POOL OWNER...`. */
export function poolRemove(context: Context, reference: string, members: readonly string[]): Promise<void> {
  const { signal } = context;
  let removed: readonly DirectoryMachine[] = [];
  const send = async (client: Client, pool: number): Promise<void> => {
    const isShared = (await getNetworkPool(client, signal))?.id === pool;
    const machines = (isShared && (await getDirectory(client, { signal }))?.machines) || [];
    const machineOf = (member: string) =>
      machines.find(({ name, owner }) => name === member || sameAddress(owner, member as Address));
    const owners = members.filter((member) => machineOf(member) === undefined) as Address[];
    const unknown = owners.find((owner) => !owner.startsWith("0x"));
    if (unknown !== undefined) {
      throw cliError("USAGE", `"${unknown}" is neither an address nor the name of a machine in pool ${reference}.`, {
        hint: `\`${COMMAND} pool show ${reference}\` lists its members.`,
      });
    }
    removed = members.flatMap((member) => machineOf(member) ?? []);
    if (removed.length > 0) await (await import("./network-pool.ts")).removeMachines(context, client, removed);
    if (owners.length === 0) return;
    await managing(context, client, pool, (manager) => removePoolMember(manager, { pool, owner: owners, signal }));
  };
  const would = `${count(members.length, "owner")} would be removed from pool ${reference}`;
  return changePool(context, reference, would, send, (pool) =>
    removed.length === 0 ? describeSize(pool) : `removed ${members.join(", ")} from pool ${pool.name}`,
  );
}

/** `conun pool offer POOL [MANAGER]`. */
export function poolOffer(context: Context, reference: string, to: Address | undefined): Promise<void> {
  const send = (client: Client, pool: number) => offerPool(client, { pool, to, signal: context.signal });
  return changePool(context, reference, `pool ${reference} would be offered to ${to ?? "nobody"}`, send, (pool) =>
    to === undefined
      ? `${titleOf(pool)} is not offered to anybody`
      : `${titleOf(pool)} is offered to ${to}, who takes it with: ${COMMAND} pool accept ${pool.id}`,
  );
}

/** `conun pool accept POOL`. */
export function poolAccept(context: Context, reference: string): Promise<void> {
  const send = (client: Client, pool: number) => acceptPool(client, { pool, signal: context.signal });
  const would = `you would become the manager of pool ${reference}`;
  return changePool(context, reference, would, send, (pool) => `you now manage ${titleOf(pool)}`);
}
