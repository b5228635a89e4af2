import { type ResultLeaf, resultTree, toHex } from "@conun/vm";
import { concat, keccak, toBytes } from "@conun/vm/internal";
import { isMisbilled } from "../protocol/billing.ts";
import type { AssignmentRef } from "../protocol/dispute.ts";
import type { Hex } from "../protocol/primitives.ts";
import { batchRange } from "../protocol/spec.ts";
import type { Storages } from "../storage/storages.ts";
import type { RevealedRoot } from "./demand/demand-check.ts";
import { locate, type ShownPath, wrongPositions } from "./game/locate.ts";
import { leafFields } from "./game/opening.ts";
import { inOrder, type RecomputeOptions, recompute } from "./recompute.ts";
import { type DisputeSource, publishedOutputs } from "./source.ts";

/** What to examine, and with what. */
export interface ExamineOptions extends Omit<RecomputeOptions, "positions">, RevealedRoot {
  readonly source: DisputeSource;
  readonly ref: AssignmentRef;
  /** Where its outputs are said to be; without places to ask, or none that serves them, they count as withheld. */
  readonly hints?: readonly string[] | undefined;
  readonly storages?: Storages | undefined;
  /** Part of the tasks that is computed again, above 0 and at most 1, which it is if left out; at least one task. */
  readonly share?: number | undefined;
  /** What the choice is drawn from; random if left out, so that nobody knows it before. */
  readonly seed?: Hex | undefined;
  /** Paths of the revealed tree that were seen: in openings, and in answers to data requests. */
  readonly shown?: readonly ShownPath[] | undefined;
}

/**
 * What examining found. `right`: all of it is what everybody gets. `sampled`: the tasks that were drawn are. `wrong`:
 * `wrong` can be challenged. `ask`: it is wrong, and its leaves are withheld: have `ask` shown by a data request, and examine
 * again with what was shown. `withheld`: the leaves are not served, and a share of the tasks says nothing then.
 */
export type Verdict = "right" | "sampled" | "wrong" | "ask" | "withheld";

export interface Examination {
  readonly verdict: Verdict;
  /** Positions that are wrong, of those that were looked at. */
  readonly wrong: readonly bigint[];
  readonly ask: bigint | undefined;
  /** Tasks that were computed here. */
  readonly recomputed: number;
  /** Units of the meter that they took. */
  readonly steps: bigint;
  readonly seconds: number;
  /** True leaves of the tasks that were looked at, by position. */
  readonly truth: ReadonlyMap<number, ResultLeaf>;
}

/**
 * Computes a batch, or some of its tasks, again, and compares with what was revealed.
 *
 * @throws What the source and the engine throw; the signal's reason.
 */
export async function examine(options: ExamineOptions): Promise<Examination> {
  const { source, ref, root, totalSteps, share = 1, known, shown = [], signal, onProgress } = options;
  const started = performance.now();
  const material = await source.job(ref.jobId, { signal });
  const { spec } = material;
  const { hints = [], storages } = options;
  const result = { spec, batch: ref.batch, root };
  const outputs = storages && hints.length > 0 ? await publishedOutputs(result, hints, storages, signal) : undefined;
  const published = outputs?.leaves;
  const { count } = batchRange(spec, ref.batch);
  const whole = share >= 1 || known?.size === count;
  if (published === undefined && !whole) return finding("withheld", started);
  const positions = whole ? undefined : drawPositions(count, share, options.seed);
  const truth = await recompute(source, material, ref.batch, { positions, known, signal, onProgress });
  const fresh = [...truth].filter(([position]) => known?.has(position) !== true).map(([, leaf]) => leaf);
  const done = { truth, recomputed: fresh.length, steps: fresh.reduce((sum, leaf) => sum + leaf.steps, 0n) };
  if (published !== undefined) {
    const own = new Map([...truth].map(([position, leaf]) => [position, leafFields(leaf)]));
    const wrong = wrongPositions(published.map(leafFields), own).map(BigInt);
    if (wrong.length === 0 && isMisbilled(totalSteps, published)) wrong.push(0n);
    return finding(wrong.length > 0 ? "wrong" : whole ? "right" : "sampled", started, { ...done, wrong });
  }
  const found = locate(resultTree(inOrder(truth)), root, totalSteps, shown);
  if (found.kind === "right") return finding("right", started, done);
  const position = BigInt(found.position);
  if (found.kind === "wrong") return finding("wrong", started, { ...done, wrong: [position] });
  return finding("ask", started, { ...done, ask: position });
}

function finding(verdict: Verdict, started: number, rest: Partial<Examination> = {}): Examination {
  const seconds = (performance.now() - started) / 1000;
  return { verdict, wrong: [], ask: undefined, recomputed: 0, steps: 0n, truth: new Map(), ...rest, seconds };
}

/** Some positions of a batch, drawn by a seed: at least one. */
function drawPositions(count: number, share: number, seed: Hex = randomSeed()): number[] {
  const wanted = Math.min(count, Math.max(1, Math.ceil(share * count)));
  const ticket = (position: number): string =>
    toHex(keccak(concat([toBytes(seed), new Uint8Array(new BigUint64Array([BigInt(position)]).buffer)])));
  return Array.from({ length: count }, (_, position) => ({ position, ticket: ticket(position) }))
    .sort((a, b) => (a.ticket < b.ticket ? -1 : 1))
    .slice(0, wanted)
    .map(({ position }) => position)
    .sort((a, b) => a - b);
}

function randomSeed(): Hex {
  return toHex(crypto.getRandomValues(new Uint8Array(32)));
}
