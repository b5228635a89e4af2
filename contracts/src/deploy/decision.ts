import { AbiCoder, Interface, id, keccak256, ZeroHash } from "ethers";
import type { Address, Deployment } from "../deployment.ts";
import { conunTimelockAbi } from "../generated/abi/ConunTimelock.ts";
import { jobMarketAbi } from "../generated/abi/JobMarket.ts";
import { tokenSaleAbi } from "../generated/abi/TokenSale.ts";
import { batchOf, type TimelockCall, type Upgrade, upgradeCalls } from "../upgrade.ts";
import { type DevelopmentNode, send } from "./node.ts";

type Hex = `0x${string}`;

/** What the timelock is to do. */
export interface Decision {
  /** Its id in the timelock. */
  readonly id: Hex;
  /** Calldata for the timelock by which the proposer proposes it, with seconds to wait. */
  schedule(delay: number | bigint): Hex;
  /** Calldata for the timelock by which anyone carries it out once it has waited. */
  readonly execute: Hex;
}

/**
 * The timelock's decision to call a contract, which is made once.
 *
 * @param salt Tells it from an equal decision before; zero if left out.
 */
export function decisionTo(target: Address, data: string, salt: string = ZeroHash): Decision {
  const timelock = new Interface(conunTimelockAbi);
  const call = [target, 0, data, ZeroHash, salt];
  const types = ["address", "uint256", "bytes", "bytes32", "bytes32"];
  return {
    id: keccak256(AbiCoder.defaultAbiCoder().encode(types, call)) as Hex,
    schedule: (delay) => timelock.encodeFunctionData("schedule", [...call, delay]) as Hex,
    execute: timelock.encodeFunctionData("execute", call) as Hex,
  };
}

/**
 * The timelock's decision to obey votes: the governor proposes and cancels from then on, the council keeps a veto that
 * ends, and can do nothing else any more. It holds for good, and can be carried out once buyers can vote.
 *
 * @param council Who has proposed and cancelled so far.
 */
export function handoverDecision(
  { timelock: target, governor, veto }: Pick<Deployment, "timelock" | "governor" | "veto">,
  council: readonly Address[],
): Decision {
  const timelock = new Interface(conunTimelockAbi);
  const role = (name: "grantRole" | "revokeRole", what: string, account: Address | undefined) =>
    timelock.encodeFunctionData(name, [id(what), account]);
  const data = [
    role("grantRole", "PROPOSER_ROLE", governor),
    role("grantRole", "CANCELLER_ROLE", governor),
    role("grantRole", "CANCELLER_ROLE", veto),
    ...council.flatMap((one) => ["PROPOSER_ROLE", "CANCELLER_ROLE"].map((what) => role("revokeRole", what, one))),
  ];
  return batchDecision(data.map((data) => ({ target, data })));
}

function batchDecision(calls: readonly TimelockCall[]): Decision {
  const timelock = new Interface(conunTimelockAbi);
  const { id, args } = batchOf(calls);
  return {
    id,
    schedule: (delay) => timelock.encodeFunctionData("scheduleBatch", [...args, delay]) as Hex,
    execute: timelock.encodeFunctionData("executeBatch", args) as Hex,
  };
}

/** The timelock's decision that a new market succeeds the current one. */
export const upgradeDecision = (upgrade: Upgrade): Decision => batchDecision(upgradeCalls(upgrade));

const RESOLVER_CALLS = {
  add: "addResolver",
  disable: "voidResolver",
  dismiss: "dismissResolver",
};

/** The timelock's decision that a sale follows one that failed: vaults and votes count from it then. */
export const successorDecision = (failed: Address, next: Address): Decision =>
  decisionTo(failed, new Interface(tokenSaleAbi).encodeFunctionData("setSuccessor", [next]));

/**
 * The timelock's decision to add a resolver to the market, to disable it for new work, or to dismiss it from what it has begun.
 * Each is done once, so no salt tells two decisions apart.
 */
export function resolverDecision(what: "add" | "disable" | "dismiss", market: Address, resolver: Address): Decision {
  return decisionTo(market, new Interface(jobMarketAbi).encodeFunctionData(RESOLVER_CALLS[what], [resolver]));
}

/** The timelock's decision that slashes of disabled resolvers were wrong, by their numbers in quarantine. */
export function overturnDecision(market: Address, quarantineIds: readonly bigint[]): Decision {
  return decisionTo(market, new Interface(jobMarketAbi).encodeFunctionData("overturn", [quarantineIds]));
}

/** Has the timelock, which has no delay, do something at once. */
export async function decide(
  node: DevelopmentNode,
  timelock: Address,
  decision: Decision,
  proposer = node.deployer,
): Promise<void> {
  for (const data of [decision.schedule(0), decision.execute]) await send(node, { from: proposer, to: timelock, data });
}
