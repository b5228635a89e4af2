import { conunTimelockAbi, conunTokenAbi, jobMarketAbi } from "@conun/contracts";
import type { Decision } from "@conun/contracts/deploy";
import { decodeUpgrade, type Upgrade } from "@conun/contracts/internal";
import { decisionTo, upgradeDecision } from "@conun/contracts/internal/deploy";
import { type Address, type Hex, NOBODY } from "@conun/sdk";
import { Interface, toBeHex } from "ethers";
import type { OwnDeployment } from "../folder/genesis.ts";

export interface Call {
  readonly to: Address;
  readonly data: Hex;
}

/** What members vote on: `IMembers.Motion`. */
export interface Motion {
  readonly leaving: Address;
  readonly joining: Address;
  readonly calls: readonly Call[];
}

const [TOKEN, MARKET, TIMELOCK] = [conunTokenAbi, jobMarketAbi, conunTimelockAbi].map((abi) => new Interface(abi)) as [
  Interface,
  Interface,
  Interface,
];

export const motionOf = (parts: Partial<Motion>): Motion => ({ leaving: NOBODY, joining: NOBODY, calls: [], ...parts });

/** The same text for the same motion. */
export const keyOf = ({ leaving, joining, calls }: Motion): string =>
  [leaving, joining, ...calls.flatMap(({ to, data }) => [to, data])].join().toLowerCase();

export const isSameMotion = (one: Motion, other: Motion): boolean => keyOf(one) === keyOf(other);

/** Pays wei of the members' common CON. */
export function paymentMotion({ token }: OwnDeployment, to: Address, amount: bigint): Motion {
  return motionOf({ calls: [{ to: token, data: TOKEN.encodeFunctionData("transfer", [to, amount]) as Hex }] });
}

function decisionMotion({ timelock }: OwnDeployment, decision: Decision): Motion {
  return motionOf({ calls: [decision.schedule(0), decision.execute].map((data) => ({ to: timelock, data })) });
}

const throughTimelock = (deployment: OwnDeployment, { to, data }: Call, salt: string): Motion =>
  decisionMotion(deployment, decisionTo(to, data, salt));

/** Makes a deployed market the network's current one. */
export const upgradeMotion = (deployment: OwnDeployment, upgrade: Upgrade): Motion =>
  decisionMotion(deployment, upgradeDecision(upgrade));

/** The upgrade that a motion decides, if it does nothing else. */
export function upgradeIn(deployment: OwnDeployment, motion: Motion): Upgrade | undefined {
  try {
    const { payloads } = TIMELOCK.decodeFunctionData("executeBatch", motion.calls[1]?.data ?? "0x");
    const upgrade = decodeUpgrade(payloads.at(-1));
    return upgrade && isSameMotion(upgradeMotion(deployment, upgrade), motion) ? upgrade : undefined;
  } catch {
    return undefined; // not a batch of the timelock
  }
}

/**
 * Has the timelock call a function of the market at once.
 *
 * @param round Tells it from an equal decision before: the timelock makes each only once.
 */
export function marketMotion(deployment: OwnDeployment, name: string, argument: unknown, round = 0): Motion {
  const call = { to: deployment.market, data: MARKET.encodeFunctionData(name, [argument]) as Hex };
  return throughTimelock(deployment, call, toBeHex(round, 32));
}

/** The calls that a motion comes to, and who makes each. The timelock's only if the motion does nothing beside it. */
export function effectsOf(deployment: OwnDeployment, motion: Motion): (Call & { readonly from: Address })[] {
  try {
    const { target: to, payload: data, salt } = TIMELOCK.decodeFunctionData("execute", motion.calls[1]?.data ?? "0x");
    if (isSameMotion(throughTimelock(deployment, { to, data }, salt), motion))
      return [{ to, data, from: deployment.timelock }];
  } catch {
    // No decision of the timelock.
  }
  return motion.calls.map((call) => ({ ...call, from: deployment.members }));
}
