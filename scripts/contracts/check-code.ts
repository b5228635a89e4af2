import type { Deployment } from "@conun/contracts";
import { type CONTRACT_KEYS, ECONOMY_KEYS, poolsAddressOf } from "@conun/contracts/internal";
import {
  artifactOf,
  codeHash,
  type FullParameters,
  HIGHEST_STEP_PRICE,
  immutableWords,
  partOf,
} from "@conun/contracts/internal/deploy";
import { AbiCoder, Contract, Interface, type Provider, TypedDataEncoder, zeroPadValue } from "ethers";
import type { Comparison } from "./differences.ts";

type Key = (typeof CONTRACT_KEYS)[number];

const CONTRACT_NAMES: Readonly<Record<Key, string>> = {
  token: "ConunToken",
  seed: "BlockHashSeed",
  timelock: "ConunTimelock",
  registry: "WorkerRegistry",
  annex: "MarketAnnex",
  market: "JobMarket",
  machine: "Machine",
  disputeGame: "MeasuredDisputeGame",
  treasury: "Treasury",
  splitter: "FeeSplitter",
  research: "ResearchFund",
  rewards: "RewardDistributor",
};

const ECONOMY_NAMES: Readonly<Record<(typeof ECONOMY_KEYS)[number], string>> = {
  sale: "TokenSale",
  votes: "SaleVotes",
  governor: "ConunGovernor",
  veto: "Veto",
};

/** Contracts that are not there where the parameters name who receives protocol fees. */
const OF_FEES = new Set<string>(["treasury", "splitter", "research", "rewards"]);

function constructorArguments(d: Deployment, p: FullParameters): Readonly<Record<Key, readonly unknown[]>> {
  return {
    token: [p.holder],
    seed: p.seedTick === undefined ? [] : [p.seedTick],
    timelock: [p.timelockDelay, p.proposer, p.vetoer],
    registry: [d.token, p.unbonding, p.quarantine],
    annex: [[d.token, d.registry, d.seed, d.timelock, p.guardian, chainInOrder(p)]],
    market: [d.annex, d.splitter ?? p.feeReceiver, termsInOrder(p)],
    machine: [],
    disputeGame: [d.market, d.machine, gameInOrder(p), p.gasParameters],
    treasury: [d.token, d.timelock, p.vetoer],
    splitter: [d.token, d.timelock, d.treasury],
    research: [d.market, d.timelock, p.vetoer, p.highestStepPrice ?? HIGHEST_STEP_PRICE],
    rewards: [d.market, d.splitter, d.research],
  };
}

const termsInOrder = ({ terms: t }: FullParameters) => [
  t.requesterFee,
  t.providerFee,
  t.expiryFloor,
  t.expiryRate,
  t.lonelyShare,
];

const chainInOrder = ({ chainParameters: c }: FullParameters) => [
  c.minCommitTimeout,
  c.minWindow,
  c.revealFloor,
  c.fillTimeout,
  c.maxPosting,
  c.lotteryBlocks,
];

const gameInOrder = ({ gameParameters: g }: FullParameters) => [g.answerFloor, g.gameFloor, g.minFee, g.maxFee];

/** Words that an immutable may hold because they depend on the contract's own address: it, its EIP-712 domain, its parts. */
async function ownWords(provider: Provider, address: string): Promise<Set<string>> {
  const abi = [
    "function eip712Domain() view returns (bytes1, string name, string version, uint256 chainId, address, bytes32, uint256[])",
  ];
  const words = new Set(
    [address, partOf(address), poolsAddressOf(address)].map((own) => zeroPadValue(own, 32).toLowerCase()),
  );
  try {
    const { name, version, chainId } = await new Contract(address, abi, provider).getFunction("eip712Domain")();
    words.add(TypedDataEncoder.hashDomain({ name, version, chainId, verifyingContract: address }).toLowerCase());
  } catch {
    // The contract signs nothing.
  }
  return words;
}

/** Compares the code of sale, vaults and votes; what they were deployed with nobody wrote down here. */
export async function checkEconomy(compare: Comparison, provider: Provider, deployment: Deployment): Promise<void> {
  const own = ECONOMY_KEYS.map((key) => [key, ECONOMY_NAMES[key], deployment[key]] as const);
  const vaults = Object.entries(deployment.vaults ?? {}).map(
    ([name, at]) => [`vault ${name}`, "VestingVault", at] as const,
  );
  for (const [key, name, address] of [...own, ...vaults]) {
    if (address === undefined) continue;
    const artifact = artifactOf(name);
    const code = codeHash(await provider.getCode(address), artifact);
    compare.equal(`${key} code hash`, codeHash(artifact.deployedBytecode, artifact), code);
  }
}

/** Compares code hashes, and every immutable with what the same constructor call gives now. */
export async function checkCode(
  compare: Comparison,
  provider: Provider,
  deployment: Deployment,
  parameters: FullParameters,
): Promise<void> {
  const given = constructorArguments(deployment, parameters);
  const names = parameters.seedTick === undefined ? CONTRACT_NAMES : { ...CONTRACT_NAMES, seed: "TimedSeed" };
  const contracts = (Object.keys(names) as Key[]).map((key) => [key, names[key], deployment[key], given[key]] as const);
  const annex = deployment.disputeGame && partOf(deployment.disputeGame);
  const parts = [
    ["disputeGame annex", "DisputeAnnex", annex, given.disputeGame],
    ["disputeGame part", "AnswerCheck", annex && partOf(annex), [deployment.machine]],
    ["annex part", "MarketDelivery", partOf(deployment.annex), given.annex],
    ["delivery part", "MarketRewards", partOf(partOf(deployment.annex)), given.annex],
    ["market part", "MarketEndings", partOf(deployment.market), given.annex],
    ["market pools", "WorkerPools", poolsAddressOf(deployment.market), [deployment.registry]],
  ] as const;
  for (const [key, name, address, values] of [...contracts, ...parts]) {
    if (address === undefined && OF_FEES.has(key)) continue;
    const artifact = artifactOf(name);
    const code = address === undefined ? "0x" : await provider.getCode(address);
    compare.holds(`${key} code`, code !== "0x", "a contract", "nothing");
    if (address === undefined || code === "0x") continue;
    compare.equal(`${key} code hash`, codeHash(artifact.deployedBytecode, artifact), codeHash(code, artifact));
    const inputs = new Interface(artifact.abi).deploy.inputs;
    const data = artifact.bytecode + AbiCoder.defaultAbiCoder().encode(inputs, values).slice(2);
    const rebuilt = await provider.call({ from: deployment.deployer, data });
    const expected = immutableWords(rebuilt, artifact);
    const own = await ownWords(provider, address);
    for (const [id, words] of immutableWords(code, artifact)) {
      const wanted = expected.get(id)?.[0] ?? "nothing";
      words.forEach((word, place) => {
        compare.holds(`${key} immutable ${id}.${place}`, word === wanted || own.has(word), wanted, word);
      });
    }
  }
}
