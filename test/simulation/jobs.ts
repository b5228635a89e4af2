// The command line of each kind of job, and the outputs that it must give. None of them is computed with the sandbox.
import { POOL } from "../guarantees/lib/network.ts";
import type { User } from "../guarantees/lib/user.ts";
import { PRIMES } from "../lib/default-market.ts";
import { mixedWhole, SHORTEST } from "../lib/long-tasks.ts";
import { mixer, mixerInput, readMixed } from "../lib/programs.ts";
import { inputOf, outputOf } from "../lib/simulation/waiting-program.ts";
import type { JobPlan } from "./plan.ts";

const PRIVATE = ["--private", "--pool", `${POOL}`];
const LONGEST_WAIT_MS = 15_000;
/** Turns of the mixer that take one, two and three of the shortest segments. The sandbox computes each only once. */
const TURNS = [1_000_000, 30_000_000, 55_000_000];

export interface JobCommand {
  readonly args: readonly string[];
  readonly expected: readonly string[];
  /** An output file's content, in the form of `expected`. */
  readonly read: (bytes: Buffer) => string;
}

const asText = (bytes: Buffer): string => bytes.toString().trim();

function countPrimes(limit: number): number {
  const isComposite = new Uint8Array(limit + 1);
  let count = 0;
  for (let number = 2; number <= limit; number++) {
    if (isComposite[number]) continue;
    count++;
    for (let multiple = number * number; multiple <= limit; multiple += number) isComposite[multiple] = 1;
  }
  return count;
}

const mixedOutputs = new Map<string, string>();

function mixedOnce(turns: number, value: number): string {
  const key = `${turns} ${value}`;
  if (!mixedOutputs.has(key)) mixedOutputs.set(key, mixedWhole(turns, value));
  return mixedOutputs.get(key) as string;
}

/** Writes the job's files into its user's folder. */
export function commandOf({ kind, sizes }: JobPlan, user: User, name: string): JobCommand {
  const folderOf = (inputs: readonly (string | Uint8Array)[]): string => {
    for (const [task, input] of inputs.entries()) user.write(`inputs/${task}`, input);
    return user.path("inputs");
  };
  const limits = sizes.map((size) => Math.ceil(10 + 20_000 * size));
  const counts = limits.map(countPrimes);
  const primes = (...flags: string[]): JobCommand => ({
    args: ["job", "map", PRIMES, folderOf(limits.map(String)), ...flags],
    expected: counts.map(String),
    read: asText,
  });
  switch (kind) {
    case "short":
      return primes();
    case "private":
      return primes(...PRIVATE);
    case "quorum":
      return primes("--votes", "--replicas", "2");
    case "waiting":
    case "private waiting": {
      const inputs = sizes.map((size, task) => inputOf(`${name}-${task}`, Math.ceil(size * LONGEST_WAIT_MS)));
      const expected = sizes.map((_, task) => outputOf(`${name}-${task}`));
      const flags = kind === "private waiting" ? PRIVATE : [];
      return { args: ["job", "map", PRIMES, folderOf(inputs), ...flags], expected, read: asText };
    }
    case "long": {
      const tasks = sizes.map((size, task) => [TURNS[Math.floor(size * TURNS.length)] as number, task + 1] as const);
      const inputs = folderOf(tasks.map((task) => mixerInput(...task)));
      // By default a segment takes two minutes, and its challenge window ten.
      const flags = [...SHORTEST, "--window", "30", "--budget", "5"];
      const args = ["job", "map", user.write("mixer.wasm", mixer), inputs, ...flags];
      return { args, expected: tasks.map((task) => mixedOnce(...task)), read: readMixed };
    }
    case "pipeline": {
      const step = `[[step]]\nprogram = ${JSON.stringify(PRIMES)}\n`;
      const file = user.write(
        "pipeline.toml",
        `folder = ${JSON.stringify(folderOf(limits.map(String)))}\n${step}${step}`,
      );
      return { args: ["pipeline", "run", file], expected: counts.map(countPrimes).map(String), read: asText };
    }
  }
}
