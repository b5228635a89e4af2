import { conunTokenAbi, type Deployment, jobMarketAbi, workerRegistryAbi } from "@conun/contracts";
import { deployWith } from "@conun/contracts/deploy";
import { assignmentId, commitment, resultTree, toHex } from "@conun/vm";
import { RESULT_KINDS } from "@conun/vm/internal";
import { type Eip1193Provider, hexlify, MaxUint256, randomBytes, toBeHex, ZeroAddress, ZeroHash } from "ethers";
import { con, toUnits } from "../protocol/amounts.ts";
import type { JobSpec } from "../protocol/market.ts";
import type { Address, Hex } from "../protocol/primitives.ts";
import { batchRange } from "../protocol/spec.ts";
import { leavesOf } from "../storage/codec/outputs-bundle.ts";
import { Calls } from "./calls.ts";

/** A job's specification as contracts take it: as the SDK's, but with the number of `onNoQuorum`. */
export type TestJobSpec = Omit<JobSpec, "onNoQuorum"> & { readonly onNoQuorum: number };

/** A batch's accepted result. */
export interface Answer {
  readonly resultRoot: Hex;
  /** What shows a task's result to a contract: `ResultTree.Leaf` and its path. Tasks are counted within the batch. */
  proof(task: number): {
    readonly leaf: Readonly<Record<"taskIndex" | "kind" | "code" | "outputRoot" | "outputLength" | "steps", unknown>>;
    readonly path: readonly { readonly hash: Hex; readonly sum: bigint }[];
  };
}

/** A market of a test, with a worker that answers what it is told to. */
export interface TestMarket {
  readonly deployment: Deployment;
  /** Gives an account CON. */
  give(account: string, amount: bigint): Promise<void>;
  /** Adds to a job's budget, from the first account. */
  fund(spec: TestJobSpec, amount: bigint): Promise<void>;
  /** A specification that the market takes; of the requester, and in all that is named, as you say. */
  jobSpec(values: Partial<TestJobSpec> & { readonly requester: string }): Promise<TestJobSpec>;
  /**
   * Has the worker claim a batch, commit to these outputs and reveal them, sets the clock behind the end of the window,
   * settles, and tells the job's callback.
   *
   * @param outputs What each task of the batch wrote.
   */
  answer(spec: TestJobSpec, outputs: readonly (string | Uint8Array)[], batch?: bigint): Promise<Answer>;
}

const STAKE = con(1_000_000);
const STEPS = 1_000_000n;

/**
 * Deploys CONUN on the chain of a test, for which the provider holds the keys and mines at once, as Hardhat's does.
 *
 * @example
 * const market = await createTestMarket(provider);
 * const spec = await market.jobSpec({ requester: contract, callback: contract, taskCount: 2n });
 * await market.answer(spec, ["first output", "second output"]);
 */
export async function createTestMarket(provider: Eip1193Provider): Promise<TestMarket> {
  const deployment = await deployWith(provider);
  const accounts: string[] = await provider.request({ method: "eth_accounts" });
  const holder = deployment.deployer;
  const worker = accounts.at(-1) ?? holder;
  const token = new Calls(provider, deployment.token, conunTokenAbi);
  const registry = new Calls(provider, deployment.registry, workerRegistryAbi);
  const market = new Calls(provider, deployment.market, jobMarketAbi);
  const resolver = deployment.disputeGame as Address;

  const give = async (account: string, amount: bigint): Promise<void> => {
    await token.send(holder, "transfer", account, amount);
  };
  await give(worker, STAKE);
  await token.send(worker, "approve", registry.address, MaxUint256);
  await token.send(holder, "approve", market.address, MaxUint256);
  await registry.send(worker, "stake", worker, STAKE);
  const allotments = new Map<string, bigint>();
  for (const scope of [market.address, resolver]) {
    const units = toUnits(STAKE) / 2n;
    await registry.send(worker, "setMarketCap", scope, units);
    const events = await registry.send(worker, "authorise", worker, scope, units, 0, "0x");
    const authorised = events.find(({ name }) => name === "OperatorAuthorised");
    allotments.set(scope.toLowerCase(), authorised?.args.allotmentId);
  }

  const jobSpec: TestMarket["jobSpec"] = async (values) => {
    const block: { timestamp: string } = await provider.request({
      method: "eth_getBlockByNumber",
      params: ["latest", false],
    });
    return {
      version: 1,
      salt: hexlify(randomBytes(32)) as Hex,
      programId: hexlify(randomBytes(32)) as Hex,
      tasksRoot: hexlify(randomBytes(32)) as Hex,
      taskCount: 1n,
      batchSize: Number(values.taskCount ?? 1n),
      limits: { steps: STEPS, pages: 16n, outputBytes: 65_536n },
      budget: 0n,
      taskFee: con("0.01"),
      minStepPrice: con("0.001"),
      maxStepPrice: con("0.001"),
      rampSeconds: 0,
      replicas: 1,
      maxReplicas: 1,
      onNoQuorum: 1,
      resolver,
      bond: con(1),
      auditRate: 0,
      commitTimeout: 600,
      challengeWindow: 3_600,
      postingDeadline: Number(block.timestamp) + 86_400,
      terms: Number(await market.read("currentTerms")),
      manifestDigest: hexlify(randomBytes(32)) as Hex,
      callback: ZeroAddress as Address,
      project: ZeroHash as Hex,
      extension: ZeroHash as Hex,
      ...values,
      requester: values.requester as Address,
    };
  };

  const { fillTimeout } = await market.read<{ fillTimeout: bigint }>("chainParameters");
  const skip = async (seconds: number): Promise<void> => {
    await provider.request({ method: "evm_increaseTime", params: [seconds] });
    await provider.request({ method: "evm_mine", params: [] });
  };

  const answer: TestMarket["answer"] = async (spec, outputs, batch = 0n) => {
    const { firstTask, count } = batchRange(spec, batch);
    if (outputs.length !== count) throw new RangeError(`batch ${batch} has ${count} tasks, not ${outputs.length}`);
    const results = outputs.map((output) => ({
      kind: "halted" as const,
      code: 0,
      steps: STEPS / 2n,
      output: typeof output === "string" ? new TextEncoder().encode(output) : output,
    }));
    const leaves = leavesOf({ firstTask: Number(firstTask), results });
    const tree = resultTree(leaves);
    const resultRoot = toHex(tree.root) as Hex;
    const jobId = await market.read<Hex>("jobIdOf", spec);
    const key = { chainId: deployment.chainId, market: deployment.market, jobId, batch, slot: 0, turn: 0 };
    const scope = BigInt(spec.resolver) === 0n ? market.address : spec.resolver;
    const opening = { resultRoot, totalSteps: tree.totalSteps, salt: hexlify(randomBytes(32)) as Hex };
    const hash = commitment({
      ...opening,
      assignmentId: assignmentId(key),
      allotmentId: toBeHex(allotments.get(scope.toLowerCase()) ?? 0n, 32) as Hex,
    });
    await market.send(worker, "claimAndCommit", spec, [{ batch, slot: 0, turn: 0, commitment: hash }]);
    // Any batch can be drawn for an audit, which blocks the reveal until the auditor's slot has expired.
    await skip(2 * Number(fillTimeout));
    await market.send(worker, "reveal", jobId, [{ batch, slot: 0, ...opening, hint: "" }]);
    await skip(spec.challengeWindow + 1);
    await market.send(worker, "settle", spec, [batch], true);
    if (BigInt(spec.callback) !== 0n) await market.send(worker, "notify", spec, batch);
    return {
      resultRoot,
      proof: (task) => {
        const leaf = leaves[task];
        if (leaf === undefined) throw new RangeError(`batch ${batch} has no task ${task}`);
        return {
          leaf: { ...leaf, kind: RESULT_KINDS[leaf.kind], outputRoot: toHex(leaf.outputRoot) },
          path: tree.path(task).map(({ hash, sum }) => ({ hash: toHex(hash) as Hex, sum })),
        };
      },
    };
  };

  const fund = async (spec: TestJobSpec, amount: bigint): Promise<void> => {
    await market.send(holder, "fund", spec, amount);
  };
  return { deployment, give, fund, jobSpec, answer };
}
