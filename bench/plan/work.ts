import { readFile } from "node:fs/promises";
import type { NamedProgram } from "@conun/sdk";
import { buildProgram } from "@conun/sdk/node";
import { at } from "../../scripts/lib/workspace.ts";
import type { BenchContext } from "../lib/report.ts";
import { atHome } from "./timing.ts";

const WORDS = ["river", "stone", "봄", "a", "lantern", "of", "바다", "quiet"];

/** A text of so many words; the same for the same number. */
export function text(number: number, words: number): string {
  return Array.from(
    { length: words },
    (_, place) => WORDS[(number + place * place + (place >> 2)) % WORDS.length],
  ).join(" ");
}

/** So many inputs, by their numbers from 0. */
export const some = (count: number, input: (task: number) => string): string[] =>
  Array.from({ length: Math.ceil(count) }, (_, task) => input(task));

const script = async (name: string, source: string): Promise<NamedProgram> => ({
  name,
  bytes: (await buildProgram(source, { language: name.endsWith(".py") ? "python" : "javascript" })).bytes,
});

export const countInJavaScript = (): Promise<NamedProgram> =>
  script(
    "count.js",
    `const seen = new Map();
for (const word of require("fs").readFileSync(0, "utf8").split(" ")) seen.set(word, (seen.get(word) ?? 0) + 1);
console.log(JSON.stringify([...seen]));`,
  );

export const countInPython = (): Promise<NamedProgram> =>
  script(
    "count.py",
    `import collections, sys
print(collections.Counter(sys.stdin.read().split()).most_common(3))`,
  );

/** The price of a call option by so many random paths: it reads their number and the strike. */
export const option = (): Promise<NamedProgram> =>
  script(
    "option.py",
    `import math, random, sys
paths, strike = map(int, sys.stdin.read().split())
random.seed(strike)
gains = (max(0, 100 * math.exp(0.01 + 0.2 * random.gauss(0, 1)) - strike) for _ in range(paths))
print(round(math.exp(-0.03) * sum(gains) / paths, 2))`,
  );

/** Goes so many times through a loop. */
export const loop = (): Promise<NamedProgram> =>
  script(
    "loop.js",
    `let value = 1;
for (let left = Number(require("fs").readFileSync(0, "utf8")); left > 0; left--) value = (value * 31 + 7) % 65521;
console.log(value);`,
  );

export const example = async (name: string): Promise<NamedProgram> => ({
  name: `${name}.wasm`,
  bytes: await readFile(at("examples", name, `${name}.wasm`)),
});

/** The amount of work, one at least, with which a task takes about so many steps, where these grow evenly with it. */
export async function amountFor(
  steps: number,
  program: NamedProgram,
  input: (amount: number) => string,
  context: BenchContext,
): Promise<number> {
  const [few, many] = [100, 1_100];
  const { results } = await atHome({ program, inputs: [input(few), input(many)] }, context);
  const [low = 0, high = 0] = results.map((result) => Number(result.steps));
  return Math.max(1, Math.round(few + ((steps - low) * (many - few)) / (high - low)));
}
