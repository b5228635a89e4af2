import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { at } from "../../../scripts/lib/workspace.ts";
import { type Anvil, startAnvil } from "../../lib/anvil.ts";
import { unpackChain } from "../data/archive.ts";
import { DATA_FILES, type DataKind, RECORDINGS } from "../recordings.ts";

const DATA = at("test/released/data");

/** The folder of data that a release wrote, and the recorder's description of it. */
export interface Fixture<Facts> {
  readonly commit: string;
  readonly path: string;
  readonly facts: Facts;
}

/** A recording of a release. Throws if one of its files is missing. */
export function fixtureOf<Facts>(commit: string, kind: DataKind): Fixture<Facts> {
  const files = DATA_FILES[kind].map((file) => join(DATA, commit, file));
  const missing = files.filter((file) => !existsSync(file));
  if (missing.length > 0) throw new Error(`The ${kind} recording of ${commit} lacks ${missing.join(", ")}`);
  const [first = ""] = files;
  const facts = first.endsWith(".json") ? JSON.parse(readFileSync(first, "utf8")) : undefined;
  return { commit, path: dirname(first), facts };
}

/** The recordings of one kind, of all releases that must have it. */
export const fixturesWith = <Facts>(kind: DataKind): Fixture<Facts>[] =>
  Object.entries(RECORDINGS)
    .filter(([, kinds]) => kinds.includes(kind))
    .map(([commit]) => fixtureOf(commit, kind));

/** Starts a recorded chain on a free port. @param time When it was saved, in unix seconds: its clock continues from there. */
export async function resumeChain(file: string, time: number): Promise<Anvil> {
  const args = ["--chain-id", "31337", "--hardfork", "cancun", "--block-time", "1", "--mixed-mining"];
  const state = unpackChain(file);
  const chain = await startAnvil(...args, "--no-request-size-limit", "--timestamp", String(time + 1));
  await chain.request("anvil_loadState", state);
  return chain;
}
