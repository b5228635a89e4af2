import { setTimeout as sleep } from "node:timers/promises";
import { accountOf, decide, directoryFor, type MemberFolder } from "@conun/network-node/internal";
import { failure, hasPools, isPoolName } from "@conun/sdk";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { connectAny } from "../votes/voter.ts";

const WAITING = { tries: 400, ms: 300 } as const;

/** Gives a network its pool, unless it has one. @returns The pool's name. */
export async function ensurePool(context: Context, folder: MemberFolder): Promise<string> {
  const { signal } = context;
  const directory = await directoryFor(folder, signal);
  if (directory?.pool !== undefined) return directory.pool.name;
  await using voter = await connectAny(context, { member: folder.path });
  if (!hasPools(voter.client)) {
    throw failure("POOLS_UNSUPPORTED", "This network's market has no pools.", {
      hint: `Run \`${COMMAND} network upgrade\`.`,
    });
  }
  const { name } = folder.genesis;
  const pool = isPoolName(name) ? name : "machines";
  await decide(folder, { kind: "pool", pool, manager: accountOf(folder.keys).toLowerCase() }, signal);
  for (let tries = 0; tries < WAITING.tries; tries++) {
    if ((await directoryFor(folder, signal))?.pool !== undefined) return pool;
    await sleep(WAITING.ms, undefined, { signal });
  }
  throw failure("NETWORK_UNREACHABLE", `"${folder.settings.name}" has not created the network's pool.`, {
    hint: "Check that this validator runs, read its log, and repeat the command.",
  });
}
