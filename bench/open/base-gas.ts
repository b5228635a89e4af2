// Plans a job for Base, and takes some of its batches through the real contracts with Base's parameters.
import { parametersOf } from "@conun/contracts/internal/deploy";
import { batchCount, expectedWindow, type JobSpec } from "@conun/sdk";
import { reservedStake, stakeToReserve } from "@conun/sdk/internal";
import { decodeExtension, encodeExtension, gasInCon, haulGas, windowSeconds } from "@conun/sdk/protocol";
import { Wallet } from "ethers";
import { typicalBatch } from "../../sdk/src/requester/plan/typical-batch.ts";
import { startChain } from "../../test/contracts/lib/chain.ts";
import { CON, endow, enlist, type Spec, setStageOn, UNIT } from "../../test/contracts/lib/stage.ts";
import { BASE, BASE_GAS, planOn, tasksOf } from "../../test/lib/planned-chains.ts";
import { taskPay } from "../../worker-node/src/strategy/price.ts";
import { Job } from "../gas/jobs.ts";
import type { Row } from "../lib/report.ts";

const TASKS = 100_000;
const MEASURED = tasksOf(10);
const PLAYED_BATCHES = 4;
const THREADS = 8;
const HOUR = 3_600;
const KEEPER = Wallet.createRandom();

const inCon = (wei: bigint): number => Number(wei) / Number(CON);

/** Mean gas of a batch that is claimed, committed, revealed and paid out alone, each in its own transaction. */
async function gasOfBatch(spec: JobSpec): Promise<bigint> {
  // The timelock would add the resolver only after ten days.
  const stage = await setStageOn(await startChain({ hardfork: "osaka" }), {
    ...parametersOf.baseSepolia,
    timelockDelay: 0,
  });
  try {
    const [, requester, account] = stage.chain.accounts as [string, string, string];
    const resolver = String(stage.deployment.disputeGame);
    const stake = BigInt(PLAYED_BATCHES) * spec.bond;
    await endow(stage, requester, spec.budget);
    await endow(stage, account, stake);
    const worker = { account, allotments: { votes: 0n, proofs: await enlist(stage, account, stake / UNIT, resolver) } };
    const { job } = await Job.post(stage, requester, { ...plannedFields(spec), resolver });
    await stage.travel(HOUR);
    const works = Array.from({ length: PLAYED_BATCHES }, (_, batch) => job.work(worker, batch, 0));
    let gas = 0;
    for (const work of works) {
      gas += (await job.claim(worker, [work])) + (await job.commit(worker, [work]));
      // Past an audit, if one is drawn.
      await stage.travel(3 * HOUR);
      gas += await job.revealAndDeliver(worker, [work], KEEPER);
    }
    await stage.travel(windowSeconds(spec));
    for (const { batch } of works) gas += await job.settle(account, [batch], true);
    return BigInt(Math.ceil(gas / PLAYED_BATCHES));
  } finally {
    await stage.chain.close();
  }
}

const NUMBERS = [
  "version",
  "taskCount",
  "batchSize",
  "budget",
  "taskFee",
  "minStepPrice",
  "maxStepPrice",
  "bond",
  "auditRate",
  "commitTimeout",
  "challengeWindow",
] as const;

const plannedFields = (spec: JobSpec): Partial<Spec> => ({
  ...Object.fromEntries(NUMBERS.map((name) => [name, BigInt(spec[name])])),
  limits: spec.limits,
  extension: spec.extension,
});

export async function baseGas(): Promise<Row[]> {
  const { spec: planned, cost } = planOn(BASE, TASKS, MEASURED);
  const attester = KEEPER.address as `0x${string}`;
  const spec = { ...planned, extension: encodeExtension({ ...decodeExtension(planned), attester }) };
  const units = await gasOfBatch(spec);
  const assumed = haulGas(spec, { batches: 1, claimsFirst: true }, BASE_GAS.wordGas);
  const pay = spec.taskCount * taskPay(spec, spec.maxStepPrice, MEASURED.meanSteps, BASE.terms.providerFee);
  const gas = gasInCon(units * batchCount(spec), BASE_GAS);
  const stake = stakeToReserve(reservedStake(typicalBatch(BASE), THREADS));
  const note = `${batchCount(spec)} batches of ${spec.batchSize} tasks; ${units} gas each by receipts, ${assumed} by the planner; at 0.005 gwei, without the L1 data fee`;
  return [
    { name: "base_gas_share", value: Number(gas) / Number(pay), unit: "of workers' pay", goal: 0.15, note },
    { name: "base_cost", value: inCon(cost.expected), unit: "CON", goal: null },
    { name: "base_bond", value: inCon(spec.bond), unit: "CON", goal: null },
    { name: "base_window", value: expectedWindow({ spec, measured: MEASURED }) / HOUR, unit: "h", goal: null },
    { name: "base_stake_per_thread", value: inCon(stake) / THREADS, unit: "CON", goal: null },
  ];
}
