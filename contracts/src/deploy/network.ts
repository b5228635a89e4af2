import { buildModule, type EIP1193Provider } from "@nomicfoundation/ignition-core";
import { Interface, id } from "ethers";
import type { Address, Deployment } from "../deployment.ts";
import { coinExchangeAbi } from "../generated/abi/CoinExchange.ts";
import { conunTimelockAbi } from "../generated/abi/ConunTimelock.ts";
import { conunTokenAbi } from "../generated/abi/ConunToken.ts";
import { parametersOf } from "../generated/parameters.ts";
import { decide, decisionTo } from "./decision.ts";
import { deployWith } from "./deploy.ts";
import { type DevelopmentNode, deployModule, nodeOf, send, withInstantBlocks } from "./node.ts";
import type { ConunParameters } from "./parameters.ts";
import { listOf, type TakeoverPlan } from "./takeover.ts";

/** Wei of all CON, and so of all coins of a network of one's own; one that takes over a token may have less. */
export const SUPPLY: bigint = 5_000_000_000n * 10n ** 18n;

/** What an account begins with, in wei. */
export interface Grant {
  readonly account: Address;
  readonly con: bigint;
  /** CON that it gets beside these, as coins for gas. */
  readonly coins?: bigint;
}

/** How a network of one's own begins. */
export interface NetworkPlan {
  /** The founders, as `IMembers.Member`. */
  readonly members: readonly {
    readonly account: string;
    readonly key: string;
    readonly profile: Readonly<Record<"name" | "country" | "url" | "consensusPeer" | "executionPeer", string>>;
  }[];
  /** Who gets CON; the rest is the members', who spend it by majority. */
  readonly grants: readonly Grant[];
  /** In place of grants: who gets all CON. It is given out by `takeoverCalls`, which have to follow. */
  readonly takeover?: TakeoverPlan;
  /** Those of `own.json5` if left out. */
  readonly parameters?: ConunParameters;
}

const membersModule = buildModule("Members", (m) => ({ members: m.contract("Members", [m.getParameter("founders")]) }));

const exchangeModule = buildModule("Exchange", (m) => ({
  exchange: m.contract("CoinExchange", [m.getParameter("token")], { value: m.getParameter<bigint>("supply") }),
}));

const takeoverModule = buildModule("Takeover", (m) => ({
  takeover: m.contract(
    "Takeover",
    ["origin", "supply", "first"].map((name) => m.getParameter(name)),
  ),
}));

/**
 * Deploys CONUN as a network of one's own has it, by the provider's first account, which needs {@link SUPPLY} coins beside
 * its gas. It keeps no role and no CON.
 *
 * @throws DeploymentFailedError
 */
export function deployNetwork(
  provider: EIP1193Provider,
  plan: NetworkPlan,
): Promise<Deployment & Required<Pick<Deployment, "members" | "exchange">>> {
  return withInstantBlocks(provider, async () => {
    const node = await nodeOf(provider);
    const founders = plan.members.map(({ account, key, profile }) => ({ account, key, profile: { ...profile } }));
    const members = (await deployModule(node, membersModule, { Members: { founders } })).members as Address;
    const takeover = plan.takeover && (await deployTakeover(node, plan.takeover, members));
    const roles = { vetoer: members, guardian: members, ...(takeover && { holder: takeover }) };
    const base = await deployWith(provider, { parameters: { ...(plan.parameters ?? parametersOf.own), ...roles } });
    const Exchange = { token: base.token, supply: plan.takeover?.supply ?? SUPPLY };
    const exchange = (await deployModule(node, exchangeModule, { Exchange })).exchange as Address;
    const deployment = { ...base, members, exchange, ...(takeover && { takeover }) };
    await handOver(node, deployment.timelock, members);
    if (takeover === undefined) await distribute(node, deployment, plan.grants);
    return deployment;
  });
}

async function deployTakeover(node: DevelopmentNode, plan: TakeoverPlan, members: Address): Promise<Address> {
  const { origin, supply } = plan;
  const { first } = listOf(plan, { deployer: node.deployer as Address, members });
  return (await deployModule(node, takeoverModule, { Takeover: { origin, supply, first } })).takeover as Address;
}

async function handOver(node: DevelopmentNode, timelock: Address, members: Address): Promise<void> {
  const roles = new Interface(conunTimelockAbi);
  for (const [change, role, account] of [
    ["grantRole", "PROPOSER_ROLE", members],
    ["revokeRole", "CANCELLER_ROLE", node.deployer],
    ["revokeRole", "PROPOSER_ROLE", node.deployer],
  ] as const) {
    await decide(node, timelock, decisionTo(timelock, roles.encodeFunctionData(change, [id(role), account])));
  }
}

async function distribute(
  node: DevelopmentNode,
  { token, members, exchange }: Readonly<Record<"token" | "members" | "exchange", Address>>,
  grants: readonly Grant[],
): Promise<void> {
  const [con, coin] = [new Interface(conunTokenAbi), new Interface(coinExchangeAbi)];
  const total = (part: (grant: Grant) => bigint): bigint => grants.reduce((sum, grant) => sum + part(grant), 0n);
  const asCoins = total(({ coins = 0n }) => coins);
  const rest: Grant = { account: members, con: SUPPLY - asCoins - total((grant) => grant.con) };
  await send(node, { to: token, data: con.encodeFunctionData("approve", [exchange, asCoins]) });
  for (const { account, con: amount, coins = 0n } of [...grants, rest]) {
    if (amount > 0n) await send(node, { to: token, data: con.encodeFunctionData("transfer", [account, amount]) });
    if (coins > 0n) await send(node, { to: exchange, data: coin.encodeFunctionData("toCoins", [coins, account]) });
  }
}
