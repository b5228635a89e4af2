import type { Benchmarks } from "./benchmark.ts";

const FORKS = { "`osaka` (Ethereum, Base)": "*@osaka", "`amsterdam` (Sepolia)": "*@amsterdam" };
const ALL_FORKS = { "`cancun`": "*", ...FORKS };

/** Totals have plain names. The name of a single transaction has a dot. */
const TOTAL = /^[^.]+$/;

const TOTALS: Readonly<Record<string, string>> = {
  single_usual: "One task, usual job",
  single: "One task, quorum job",
  single_delivered: "One task, quorum job with a storage attester",
  single_prepaid: "One task, prepaid quorum job",
  single_long: "One task, quorum job, claimed before it is run",
  single_lottery: "One task, quorum job with a claim lottery",
  single_optimistic: "One task, optimistic job",
  batch_marginal_alone: "One more batch, sent alone",
  batch_marginal_pair: "One more batch, two per transaction",
  batch_marginal: "One more batch, ten per transaction",
  batch100x3: "100 tasks in a batch, three replicas",
  batch1000: "1,000 tasks in a batch, quorum job",
  batch1000_optimistic: "1,000 tasks in a batch, optimistic job",
  withdraw100: "Withdrawing the earnings of 100 batches",
  purchase: "Token sale: first purchase with the native token",
  purchase_stablecoin: "Token sale: first purchase with a stablecoin",
  purchase_claim: "Token sale: claiming the CON",
  reward: "Claiming a monthly reward, as the first owner to do so",
  reward_later: "The same for later owners",
};

/** `key` is `JOB.FUNCTION`, `JOB.batch`, or `JOB.batch.FUNCTION` with the number of the replica if there are several. */
function describeTransaction(key: string): string {
  const [job = "", ...rest] = key.split(".");
  const last = rest.at(-1) ?? "";
  const transaction = last === "batch" ? "whole job" : last.replace(/^\D+/, "`$&`").replace(/\d$/, ", replica $&");
  return `${TOTALS[job]}: ${transaction}`;
}

const describeMove = (key: string): string => key.replace(/^move(\d+)\.(.*)/, "$1. `$2`");

/** What transactions cost. */
export const GAS: Benchmarks = {
  gas: {
    title: "Gas of jobs",
    about:
      "The gas of all of a job's transactions, from posting to payment, under two hard forks. Results are 32 bytes and storage slots have been used before. Approvals and staking are not counted. The usual job is what clients post: optimistic, of version 2, with a lottery and a storage attester, and claimed before it is run. It draws no audit here. The others are of version 1, with one worker and no attester unless noted.",
    labels: TOTALS,
    grids: [
      { about: "Totals:", key: "Figure", columns: FORKS, keys: TOTAL },
      { about: "Each transaction:", key: "Transaction", columns: FORKS, describe: describeTransaction },
    ],
  },
  dispute: {
    title: "Disputes",
    about: "The time of a dispute, and the gas of a full bisection over 2^40 steps and of data requests.",
    labels: {
      resolve_s: "A dispute about a task of a billion steps on a local chain, from challenge to fraud proof",
      resolve_challenger_replay_s: "The challenger's replays in that dispute",
      resolve_one_replay_s: "One replay of that task",
      resolve_replays: "Steps replayed",
      replays_one_core_s: "Replays for several disputes, on one core",
      replays_all_cores_s: "The same on all cores",
      watch_overhead: "Verifying a correct result, relative to computing it",
      dispute_gas: "A whole dispute, both sides",
      dispute_again: "The same, if the challenger has won a reward before",
      dispute_plain: "A whole dispute without packed calldata",
      dispute_txs: "Transactions in a dispute",
      open_gas: "Challenge and first answer",
      round_gas: "One bisection round",
      step_gas: "One-step proof",
      lying_defender: "A dispute that the worker loses",
      honest_defender: "A dispute that the worker wins",
      defender_gas: "The worker's share, at most",
      challenger_gas: "The challenger's share, at most",
      demand_gas: "Data request",
      answer_gas: "Answer to a data request, at most",
      answer_output: "Answer with an output chunk",
      answer_input: "Answer with an input chunk",
      answer_code: "Answer with a code chunk",
      deployment_gas: "Deploying all contracts of the market",
    },
    grids: [
      { about: "Gas, by hard fork:", key: "Figure", columns: ALL_FORKS, keys: TOTAL },
      {
        about: "Each move of a dispute that the worker loses:",
        key: "Move",
        columns: ALL_FORKS,
        describe: describeMove,
      },
    ],
  },
};
