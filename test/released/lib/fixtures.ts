import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { at } from "../../../scripts/lib/workspace.ts";
import { type Anvil, startAnvil } from "../../lib/anvil.ts";
import { unpackChain } from "../data/archive.ts";

const DATA = at("test/released/data");

/** The folder of data that a release wrote, and the recorder's description of it. */
export interface Fixture<Facts> {
  readonly commit: string;
  readonly path: string;
  readonly facts: Facts;
}

/** The releases whose data has a description with this file name. Throws if there is none. */
export function fixturesWith<Facts>(name: string): Fixture<Facts>[] {
  const files = globSync(`*/${name}`, { cwd: DATA }).sort();
  if (files.length === 0) throw new Error(`No folder in ${DATA} has ${name}`);
  return files.map((file) => ({
    commit: dirname(file),
    path: join(DATA, dirname(file)),
    facts: JSON.parse(readFileSync(join(DATA, file), "utf8")),
  }));
}

/** Starts a recorded chain on a free port. @param time When it was saved, in unix seconds: its clock continues from there. */
export async function resumeChain(file: string, time: number): Promise<Anvil> {
  const args = ["--chain-id", "31337", "--hardfork", "cancun", "--block-time", "1", "--mixed-mining"];
  const state = unpackChain(file);
  const chain = await startAnvil(...args, "--timestamp", String(time + 1));
  await chain.request("anvil_loadState", state);
  return chain;
}
