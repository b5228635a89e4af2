import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Address } from "@conun/sdk";
import { writeWhole } from "../store/whole-file.ts";
import type { Verdict } from "./owner-view.ts";

const FILE = "setup.json";

/** Stake that is about to be given to this machine. Amounts in CON, as commands take them. */
export interface Plan {
  readonly con: string;
  readonly votes: string;
  readonly verdict: Verdict;
  /** For an owner whose key is elsewhere: what is run there. */
  readonly commands?: readonly string[] | undefined;
}

/** What the page has to remember beside configuration, keys and chain, to go on where it was. */
export interface Progress {
  /** The first question is asked once more. */
  readonly beginsAgain?: boolean | undefined;
  /** Whether the owner has stated that this machine stays on. */
  readonly staysOn?: boolean | undefined;
  /** A page that gives away the network's CON. */
  readonly faucet?: string | undefined;
  /** The web app by whose address the network was named. */
  readonly app?: string | undefined;
  /** Whether prices were asked for: some may be left out. */
  readonly isPriced?: boolean | undefined;
  readonly owner?: Address | undefined;
  /** Set before the page makes a wallet, until its owner has a copy. */
  readonly needsBackup?: boolean | undefined;
  readonly plan?: Plan | undefined;
  /** Unix milliseconds. */
  readonly stakedAt?: number | undefined;
  /** Since which block stake was taken out, with its hash: a local network is new at each start. */
  readonly left?: { readonly block: number; readonly hash: string; readonly allotments: readonly number[] } | undefined;
}

export function readProgress(stateDir: string): Progress {
  try {
    return { ...JSON.parse(readFileSync(join(stateDir, FILE), "utf8")) };
  } catch {
    return {};
  }
}

export async function noteProgress(stateDir: string, changes: Progress): Promise<void> {
  await writeWhole(join(stateDir, FILE), Buffer.from(JSON.stringify({ ...readProgress(stateDir), ...changes })));
}
