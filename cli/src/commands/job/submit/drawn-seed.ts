/** The seed of a command that names none. It is new for each run, but an interrupted command comes back to its own. */
import { createHash } from "node:crypto";
import { mkdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { ConunError } from "@conun/sdk";
import { writePrivate } from "@conun/sdk/internal/node";
import { drawSeed } from "@conun/sdk/internal/request";
import { type Conun, conunPaths } from "@conun/sdk/node";
import { announce, present } from "../record/presence.ts";
import type { Seed } from "../record/seed.ts";
import { commandOf, type PostingCommand, unfinishedSeeds } from "./unfinished.ts";

/** A command holds its seed until it ends. */
export interface HeldSeed extends AsyncDisposable {
  readonly value: Seed;
  /** Results will come of it, so no later run may take it. */
  markUsed(): Promise<void>;
}

const nothing = async (): Promise<void> => undefined;
const folder = (): string => join(conunPaths().data, "seeds");

/** A seed that the user, a key or a results folder has determined. */
export const fixedSeed = (value: Seed): HeldSeed => ({ value, markUsed: nothing, [Symbol.asyncDispose]: nothing });

/**
 * Takes the seed of the command's unfinished job, or else that of its interrupted upload, or else a new one.
 *
 * Equal commands that run at the same time share a job if they share a results folder. Otherwise they are replicates.
 */
export async function holdSeed(client: Conun["client"], command: PostingCommand): Promise<HeldSeed> {
  const { program, inputs, out } = command;
  await mkdir(folder(), { recursive: true, mode: 0o700 });
  // An upload also continues with other options, such as a larger budget.
  const upload = commandOf({ program, inputs, out, options: {} });
  const unusedPath = join(folder(), `unused-${createHash("sha256").update(JSON.stringify(upload)).digest("hex")}`);
  const unused = await readOrDraw(unusedPath);
  const unfinished = await unfinishedSeeds(client, command);
  const take = async (value: Seed): Promise<HeldSeed | undefined> => {
    const markUsed = value === unused ? () => rm(unusedPath, { force: true }) : nothing;
    if (out !== undefined) return { ...fixedSeed(value), markUsed };
    const own = await announce(folder(), `seed-${value}`);
    if ((await present(folder(), `seed-${value}`)).length === 1) return { ...own, value, markUsed };
    await own[Symbol.asyncDispose]();
    return undefined;
  };
  for (const candidates = [...unfinished, unused]; ;) {
    const held = await take(candidates.shift() ?? drawSeed());
    if (held !== undefined) return held;
  }
}

async function readOrDraw(path: string): Promise<bigint> {
  const drawn = drawSeed();
  try {
    await writePrivate(path, String(drawn), false);
    return drawn;
  } catch (error) {
    if (!(error instanceof ConunError && error.code === "KEYSTORE_EXISTS")) throw error;
  }
  const text = await readFile(path, "utf8").catch(() => "");
  return /^\d+$/.test(text) ? BigInt(text) : drawn;
}
