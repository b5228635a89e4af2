import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { writeWhole } from "../store/whole-file.ts";

const FILE = "anyway.json";

/** Lets a machine compute outside its hours and while it is used. @param until Unix milliseconds; undefined ends it. */
export async function setAnyway(stateDir: string, until: number | undefined): Promise<void> {
  if (until === undefined) rmSync(join(stateDir, FILE), { force: true });
  else await writeWhole(join(stateDir, FILE), Buffer.from(JSON.stringify({ until })));
}

/** Until when its owner lets it; undefined if not now. */
export function anywayUntil(stateDir: string, now: number): number | undefined {
  try {
    const { until } = JSON.parse(readFileSync(join(stateDir, FILE), "utf8")) as { readonly until: number };
    return until > now ? until : undefined;
  } catch {
    return undefined;
  }
}
