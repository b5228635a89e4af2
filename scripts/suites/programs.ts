import { existsSync } from "node:fs";
import { isUnchanged } from "../bundle/stamp.ts";
import { at, ROOT } from "../lib/workspace.ts";

/** Programs that tests start many times, with the names of their bundles. `bin/` uses the first two as well. */
const PROGRAMS: Readonly<Record<string, string>> = {
  "cli/src/main.ts": "conun",
  "worker-node/src/main.ts": "conun-worker",
  "network-node/src/member/storage-main.ts": "conun-storage",
  "test/lib/faulty-worker.ts": "test-faulty-worker",
  "worker-node/test/lib/worker-process.ts": "test-crashing-worker",
};

export interface ProgramBundle {
  readonly source: string;
  readonly file: string;
  readonly stamp: string;
}

export const PROGRAM_BUNDLES: readonly ProgramBundle[] = Object.entries(PROGRAMS).map(([source, name]) => ({
  source,
  file: at("cache", `${name}.cjs`),
  stamp: at("cache", `${name}.stamp`),
}));

export const isCurrent = ({ file, stamp }: ProgramBundle): boolean => existsSync(file) && isUnchanged(stamp, ROOT);
