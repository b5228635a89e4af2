// Who has earned and lost what, by the chain.
import { type Address, type Client, formatCon, fromUnits, getBalance } from "@conun/sdk";
import { eventsNamed } from "../../../sdk/src/client/events/logs.ts";
import { sum } from "../../../sdk/src/protocol/amounts.ts";
import { earnedInRun, HISTORY } from "./history.ts";
import type { Identity, Pc } from "./pc.ts";
import { isHonest, ROLES, type Role } from "./roles.ts";
import type { RoleOutcome } from "./scenario.ts";

export const inCon = (wei: bigint): number => Number(formatCon(wei));

function balancesOf(client: Client, identities: readonly Identity[]): Promise<bigint[]> {
  return Promise.all(identities.map(({ key }) => getBalance(client, { address: key.address as Address })));
}

export async function paidToNodes(client: Client, pcs: readonly Pc[]): Promise<bigint> {
  const identities = pcs.flatMap((pc) => pc.identities);
  return sum((await balancesOf(client, identities)).map(earnedInRun));
}

export async function slashedStake(client: Client): Promise<bigint> {
  let units = 0n;
  for await (const slash of eventsNamed(client, "registry", ["Slashed"], [], { fromBlock: 0 })) units += slash.units;
  return fromUnits(units);
}

/** An identity that has not come to forge is an honest node so far, unless it is the accomplice in a second fleet. */
function countedIdentities({ identities, role }: Pc): readonly Identity[] {
  const forgers = identities.filter(({ forgeries }) => forgeries > 0);
  return isHonest(role) || (role === "two_fleets" && forgers.length > 0) ? identities : forgers;
}

export async function outcomeOf(client: Client, role: Role, all: readonly Pc[], rewards: bigint): Promise<RoleOutcome> {
  const identities = all.filter((pc) => pc.role === role).flatMap(countedIdentities);
  const balances = await balancesOf(client, identities);
  const histories = ROLES[role].isEstablished ? balances.length : 0;
  const earned = BigInt(histories) * HISTORY.paid + sum(balances) + (role === "challenger" ? rewards : 0n);
  const seconds = identities.reduce((total, { workedMs }) => total + workedMs / 1000, histories * HISTORY.seconds);
  const released = sum(balances.map((balance) => balance - earnedInRun(balance)));
  return {
    identities: balances.length,
    forgeries: identities.reduce((total, { forgeries }) => total + forgeries, 0),
    earnedPerHour: (3_600 * inCon(earned)) / Math.max(1, seconds),
    forfeited: inCon(BigInt(histories) * HISTORY.heldBack - released),
  };
}
