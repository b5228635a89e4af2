// The results of CI stages, one file each in results/ of the working folder.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";

export interface Counts {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}

export interface StageResult extends Counts {
  readonly name: string;
  /** Milliseconds since 1970. */
  readonly began: number;
  readonly seconds: number;
}

const fileOf = (name: string): string => `results/${name}.json`;

export function writeResult(result: StageResult): void {
  mkdirSync("results", { recursive: true });
  writeFileSync(fileOf(result.name), JSON.stringify(result));
}

export const readResult = (name: string): StageResult | undefined =>
  existsSync(fileOf(name)) ? (JSON.parse(readFileSync(fileOf(name), "utf8")) as StageResult) : undefined;

export const formatCounts = ({ passed, failed, skipped }: Counts): string =>
  `${passed} passed, ${failed} failed, ${skipped} skipped`;

export function parseCounts(line: string): Counts | undefined {
  const match = /^(\d+) passed, (\d+) failed, (\d+) skipped$/.exec(line);
  return match === null ? undefined : { passed: Number(match[1]), failed: Number(match[2]), skipped: Number(match[3]) };
}

export function stageLine({ name, seconds, passed, failed }: StageResult): string {
  const tests = passed > 0 ? `  ${passed} tests passed` : "";
  return `${failed > 0 ? "FAILED" : "ok    "} ${name.padEnd(14)} ${String(seconds).padStart(5)} s${tests}`;
}
