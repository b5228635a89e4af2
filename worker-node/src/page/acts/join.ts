import { rm } from "node:fs/promises";
import type { CommandContext } from "../../commands/context.ts";
import { savePublicNode } from "../../commands/join-public.ts";
import { joinTargetOf } from "../../commands/join-target.ts";
import { loadAgain } from "../../config/load.ts";
import { readJoinCode, writeJoinCode } from "../../fleet/join-code.ts";
import { fetchTerms } from "../../fleet/public/node-record.ts";
import { savedCodeFile } from "../../fleet/saved-code.ts";
import { setAnyway } from "../../idle/anyway.ts";
import { endPause } from "../../idle/pause.ts";
import { writeWhole } from "../../store/whole-file.ts";
import { findCoordinator } from "../find-coordinator.ts";
import type { Outcome } from "../owner-view.ts";
import { urlIn } from "../pasted.ts";
import { fleetTermsOf } from "../public-node.ts";
import type { Asked } from "../requests.ts";
import { joinLab } from "./join-lab.ts";
import { start, stop, uninstall } from "./run.ts";

/**
 * Joins what `conun-worker join` would, and starts. A node that runs is stopped only once the new role is certain. A
 * public fleet is joined only when the owner has seen its terms.
 */
export async function join(context: CommandContext, asked: Asked<"join">): Promise<Pick<Outcome, "terms">> {
  const { loaded, signal } = context;
  const { line, withMachine, acceptsTerms } = asked;
  const given = urlIn(line);
  const target = joinTargetOf(given);
  if (target === "public") {
    const url = await findCoordinator(context, given);
    if (!acceptsTerms) return { terms: fleetTermsOf(await fetchTerms(url, signal), loaded.config.work.cores) };
    await stop(context);
    await savePublicNode(context, url);
  } else if (target === "invitation") await joinLab(context, given, withMachine);
  else await joinPrivateFleet(context, given);
  // A pause or an override was meant for the earlier role.
  endPause(loaded.stateDir, Date.now());
  await setAnyway(loaded.stateDir, undefined);
  await start({ ...context, loaded: loadAgain(loaded, { network: undefined }) }, { withMachine });
  return {};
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
