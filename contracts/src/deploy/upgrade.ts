// Deploys this release's market beside an existing one, and verifies such a deployment for those who vote on it.
import { setTimeout as sleep } from "node:timers/promises";
import {
  Contract,
  concat,
  getCreateAddress,
  Interface,
  type Provider,
  type Signer,
  type TransactionRequest,
} from "ethers";
import type { Address, Deployment } from "../deployment.ts";
import { iJobMarketAbi } from "../generated/abi/IJobMarket.ts";
import { poolsAddressOf } from "../pools.ts";
import { encodeUpgrade, succeeds, type Upgrade } from "../upgrade.ts";
import { codeHash, partOf } from "./code.ts";
import { artifactOf } from "./resolver.ts";

/** Why a deployment cannot be upgraded, or not in the proposed way. */
export class UpgradeFailedError extends Error {
  override readonly name = "UpgradeFailedError";
}

export interface UpgradeOptions {
  /** Creation transactions of an interrupted attempt, as `onSent` reported them. Those that still fit are reused. */
  readonly sent?: readonly string[];
  /** Receives all creation transactions so far, whenever another one was sent. */
  readonly onSent?: (creations: readonly string[]) => void;
  /** Milliseconds between two requests for a receipt; 1,000 by default. */
  readonly pollingMs?: number;
  readonly signal?: AbortSignal;
}

/** Returns the address of a contract that was created with these constructor arguments. */
type Create = (name: string, ...args: unknown[]) => Promise<Address>;

const read = (provider: Provider, name: string, address: Address, view: string) =>
  new Contract(address, artifactOf(name).abi, provider).getFunction(view)();

function creationCode(name: string, args: readonly unknown[]): string {
  const { abi, bytecode } = artifactOf(name);
  return concat([bytecode, new Interface(abi).encodeDeploy(args)]);
}

/** The contract that a transaction created, if it succeeded and had exactly this input. */
async function createdBy(provider: Provider, hash: string | undefined, code: string): Promise<Address | undefined> {
  const transaction = hash === undefined ? null : await provider.getTransaction(hash);
  if (transaction?.to !== null || transaction.data !== code) return undefined;
  const receipt = await provider.getTransactionReceipt(transaction.hash);
  return receipt?.status === 1 ? (getCreateAddress(transaction) as Address) : undefined;
}

/** Creates the new contracts, in a fixed order, with the parameters and roles that the current ones have now. */
async function build(provider: Provider, old: Deployment, create: Create): Promise<Omit<Upgrade, "creations">> {
  const ofMarket = (view: string, ...args: unknown[]) =>
    new Contract(old.market, iJobMarketAbi, provider).getFunction(view)(...args);
  const ofGame = (view: string) => read(provider, "MeasuredDisputeGame", old.disputeGame as Address, view);
  const [setup, terms, receiver, clocks, gas] = await Promise.all([
    read(provider, "MarketAnnex", old.annex, "setup"),
    ofMarket("currentTerms").then((number) => ofMarket("terms", number)),
    ofMarket("feeReceiver"),
    ofGame("parameters"),
    ofGame("gasParameters"),
  ]);
  const annex = await create("MarketAnnex", setup);
  const splitter = old.splitter && (await create("FeeSplitter", old.token, old.timelock, old.treasury));
  const paysSplitter = receiver.toLowerCase() === old.splitter?.toLowerCase();
  const market = await create("JobMarket", annex, paysSplitter ? splitter : receiver, terms);
  const machine = await create("Machine");
  const disputeGame = await create("MeasuredDisputeGame", market, machine, clocks, gas);
  const contracts = { from: old.market, annex, market, machine, disputeGame };
  if (splitter === undefined) return contracts;

  const ofFund = (view: string) => read(provider, "ResearchFund", old.research as Address, view);
  const [share, council, until, highestPrice] = await Promise.all([
    read(provider, "FeeSplitter", old.splitter as Address, "researchShare"),
    ...["council", "councilUntil", "highestStepPrice"].map(ofFund),
  ]);
  const research = await create("ResearchFund", market, old.timelock, council, highestPrice);
  const rewards = await create("RewardDistributor", market, splitter, research);
  const fees = { splitter, research, rewards, researchShare: Number(share), council, councilUntil: Number(until) };
  return { ...contracts, fees };
}

/** The registry stays, so it must have every function that this release's market may call. */
async function requireUpgradable(provider: Provider, { registry, disputeGame }: Deployment): Promise<void> {
  const code = await provider.getCode(registry);
  let isComplete = disputeGame !== undefined;
  new Interface(artifactOf("WorkerRegistry").abi).forEachFunction(({ selector }) => {
    isComplete &&= code.includes(selector.replace(/^0x(00)*/, ""));
  });
  if (!isComplete) throw new UpgradeFailedError("the deployment is too old to be upgraded in place");
}

/** Whether the market and its resolver, with all their parts, have the code of this release. */
export async function isUpToDate(provider: Provider, deployment: Deployment): Promise<boolean> {
  const { annex, market, machine, disputeGame } = deployment;
  if (machine === undefined || disputeGame === undefined) return false;
  const addresses = {
    JobMarket: market,
    MarketEndings: partOf(market),
    WorkerPools: poolsAddressOf(market),
    MarketAnnex: annex,
    MarketDelivery: partOf(annex),
    MarketRewards: partOf(partOf(annex)),
    Machine: machine,
    MeasuredDisputeGame: disputeGame,
    DisputeAnnex: partOf(disputeGame),
    AnswerCheck: partOf(partOf(disputeGame)),
  };
  const matches = Object.entries(addresses).map(async ([name, address]) => {
    const artifact = artifactOf(name);
    return codeHash(await provider.getCode(address), artifact) === codeHash(artifact.deployedBytecode, artifact);
  });
  return (await Promise.all(matches)).every(Boolean);
}

/**
 * Deploys the contracts of an upgrade from any funded account, which gets no role. They have no effect until the timelock
 * executes `upgradeDecision`.
 *
 * @throws UpgradeFailedError
 */
export async function deployUpgrade(
  signer: Signer,
  deployment: Deployment,
  { sent = [], onSent, pollingMs = 1_000, signal }: UpgradeOptions = {},
): Promise<Upgrade> {
  const provider = signer.provider as Provider;
  await requireUpgradable(provider, deployment);
  // Counted here, because an endpoint may not count a transaction that it has just mined.
  let nonce = await signer.getNonce("pending");
  const send = (request: TransactionRequest) => signer.sendTransaction({ ...request, nonce: nonce++ });
  const mined = async (hash: string): Promise<void> => {
    for (; ; await sleep(pollingMs, undefined, { signal })) {
      const receipt = await provider.getTransactionReceipt(hash);
      if (receipt?.status === 0) throw new UpgradeFailedError(`the transaction ${hash} has failed`);
      if (receipt !== null) return;
    }
  };
  const creations: string[] = [];
  const contracts = await build(provider, deployment, async (name, ...args) => {
    const [data, earlier] = [creationCode(name, args), sent[creations.length]];
    const reused = await createdBy(provider, earlier, data);
    if (reused !== undefined) {
      creations.push(earlier as string);
      return reused;
    }
    const transaction = await send({ data });
    creations.push(transaction.hash);
    onSent?.(creations);
    await mined(transaction.hash);
    return getCreateAddress(transaction) as Address;
  });
  const { fees } = contracts;
  if (fees !== undefined && BigInt(await read(provider, "FeeSplitter", fees.splitter, "rewards")) === 0n) {
    const data = new Interface(artifactOf("FeeSplitter").abi).encodeFunctionData("connect", [
      fees.research,
      fees.rewards,
    ]);
    await mined((await send({ to: fees.splitter, data })).hash);
  }
  return { ...contracts, creations };
}

/**
 * Why an upgrade is not what {@link deployUpgrade} would deploy now; undefined if it is. It compares the creation
 * transactions rather than the deployed code, because another constructor could leave the same code with other storage.
 */
export async function upgradeFault(
  provider: Provider,
  deployment: Deployment,
  upgrade: Upgrade,
): Promise<string | undefined> {
  if (!succeeds(upgrade, deployment)) return `it starts from ${upgrade.from}, which is not the current market`;
  const hashes = [...upgrade.creations];
  const create: Create = async (name, ...args) => {
    const address = await createdBy(provider, hashes.shift(), creationCode(name, args));
    if (address !== undefined) return address;
    throw new UpgradeFailedError(`its ${name} was not created from this release's code with the current parameters`);
  };
  try {
    await requireUpgradable(provider, deployment);
    const expected = { ...(await build(provider, deployment, create)), creations: upgrade.creations };
    if (encodeUpgrade(expected) !== encodeUpgrade(upgrade))
      return "it names other contracts or settings than it should";
  } catch (error) {
    if (error instanceof UpgradeFailedError) return error.message;
    throw error;
  }
  const { fees } = upgrade;
  if (fees === undefined) return undefined;
  const [research, rewards] = await Promise.all(
    ["research", "rewards"].map((view) => read(provider, "FeeSplitter", fees.splitter, view)),
  );
  return research === fees.research && rewards === fees.rewards ? undefined : "its FeeSplitter pays other contracts";
}
