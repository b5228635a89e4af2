// The kinds of job. Each runs through the command line. One that is added to `KINDS` gets every scenario.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { PRIMES } from "../lib/default-market.ts";
import { mixedWhole, SHORTEST } from "../lib/long-tasks.ts";
import { testImage } from "../lib/podman.ts";
import { mixer, mixerInput, readMixed } from "../lib/programs.ts";
import { POOL } from "./lib/network.ts";
import { given, type Kind, type Options, type Outcome, outcomeOf } from "./lib/subject.ts";
import type { User } from "./lib/user.ts";

/** Two inputs of the primes example, and its outputs. */
export const LIMITS = ["1000", "1000000"];
export const PRIME_COUNTS = ["168", "78498"];
/** Turns of the mixer that take three of the shortest segments. */
const TURNS = 55_000_000;

const flagsOf = (options: Options): string[] =>
  given(options).flatMap(([name, value]) => (value === true ? [`--${name}`] : [`--${name}`, `${value}`]));

/** @returns The folder. */
function writeInputs(user: User, inputs: readonly (string | Uint8Array)[]): string {
  for (const [task, input] of inputs.entries()) user.write(`inputs/${task}`, input);
  return user.path("inputs");
}

/** Runs a command that writes its results to a folder. */
function command(
  user: User,
  [noun, verb, ...args]: string[],
  read = (bytes: Buffer) => `${bytes}`.trim(),
): Promise<Outcome> {
  return outcomeOf(user.conun(noun, verb, "--out", user.path("out"), "--yes", "--output", "json", ...args), (json) => {
    const files = readdirSync(user.path("out")).filter((name) => /^\d/.test(name));
    return {
      outputs: files.sort().map((name) => read(readFileSync(user.path("out", name)))),
      summary: JSON.parse(json),
    };
  });
}

export const short: Kind = {
  name: "short",
  hasProofs: true,
  run: (user, options) =>
    command(user, ["job", "map", "--final", PRIMES, writeInputs(user, LIMITS), ...flagsOf(options)]),
  expected: () => PRIME_COUNTS,
  paidTasks: () => LIMITS.length,
};

/** Different for each user, so that no two cells share checkpoints. */
const seedsOf = ({ key }: User): number[] => [0, 1].map((task) => Number(key.address.slice(0, 12)) + task);

export const long: Kind = {
  name: "long",
  hasProofs: true,
  refuses: ["private"],
  run(user, options) {
    const inputs = writeInputs(
      user,
      seedsOf(user).map((seed) => mixerInput(TURNS, seed)),
    );
    // By default a segment takes two minutes, and its challenge window ten.
    const flags = [...SHORTEST, "--window", "30", ...flagsOf({ budget: "5", ...options })];
    return command(user, ["job", "map", "--final", user.write("mixer.wasm", mixer), inputs, ...flags], readMixed);
  },
  expected: (user) => seedsOf(user).map((seed) => mixedWhole(TURNS, seed)),
  paidTasks: ({ checked }) => checked.segments.total + checked.segments.confirmed,
};

export const container: Kind = {
  name: "container",
  hasProofs: false,
  needsContainers: true,
  async run(user, options) {
    const { network } = user;
    const image = await network.shared("image", () => testImage(join(network.market.folder, "image"), ["tr"]));
    const flags = ["--image", image, ...flagsOf({ pool: POOL, ...options })];
    return command(user, [
      "job",
      "map",
      "--final",
      ...flags,
      writeInputs(user, ["alpha", "bravo"]),
      "--",
      "tr",
      "a-z",
      "A-Z",
    ]);
  },
  expected: () => ["ALPHA", "BRAVO"],
  // One task of each worker is checked by another.
  paidTasks: ({ tasks, workers }) => tasks + workers,
};

export const encrypted: Kind = {
  ...short,
  name: "private",
  hasProofs: false,
  run: (user, options) => short.run(user, { private: true, pool: POOL, ...options }),
};

export const pipeline: Kind = {
  name: "pipeline",
  hasProofs: true,
  run(user, { budget, ...ofSteps }) {
    const keysOf = (options: Options) => given(options).map(([name, value]) => `${name} = ${value}`);
    const step = ["[[step]]", `program = ${JSON.stringify(PRIMES)}`, ...keysOf(ofSteps)];
    const lines = [`folder = ${JSON.stringify(writeInputs(user, LIMITS))}`, ...keysOf({ budget }), ...step, ...step];
    return command(user, ["pipeline", "run", "--final", user.write("pipeline.toml", lines.join("\n"))]);
  },
  expected: () => ["39", "7702"],
  paidTasks: () => 2 * LIMITS.length,
};

export const KINDS: readonly Kind[] = [short, long, container, encrypted, pipeline];
