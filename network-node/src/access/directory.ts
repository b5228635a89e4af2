import { iWorkerPoolsAbi } from "@conun/contracts/internal";
import type { Address } from "@conun/sdk";
import type { Directory, DirectoryMachine } from "@conun/sdk/internal/pools";
import { dataSlice, Interface } from "ethers";
import type { Access } from "./access.ts";
import { isActiveMachine, type Machine, stateOf } from "./ledger.ts";
import { MARKET, marketsOf } from "./read-ledger.ts";

const POOLS = new Interface(iWorkerPoolsAbi);

/** The network's pool on a market. Each market numbers its own pools, so the ledger has only manager and name. */
async function poolOn({ ask, deployment, ledger }: Access, market: string): Promise<Directory["pool"]> {
  const { pool } = ledger.state;
  if (pool === undefined || !marketsOf(deployment).includes(market.toLowerCase())) return undefined;
  const call = (to: string, data: string): Promise<string> => ask("eth_call", { to, data }, "latest");
  const contract = await call(market, MARKET.encodeFunctionData("pools")).catch((error: unknown) => {
    // A market of version 1 has no pools.
    if (!/revert/i.test(String(error))) throw error;
  });
  if (contract === undefined) return undefined;
  const id = Number(await call(dataSlice(contract, 12), POOLS.encodeFunctionData("poolOf", [pool.manager, pool.name])));
  return id === 0 ? undefined : { id, name: pool.name, manager: pool.manager as Address };
}

const entryOf = ({ name, user, owner, operator, isDraining }: Machine): DirectoryMachine => ({
  name,
  user: user.name,
  owner: owner as Address,
  operator: operator as Address,
  isDraining,
});

/** The users, the machines and the pool, as everybody with an invitation may see them. */
export async function directoryOf(access: Access, market: string = access.deployment.market): Promise<Directory> {
  const pool = await poolOn(access, market);
  const { state } = access.ledger;
  const now = access.now();
  const accounts = Map.groupBy(state.accounts.keys(), (account) => state.accounts.get(account));
  const people = [...state.users.values()].filter((user) => user.machines === undefined);
  const machines = [...state.machines.values()];
  const trusted = state.closed && state.isTrusted;
  const withProfile = (machine: Machine): DirectoryMachine => ({ ...entryOf(machine), profile: machine.profile });
  return {
    block: state.next - 1,
    marketBlock: Math.max(access.deployment.block, state.lastPosting ?? 0),
    closed: state.closed,
    trusted,
    pool,
    statementSpans: access.statements.spans,
    stopped: [...state.stopped.keys()],
    users: people.map((user) => ({
      name: user.name,
      state: stateOf(user, now),
      accounts: (accounts.get(user) ?? []) as Address[],
    })),
    machines: machines.filter((machine) => isActiveMachine(machine, now)).map(trusted ? withProfile : entryOf),
    formerMachines: machines.filter((machine) => !isActiveMachine(machine, now)).map(entryOf),
  };
}
