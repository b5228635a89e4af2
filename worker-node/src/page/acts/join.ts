import { rm } from "node:fs/promises";
import type { CommandContext } from "../../commands/context.ts";
import { savePublicNode } from "../../commands/join-public.ts";
import { joinTargetOf } from "../../commands/join-target.ts";
import { loadAgain } from "../../config/load.ts";
import { readJoinCode, writeJoinCode } from "../../fleet/join-code.ts";
import { savedCodeFile } from "../../fleet/saved-code.ts";
import { writeWhole } from "../../store/whole-file.ts";
import { findCoordinator } from "../find-coordinator.ts";
import { urlIn } from "../pasted.ts";
import type { Asked } from "../requests.ts";
import { joinLab } from "./join-lab.ts";
import { start, stop, uninstall } from "./run.ts";

/** Joins what `conun-worker join` would, and starts. A node that runs is stopped only once the new role is certain. */
export async function join(context: CommandContext, { line, withMachine }: Asked<"join">): Promise<void> {
  const given = urlIn(line);
  const target = joinTargetOf(given);
  if (target === "invitation") await joinLab(context, given, withMachine);
  else if (target === "public") await joinPublicFleet(context, given);
  else await joinPrivateFleet(context, given);
  await start({ ...context, loaded: loadAgain(context.loaded, { network: undefined }) }, { withMachine });
}

async function joinPublicFleet(context: CommandContext, given: string): Promise<void> {
  const url = await findCoordinator(context, given);
  await stop(context);
  await savePublicNode(context, url);
}

async function joinPrivateFleet(context: CommandContext, given: string): Promise<void> {
  const code = readJoinCode(given);
  await stop(context);
  await writeWhole(savedCodeFile(), Buffer.from(`${writeJoinCode(code)}\n`));
}

/** A public node keeps its key, at which it is still paid what it is owed. */
export async function leave(context: CommandContext): Promise<void> {
  await stop(context);
  await uninstall(context);
  await rm(savedCodeFile(), { force: true });
}
