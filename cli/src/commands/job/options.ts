import { type Address, address, con, type EstimateOptions, type Hex, type JobSpec } from "@conun/sdk";
import { sameSettings } from "@conun/sdk/node";
import { whole } from "@conun/worker-node/cli";
import { type Command, InvalidArgumentError, Option } from "commander";

export { whole };

/** What a job argument may be. */
export const JOB = "id of the job, or its beginning";

/** Adds the options of `run`, `map` and `estimate` that shape a job. */
export function addJobOptions(command: Command): Command {
  return command
    .option("--budget <con>", "most that the job may cost, in CON; what is suggested", amount)
    .option(
      "--resolver <who>",
      "who judges results: votes, proofs, or a resolver's address; proofs, if they can judge such tasks",
      judge,
    )
    .addOption(new Option("--votes", "the same as --resolver votes").conflicts("resolver"))
    .option("--replicas <n>", "workers that have to agree on a batch; 1", whole(1, 15))
    .option("--retries <n>", "further workers that votes ask, in case results differ; 1", whole(0, 14))
    .option("--batch-size <n>", "tasks that one worker takes at a time; by what was measured", whole(1, 2 ** 32 - 1))
    .option(
      "--task-fee <con>",
      "pay for each task, in CON; the price of 2 ms, and workers' gas where that is dear",
      amount,
    )
    .option("--step-price <con>", "pay for 10^9 steps, in CON; the network's median, else its reference price", amount)
    .option("--bond <con>", "stake that a worker puts up for a batch, in CON; by its price", amount)
    .option("--audit-rate <share>", "share of batches that one more worker repeats, 0 to 1; by price and bond", share)
    .option(
      "--window <seconds>",
      "from the last result to payment; what finding a wrong one takes",
      whole(1, 30 * 86_400),
    )
    .option("--steps <n>", "step limit of one task; by what was measured", big)
    .option("--memory <mib>", "memory limit of one task, in MiB; 512", whole(1, 4096))
    .option("--max-output <mib>", "output limit of one task, in MiB; 10", whole(1, 2 ** 20))
    .option(
      "--seconds <n>",
      "cut off a task after this time on a slow machine; none: each runs to its end",
      whole(1, 86_400),
    )
    .option("--match-timeout <seconds>", "nothing is claimed any more after this time; a day", whole(1, 30 * 86_400))
    .option("--execute-timeout <seconds>", "from a claim to its result; by what was measured", whole(1, 30 * 86_400))
    .option("--key <text>", "idempotency key: the same key never posts twice")
    .option("--name <text>", "name of the job")
    .addOption(
      new Option("--on-no-quorum <what>", "what to do with a batch that too few workers vote on").choices([
        "reopen",
        "refund",
      ]),
    )
    .option("--project <id>", "research project that the job is for; with --budget 0 it pays no fees", project)
    .option("--allow-failures", "with --yes: post although every task that was tried here failed")
    .option("--no-keeper", "pay for results whether or not the storage has signed for their outputs")
    .option("--prepaid", "pay out of the prepaid balance; what is left goes back there");
}

export interface JobOptions
  extends Pick<EstimateOptions, "budget" | "resolver" | "replicas" | "retries" | "batchSize" | "bond" | "auditRate">,
    Pick<EstimateOptions, "key" | "name" | "onNoQuorum" | "prepaid" | "project" | "keeper"> {
  /** The job whose tasks are posted again. */
  readonly like?: JobSpec;
  readonly votes?: true;
  readonly allowFailures?: true;
  readonly taskFee?: bigint;
  readonly stepPrice?: bigint;
  readonly steps?: bigint;
  /** MiB, as `maxOutput`. */
  readonly memory?: number;
  readonly maxOutput?: number;
  /** Times in seconds. */
  readonly seconds?: number;
  readonly window?: number;
  readonly matchTimeout?: number;
  readonly executeTimeout?: number;
}

export interface WaitingOptions {
  /** Seconds in all; the job goes on when they are over. */
  readonly timeout?: number;
  /** False: the job is left as it is. */
  readonly settle?: boolean;
  /** Results are taken as soon as they are revealed; no window is waited for and nothing is settled. */
  readonly revealed?: boolean;
  /** The command ends once all results are here and checked. */
  readonly early?: boolean;
  /** Part of the tasks that is computed again. */
  readonly check?: number;
  /** Wei of the chain's coin for challenges. */
  readonly maxCoins?: bigint;
}

export function addWaitingOptions(command: Command): Command {
  return command
    .option("--timeout <seconds>", "stop waiting after this time; the job goes on", whole(1, 2 ** 31))
    .option("--early", "end as soon as all results are here and checked, before they are final")
    .option("--check <share>", "part of the tasks that this machine computes again, 0 to 1; 0.02", share)
    .option(
      "--max-coins <amount>",
      "most of the chain's coin for challenging wrong results; none unless you agree, on a network of your own 1 CON, on the local one any",
      amount,
    );
}

/** The options as the SDK takes them; what was not given is left to its defaults. */
export function estimateOptions(options: JobOptions): EstimateOptions {
  const { budget, replicas, retries, batchSize, bond, auditRate, key, name, onNoQuorum, prepaid, project } = options;
  const { taskFee, stepPrice, steps, seconds, memory, maxOutput } = options;
  const { matchTimeout: match, executeTimeout: execute, window: verify } = options;
  // What an interrupted command had begun is found by these options in this order.
  const chosen: EstimateOptions = {
    ...{ budget, resolver: options.votes ? "votes" : options.resolver, replicas, retries, batchSize, bond, auditRate },
    ...{ key, name, onNoQuorum, prepaid, project },
    limits: { steps, seconds, memoryBytes: inBytes(memory), outputBytes: inBytes(maxOutput) },
    price: { taskFee, stepPrice },
    timeouts: { match, execute, verify },
    ...(options.keeper === false && { keeper: false }),
  };
  return options.like === undefined ? chosen : sameSettings(options.like, chosen);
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

function share(text: string): number {
  const number = Number(text);
  if (text.trim() !== "" && number >= 0 && number <= 1) return number;
  throw new InvalidArgumentError("It must be a number from 0 to 1.");
}
