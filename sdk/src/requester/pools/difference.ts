import { plainLine } from "../../logs/lines.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { ClockMask } from "../verify/clock-readings.ts";
import { compareResults, STDOUT } from "../verify/compare-stored.ts";
import { hasFailed } from "../verify/comparison.ts";
import { isMismatch, type Mismatch } from "../verify/finding.ts";
import type { Comparison } from "./record.ts";

const NAMED = 3;
const MAX_NAME = 120;

type Compared = Pick<TaskResult, "index" | "kind" | "code" | "trap" | "output" | "stored">;

/** Where two runs of a task differ. */
export interface Difference {
  /** One sentence. */
  readonly text: string;
  /** Empty if the runs ended differently. */
  readonly places: readonly { readonly path: string; readonly mismatch: Mismatch }[];
}

const endingOf = ({ kind, code, trap }: Compared): string => (kind === "halted" ? `exit code ${code}` : `trap ${trap}`);

/** A worker has chosen the path. */
export const placeName = (path: string): string =>
  path === STDOUT ? "standard output" : JSON.stringify(`/out/${plainLine(path.slice(0, MAX_NAME))}`);

/** With a custom comparison, it names what is not byte for byte the same. */
export async function differenceOf(
  [a, b]: readonly [Compared, Compared],
  comparison: Comparison,
  ignored: string,
  signal?: AbortSignal,
  mask?: ClockMask,
): Promise<Difference | undefined> {
  if ((hasFailed(a) || hasFailed(b)) && endingOf(a) !== endingOf(b)) {
    const text = `One run of task ${a.index} ended with ${endingOf(a)}, and another with ${endingOf(b)}.`;
    return { text, places: [] };
  }
  const places: Difference["places"][number][] = [];
  const tolerance = comparison === "custom" ? 0 : comparison;
  for await (const [path, mismatch] of compareResults(a, b, tolerance, ignored, signal, mask))
    if (isMismatch(mismatch)) places.push({ path, mismatch });
  const paths = places.map(({ path }) => path);
  if (paths.length === 0) return undefined;
  const more = paths.length > NAMED ? ` and ${paths.length - NAMED} more` : "";
  return {
    text: `The runs of task ${a.index} differ in ${paths.slice(0, NAMED).map(placeName).join(", ")}${more}.`,
    places,
  };
}
