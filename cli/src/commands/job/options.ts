import { whole } from "@conun/cli-kit";
import { type Address, address, con, type EstimateOptions, type Hex, type JobSpec } from "@conun/sdk";
import { sameSettings } from "@conun/sdk/node";
import { type Command, InvalidArgumentError, Option } from "commander";
import { type CompareOptions, MAX_CONTAINER_MIB } from "./containers/options.ts";

export { whole };

/** What a job argument may be. */
export const JOB = "job id, or a prefix of it";

/** Adds the options of `run`, `map` and `estimate` that shape a job. */
export function addJobOptions(command: Command): Command {
  return command
    .option("--budget <con>", "maximum cost of the job, in CON (default: the suggested budget)", amount)
    .option(
      "--resolver <who>",
      "how results are verified: votes (quorum job), proofs (optimistic job with fraud proofs), or a dispute resolver's address (default: proofs, if they support the tasks)",
      judge,
    )
    .addOption(
      new Option(
        "--votes",
        "post a quorum job, like --resolver votes; without fraud proofs, a colluding majority can get a wrong result accepted",
      ).conflicts("resolver"),
    )
    .option("--replicas <n>", "number of workers that must agree on a batch (default: 1)", whole(1, 15))
    .option("--retries <n>", "extra workers that a quorum job asks when results differ (default: 1)", whole(0, 14))
    .option(
      "--batch-size <n>",
      "tasks per batch; a worker claims one batch at a time (default: based on measurement)",
      whole(1, 2 ** 32 - 1),
    )
    .option(
      "--task-fee <con>",
      "fee per task, in CON (default: the price of 2 ms, plus workers' gas where gas is expensive)",
      amount,
    )
    .option(
      "--step-price <con>",
      "price per 10^9 steps, in CON (default: the network's price of a thread-hour, at the program's measured speed)",
      amount,
    )
    .option("--bond <con>", "stake that a worker locks per batch, in CON (default: based on the batch's price)", amount)
    .option(
      "--audit-rate <share>",
      "fraction of batches that one more worker recomputes, 0 to 1 (default: based on price and bond)",
      share,
    )
    .option(
      "--window <seconds>",
      "challenge window, from the last result to payment (default: the time needed to find a wrong result)",
      whole(1, 30 * 86_400),
    )
    .option("--steps <n>", "step limit per task (default: based on measurement)", big)
    .option(
      "--memory <mib>",
      "memory limit per task, in MiB (default: 512, at most 4096; for containers 2048)",
      whole(1, MAX_CONTAINER_MIB),
    )
    .option("--max-output <mib>", "output limit per task, in MiB (default: 10)", whole(1, 2 ** 20))
    .option(
      "--seconds <n>",
      "limit each task to the steps that a slow machine runs in this time (default: tasks run to completion); for containers, the time limit",
      whole(1, 7 * 86_400),
    )
    .option(
      "--segment-seconds <n>",
      "time between the checkpoints of long tasks; needs --budget (default: about 120)",
      whole(1, 1800),
    )
    .addOption(
      new Option("--segment-steps <n>", "like --segment-seconds, in steps").argParser(big).conflicts("segmentSeconds"),
    )
    .option(
      "--sample-segments",
      "only sample the segments of long tasks, instead of having a second owner confirm each one; half the price, but unsafe among strangers",
    )
    .addOption(
      new Option(
        "--no-checkpoints",
        "run each task in one piece, of at most 2^40 steps, even if it is long and there is a --budget",
      ).conflicts(["segmentSeconds", "segmentSteps", "sampleSegments"]),
    )
    .option(
      "--match-timeout <seconds>",
      "time after which workers can no longer claim batches (default: one day)",
      whole(1, 30 * 86_400),
    )
    .option(
      "--execute-timeout <seconds>",
      "time allowed from a claim to its result (default: based on measurement)",
      whole(1, 30 * 86_400),
    )
    .option("--key <text>", "idempotency key: the same key never posts twice")
    .option("--name <text>", "name of the job")
    .addOption(
      new Option("--on-no-quorum <what>", "what to do with a batch that does not reach a quorum").choices([
        "reopen",
        "refund",
      ]),
    )
    .option("--project <id>", "research project that the job belongs to; with --budget 0 the job pays no fees", project)
    .option("--allow-failures", "with --yes: post even if every task failed in the local trial run")
    .option("--no-keeper", "use no storage attester: pay for results without a storage receipt for their outputs")
    .option("--prepaid", "pay from the prepaid balance; the unspent budget returns to it");
}

/** Adds the option of the commands that make new tasks. */
export function addSeedOption(command: Command): Command {
  return command.option(
    "--seed <n>",
    "seed for the tasks' random numbers: the same seed repeats a run, and another one draws a new sample; `index` seeds each task with its index (default: 0)",
    seed,
  );
}

export interface JobOptions
  extends Pick<EstimateOptions, "budget" | "resolver" | "replicas" | "retries" | "batchSize" | "bond" | "auditRate">,
    Pick<EstimateOptions, "key" | "name" | "onNoQuorum" | "prepaid" | "project" | "keeper" | "pool" | "private"> {
  /** The job whose tasks are posted again. */
  readonly like?: JobSpec;
  readonly votes?: true;
  readonly allowFailures?: true;
  readonly seed?: bigint | "index";
  readonly taskFee?: bigint;
  readonly stepPrice?: bigint;
  readonly steps?: bigint;
  readonly checkpoints?: boolean;
  readonly segmentSteps?: bigint;
  readonly sampleSegments?: boolean;
  /** MiB, as `maxOutput`. */
  readonly memory?: number;
  readonly maxOutput?: number;
  /** Times in seconds. */
  readonly seconds?: number;
  readonly segmentSeconds?: number;
  readonly window?: number;
  readonly matchTimeout?: number;
  readonly executeTimeout?: number;
}

export interface WaitingOptions extends CompareOptions {
  /** Seconds in all; the job goes on when they are over. */
  readonly timeout?: number;
  /** False: the job is left as it is. */
  readonly settle?: boolean;
  /** Results are taken as soon as they are revealed; no window is waited for and nothing is settled. */
  readonly revealed?: boolean;
  /** The command ends once all results are here and checked. */
  readonly early?: boolean;
  /** The command waits until the results are final, also on a terminal. */
  readonly final?: boolean;
  /** Part of the tasks that is computed again. */
  readonly check?: number;
  /** Wei of the chain's coin for challenges. */
  readonly maxCoins?: bigint;
}

export function addWaitingOptions(command: Command): Command {
  command
    .option("--timeout <seconds>", "stop waiting after this time; the job keeps running", whole(1, 2 ** 31))
    .option(
      "--early",
      "exit as soon as all results are downloaded and checked, before they are final (default on a terminal)",
    )
    .addOption(
      new Option("--final", "wait until the results are final (default without a terminal)").conflicts("early"),
    );
  return addCheckOptions(command);
}

/** The options of all commands that check results. */
export function addCheckOptions(command: Command): Command {
  return command
    .option(
      "--check <share>",
      "fraction of tasks that this machine, or for containers another member, recomputes as spot checks, 0 to 1 (default: 0.02)",
      share,
    )
    .option(
      "--max-coins <amount>",
      "maximum native tokens to use for challenging wrong results (default: none without confirmation; 1 CON for gas and lost bonds on a private network; unlimited on the local network)",
      amount,
    );
}

/** The options as the SDK takes them; what was not given is left to its defaults. */
export function estimateOptions(options: JobOptions): EstimateOptions {
  const { budget, replicas, retries, batchSize, bond, auditRate, key, name, onNoQuorum, prepaid, project } = options;
  const { taskFee, stepPrice, steps, seconds, memory, maxOutput } = options;
  const { matchTimeout: match, executeTimeout: execute, window: verify } = options;
  const segment = { seconds: options.segmentSeconds, steps: options.segmentSteps, sample: options.sampleSegments };
  // What an interrupted command had begun is found by these options in this order.
  const chosen: EstimateOptions = {
    ...{ budget, resolver: options.votes ? "votes" : options.resolver, replicas, retries, batchSize, bond, auditRate },
    ...{ key, name, onNoQuorum, prepaid, project },
    limits: { steps, seconds, memoryBytes: inBytes(memory), outputBytes: inBytes(maxOutput) },
    price: { taskFee, stepPrice },
    timeouts: { match, execute, verify },
    ...(options.pool !== undefined && { pool: options.pool }),
    ...(options.private === true && { private: true }),
    ...(options.keeper === false && { keeper: false }),
    ...(options.seed !== undefined && (options.seed === "index" ? { seeding: options.seed } : { seed: options.seed })),
    ...((segment.seconds ?? segment.steps ?? segment.sample) !== undefined && { checkpoints: segment }),
    ...(options.checkpoints === false && { checkpoints: false as const }),
  };
  // A retry may have another program, so its speed is measured anew.
  return options.like === undefined ? chosen : { ...sameSettings(options.like, chosen), price: { taskFee, stepPrice } };
}

/** Bytes of so many MiB. */
export function inBytes(mebibytes: number | undefined): number | undefined {
  return mebibytes === undefined ? undefined : mebibytes * 2 ** 20;
}

/** A parser for commander out of one that throws; `what` says what it takes. */
function parser<T>(parse: (text: string) => T, what: string): (text: string) => T {
  return (text) => {
    try {
      return parse(text);
    } catch {
      throw new InvalidArgumentError(`It must be ${what}.`);
    }
  };
}

const ADDRESS = "an address: 0x and 40 hexadecimal digits";
export const addressIn = parser((text) => address(text), ADDRESS);

/** An amount of CON, in wei. */
export const amount = parser((text) => con(text), "an amount of CON such as 12.5");

export const addresses = (text: string, before: readonly Address[] = []): readonly Address[] => [
  ...before,
  addressIn(text),
];

const judge = parser(
  (text) => (text === "votes" || text === "proofs" ? text : address(text)),
  `votes, proofs, or ${ADDRESS}`,
);

function project(text: string): Hex {
  if (/^0x[0-9a-fA-F]{64}$/.test(text)) return text as Hex;
  throw new InvalidArgumentError("It must be the id of a research project: 0x and 64 hexadecimal digits.");
}

export function big(text: string): bigint {
  if (!/^\d+$/.test(text)) throw new InvalidArgumentError("It must be a whole number.");
  return BigInt(text);
}

function seed(text: string): bigint | "index" {
  if (text === "index") return text;
  if (/^\d{1,78}$/.test(text) && BigInt(text) < 2n ** 256n) return BigInt(text);
  throw new InvalidArgumentError("It must be a whole number from 0 to 2^256 - 1, or `index`.");
}

function share(text: string): number {
  const number = Number(text);
  if (text.trim() !== "" && number >= 0 && number <= 1) return number;
  throw new InvalidArgumentError("It must be a number from 0 to 1.");
}
