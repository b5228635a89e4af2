/** What to do about runs that differ, with the advice that fits the differing file first. */
import { STDOUT } from "../verify/compare-stored.ts";
import type { Mismatch } from "../verify/finding.ts";
import type { Difference } from "./difference.ts";
import type { Comparison } from "./record.ts";

const LOG = /(^|[./_-])(logs?|err|stderr|time|times|timings?|benchmarks?)($|[./_-])/i;
const SEED = "Seed the program from CONUN_SEED";

function adviceOn(mismatch: Mismatch | undefined, tolerance: number): string {
  if (tolerance === 0 && mismatch === "bytes")
    return `A tolerance of 0 compares bytes, so raise it to allow for rounding and for the time in a gzip header. ${SEED}, and print no times or host names.`;
  switch (mismatch) {
    case "bytes":
      return "Binary files are compared byte for byte, and archives, PDF and HDF5 files often contain the time. Write text, .npy or safetensors instead, or give a `--compare` script.";
    case "gzip":
      return "A gzip file is damaged or unpacks to too much, so its bytes were compared. Close it before the program ends, and write it without a time, as `gzip -n` does.";
    case "missing":
      return "Only one run has such a file. Give files the same names in every run, and delete temporary ones.";
    case "words":
      return `The words or the layout differ. Print no running times or host names, and sort what has no fixed order. ${SEED}.`;
    case "whole":
      return `Whole numbers differ, and they must be equal. ${SEED}, and print no running times or process ids. If they are float32 sums, raise the tolerance (now ${tolerance}).`;
    case "number":
      return `Numbers differ. ${SEED}, and print no running times. If only rounding differs, print more digits or raise the tolerance (now ${tolerance}).`;
    case undefined:
      return `${SEED}, and check that no task is close to a limit.`;
  }
}

export function adviceFor(difference: Difference | undefined, comparison: Comparison, jobId: string): string {
  if (comparison === "custom") return `${SEED}, or change the \`compare\` function.`;
  const { places = [] } = difference ?? {};
  const ignore = `If such a file may differ, as a log does, leave it out with \`conun job get ${jobId.slice(0, 10)} --compare-ignore NAME\`.`;
  const result = places.find(({ path }) => !LOG.test(path));
  if (result === undefined && places.length > 0) return ignore;
  const advice = adviceOn(result?.mismatch, comparison);
  return places.some(({ path }) => path !== STDOUT) ? `${advice} ${ignore}` : advice;
}
