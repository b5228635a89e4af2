import { buildModule } from "@nomicfoundation/ignition-core";
import { Interface, id, parseUnits, ZeroAddress } from "ethers";
import { type Address, type Deployment, ECONOMY_KEYS, NOT_LISTED, VAULT_NAMES, type VaultName } from "../deployment.ts";
import { conunTimelockAbi } from "../generated/abi/ConunTimelock.ts";
import { conunTokenAbi } from "../generated/abi/ConunToken.ts";
import { localDollarAbi } from "../generated/abi/LocalDollar.ts";
import { tokenSaleAbi } from "../generated/abi/TokenSale.ts";
import { decide, decisionTo, successorDecision } from "./decision.ts";
import { ALLOCATIONS, economyModule, SALE_CON, saleModule } from "./economy.ts";
import { type DevelopmentNode, deployModule, nodeOf, send, withInstantBlocks } from "./node.ts";
import { httpProvider } from "./provider.ts";

const DAY = 86_400;
/** Seconds until a sale opens: it has to be deployed before, also on a busy machine. */
const SOON = 30;
const [FEED_DECIMALS, DOLLAR_DECIMALS, ETHER_DECIMALS] = [8, 6, 18];
/** Dollars and CON have 18 decimals. */
const whole = (amount: string | bigint): bigint => parseUnits(`${amount}`, 18);
const answer = (price: string): bigint => parseUnits(price, FEED_DECIMALS);
/** Stablecoins that the deploying account gets. */
const POCKET = parseUnits("1000000", DOLLAR_DECIMALS);

/** What a sale on a development chain may differ in. */
export interface LocalSaleOptions {
  /** Wei of CON for sale. */
  readonly tokens?: bigint;
  /** Dollars without which it fails, with 18 decimals. */
  readonly softCap?: bigint;
  /** Seconds from its opening to its second round, and to its end. */
  readonly secondRound?: number;
  readonly duration?: number;
  /** Seconds from the listing until what was bought can be had. */
  readonly lock?: number;
  readonly signal?: AbortSignal;
}

const coinsModule = buildModule("LocalCoins", (m) => ({
  dollar: m.contract("LocalDollar", []),
  etherFeed: m.contract("LocalFeed", [FEED_DECIMALS, answer("2000")], { id: "etherFeed" }),
  dollarFeed: m.contract("LocalFeed", [FEED_DECIMALS, answer("1")], { id: "dollarFeed" }),
}));

/**
 * Deploys sale, vaults and votes beside a deployment on a development chain, with price feeds and a stablecoin that exist
 * there alone, in two seconds on anvil. The deploying account permits purchases, and keeps what the foundation would hold.
 * It goes on proposing to the timelock, beside the governor.
 *
 * @returns The deployment with the new addresses.
 * @throws DeploymentFailedError, or RpcRequestError when the node refuses a request.
 */
export async function deployLocalEconomy(
  rpcUrl: string,
  deployment: Deployment,
  options: LocalSaleOptions = {},
): Promise<Deployment> {
  const node = await nodeOf(httpProvider(rpcUrl, options.signal), deployment.deployer);
  return withInstantBlocks(node.provider, () => economyOn(node, deployment, options));
}

async function economyOn(
  node: DevelopmentNode,
  deployment: Deployment,
  options: LocalSaleOptions,
): Promise<Deployment> {
  const { timelock } = deployment;
  const parameters = await saleParameters(node, deployment, options);
  const found = await deployModule(node, economyModule, {
    ...parameters,
    ConunEconomy: {
      ...Object.fromEntries(VAULT_NAMES.map((name) => [name, node.deployer])),
      council: node.deployer,
      // Short enough to be seen: a local vote takes minutes, and has no bounds.
      rules: { votingDelay: 1, votingPeriod: 300, lateQuorum: 60, threshold: 0n, quorum: 1n },
      leastRules: { votingDelay: 0, votingPeriod: 0, lateQuorum: 0, threshold: 0n, quorum: 0n },
      vetoUntil: (await timeOf(node)) + 365 * DAY,
    },
  });
  await give(node, deployment, found.sale, parameters.ConunSale.plan.tokens);
  for (const name of VAULT_NAMES) await give(node, deployment, found[name], whole(ALLOCATIONS[name].con));
  const roles = new Interface(conunTimelockAbi);
  for (const [role, holder] of [
    ["PROPOSER_ROLE", found.governor],
    ["CANCELLER_ROLE", found.governor],
    ["CANCELLER_ROLE", found.veto],
  ] as const) {
    const grant = roles.encodeFunctionData("grantRole", [id(role), holder]);
    await decide(node, timelock, decisionTo(timelock, grant));
  }
  return {
    ...deployment,
    ...Object.fromEntries(ECONOMY_KEYS.map((key) => [key, found[key]])),
    vaults: Object.fromEntries(VAULT_NAMES.map((name) => [name, found[name]])) as Record<VaultName, Address>,
  };
}

/**
 * Deploys another sale in the place of the one that a deployment names; if that has failed, vaults and votes count from
 * the new one. Throws as {@link deployLocalEconomy}.
 */
export async function deployLocalSale(
  rpcUrl: string,
  deployment: Deployment,
  options: LocalSaleOptions = {},
): Promise<Deployment> {
  const node = await nodeOf(httpProvider(rpcUrl, options.signal), deployment.deployer);
  return withInstantBlocks(node.provider, async () => {
    const parameters = await saleParameters(node, deployment, options);
    const { sale } = await deployModule(node, saleModule, parameters);
    await give(node, deployment, sale, parameters.ConunSale.plan.tokens);
    if (deployment.sale !== undefined && (await awaitsSuccessor(node, deployment.sale))) {
      await decide(node, deployment.timelock, successorDecision(deployment.sale, sale as Address));
    }
    return { ...deployment, sale: sale as Address };
  });
}

/** Whether a sale has failed, and none follows it yet: then it knows of no listing. */
async function awaitsSuccessor({ provider }: DevelopmentNode, sale: Address): Promise<boolean> {
  const data = new Interface(tokenSaleAbi).encodeFunctionData("listing");
  return Number(await provider.request({ method: "eth_call", params: [{ to: sale, data }, "latest"] })) === NOT_LISTED;
}

/** What a sale on this chain is deployed with; its coins and feeds are deployed here. */
async function saleParameters(node: DevelopmentNode, deployment: Deployment, options: LocalSaleOptions) {
  const { token, timelock, registry, treasury, research } = deployment;
  if (treasury === undefined || research === undefined) throw new TypeError("The deployment has no treasury.");
  const { dollar, etherFeed, dollarFeed } = await deployModule(node, coinsModule, {});
  const pocket = new Interface(localDollarAbi).encodeFunctionData("mint", [node.deployer, POCKET]);
  await send(node, { to: dollar as Address, data: pocket });
  const plan = planOf((await timeOf(node)) + SOON, options);
  return {
    $global: { token, timelock, registry, treasury, research },
    ConunSale: {
      signer: node.deployer,
      plan,
      regions: [(plan.tokens * 4n) / 7n, (plan.tokens * 2n) / 7n],
      assets: [
        assetOf(ZeroAddress, etherFeed as Address, { decimals: ETHER_DECIMALS, least: "100", most: "100000" }),
        assetOf(dollar as Address, dollarFeed as Address, { decimals: DOLLAR_DECIMALS, least: "0.98" }),
      ],
    },
  };
}

function planOf(opens: number, options: LocalSaleOptions) {
  return {
    opens,
    secondRound: opens + (options.secondRound ?? 7 * DAY),
    closes: opens + (options.duration ?? 14 * DAY),
    softCap: options.softCap ?? whole("24000000"),
    hardCap: whole("52500000"),
    tokens: options.tokens ?? whole(SALE_CON),
    lock: options.lock ?? DAY,
    longestWait: 180 * DAY,
    terms: id("Terms of a sale that exists on a development chain alone."),
    sequencer: ZeroAddress,
    prices: {
      first: whole("0.03"),
      above: whole("10000"),
      second: whole("0.0285"),
      farAbove: whole("100000"),
      third: whole("0.027"),
    },
  };
}

/** An asset with its feed; without a highest answer it stands for a dollar. */
function assetOf(
  asset: string,
  feed: Address,
  { decimals, least, most }: { readonly decimals: number; readonly least: string; readonly most?: string },
) {
  const bounds = { least: answer(least), most: answer(most ?? "10") };
  const source = { feed, longestAge: 2 * DAY, feedDecimals: FEED_DECIMALS, assetDecimals: decimals };
  return { asset, source: { ...source, capped: most === undefined, ...bounds } };
}

function give(node: DevelopmentNode, { token }: Deployment, to: string | undefined, wei: bigint): Promise<void> {
  return send(node, { to: token, data: new Interface(conunTokenAbi).encodeFunctionData("transfer", [to, wei]) });
}

async function timeOf({ provider }: DevelopmentNode): Promise<number> {
  const block = await provider.request({ method: "eth_getBlockByNumber", params: ["latest", false] });
  return Number((block as { readonly timestamp: string }).timestamp);
}
