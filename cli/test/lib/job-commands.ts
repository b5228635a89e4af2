import { writeFile } from "node:fs/promises";
import { expect } from "chai";
import type { Ended } from "./cli.ts";

export const PRIMES = new URL("../../../examples/primes/primes.wasm", import.meta.url).pathname;
/** What no local worker takes: they offer 512 MiB. */
export const NOBODY_TAKES = ["--memory", "2048"];

/** Shorthands for a test that runs commands on the network `local`, with its files in `path`. */
export function jobCommands(command: (...argv: string[]) => Promise<Ended>, path: (name: string) => string) {
  /** Runs a command whose result is one JSON object, and nothing else on standard output. */
  const json = async (...argv: string[]) => {
    const ended = await command(...argv, "--output", "json");
    expect(ended.stdout.trimEnd().split("\n"), ended.stderr).to.have.length(1);
    const value = JSON.parse(ended.stdout) as Record<string, unknown> & { jobId: string };
    expect(misfits(value), argv.join(" ")).to.deep.equal([]);
    return { ...ended, value };
  };
  const lines = async (...content: string[]) => {
    await writeFile(path("lines"), `${content.join("\n")}\n`);
    return path("lines");
  };
  const map = async (...options: string[]) =>
    json("job", "map", PRIMES, "--lines", await lines("10", "1000"), "--yes", ...options);
  return { json, lines, map };
}

/** Fields that hold an amount of wei, or of units of stake: decimal strings in JSON. */
const AMOUNTS = new Set([
  ...[
    "amount",
    "budget",
    "taskFee",
    "minStepPrice",
    "maxStepPrice",
    "stepPrice",
    "perHour",
    "workersGas",
    "bond",
    "earned",
    "paid",
    "funded",
    "free",
    "prepaid",
  ],
  ...["spent", "refunded", "reserved", "expected", "worstCase", "tiedUp", "suggestedBudget", "fees", "cost"],
  ...["penaltyUnits", "slashedUnits", "con", "gas", "p10", "p25", "p50", "p75", "p90"],
]);
/** Fields whose members are amounts by address. */
const TABLES = new Set(["payers", "refunded"]);

/** What in a command's JSON breaks the rule that counts are numbers and amounts decimal strings. */
function misfits(value: unknown, path: readonly string[] = []): string[] {
  if (typeof value === "object" && value !== null) {
    return Object.entries(value).flatMap(([key, item]) => misfits(item, Array.isArray(value) ? path : [...path, key]));
  }
  const [field = "", parent = ""] = path.toReversed();
  // A seed may exceed what a JSON number holds, like an amount.
  const amount = AMOUNTS.has(field) || TABLES.has(parent) || field === "seed";
  const fits = typeof value === "number" ? !amount && Number.isFinite(value) : amount === isDecimal(value);
  return fits || value === null ? [] : [`${path.join(".")}: ${JSON.stringify(value)}`];
}

function isDecimal(value: unknown): boolean {
  return typeof value === "string" && /^\d+$/.test(value);
}
