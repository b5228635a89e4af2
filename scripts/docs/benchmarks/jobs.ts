import type { Benchmarks } from "./benchmark.ts";

const DEFAULT_JOBS = {
  small_over_loop: "5,000 short JavaScript tasks, until all results have arrived and passed spot checks",
  first_result_s: "12 Python tasks of 1.1 billion steps each: first result",
  all_results_s: "The same job: all results",
  picture_s: "A ray-traced image in 24 tiles: all results",
  uneven_failed: "Failed tasks, when one of ten inputs is 400 times as large as the others",
  wrong_left: "Wrong results left among 40, when one of three workers is dishonest",
  long_over_local: "One task of 10 billion steps: first result",
  long_final_over_local: "The same task: result is final",
};

/** What a requester waits for. */
export const JOBS: Benchmarks = {
  plan: {
    title: "Jobs with default options",
    about: "Jobs that the SDK posts on `conun dev` from a program and its inputs alone, without any option.",
    labels: DEFAULT_JOBS,
    defaults: Object.keys(DEFAULT_JOBS),
  },
  market: {
    title: "Throughput with tuned options",
    about:
      "The market's overhead for a hand-tuned quorum job (tasks of 20 ms, batches of 100, no replicas, one worker), and the cost of publishing a million inputs.",
    labels: {
      efficiency: "Throughput, from posting until the last batch is settled",
      efficiency_tasks: "Size of the job",
      efficiency_loop_s: "Time in a local loop",
      efficiency_market_s: "Time through the market",
      post1m_s: "Publishing a million inputs of 64 bytes",
      post1m_mib: "Memory of the publisher",
      post1m_service_mib: "Memory of the storage service",
    },
    atLeast: ["efficiency"],
  },
  chain: {
    title: "Latency on a chain with block times",
    about:
      "How long jobs take, and how many claims workers lose to each other, on a chain that makes blocks at intervals.",
    labels: {
      forty_shown_s: "`conun job map`: all results revealed",
      forty_s: "`conun job map`: all results final",
      result_s: "One task: result",
      paid_s: "One task: payment",
      games_won: "Disputes won against a worker that defends wrong results to the end",
      failed_1: "Failed claims, 1 worker",
      failed_4: "Failed claims, 4 workers",
      failed_16: "Failed claims, 16 workers",
      lost_gas_1: "Wasted gas, 1 worker",
      lost_gas_4: "Wasted gas, 4 workers",
      lost_gas_16: "Wasted gas, 16 workers",
    },
    defaults: ["forty_shown_s", "forty_s"],
    atLeast: ["games_won"],
  },
  checks: {
    title: "Spot checks",
    about:
      "A simulation of how many wrong results the requester's spot checks leave on average, when one of three workers is dishonest.",
    labels: Object.fromEntries(
      [40, 1000, 10_000].flatMap((tasks) =>
        [1, 10, 100].map((rate) => [
          `left_of_${tasks}_one_in_${rate}`,
          `${tasks.toLocaleString("en-US")} tasks; ${rate === 1 ? "each" : `1 in ${rate}`} of that worker's results is wrong`,
        ]),
      ),
    ),
  },
  demo: {
    title: "Demo",
    about: "How long `conun demo` takes.",
    labels: { demo_s: "From its start to its report" },
  },
  commands: {
    title: "Command start-up",
    about: "The CPU time of short `conun` commands.",
    labels: {
      checkout_version: "`--version`, from a checkout",
      checkout_job_list: "`job list`, from a checkout",
      installed_version: "`--version`, installed with npm",
      installed_job_list: "`job list`, installed with npm",
    },
  },
};
