import { isInvitation } from "@conun/sdk/members";
import { joinLine, readJoinCode } from "../fleet/join-code.ts";
import type { CommandContext } from "./context.ts";
import { givenCode } from "./given-code.ts";
import { type FleetOptions, joinFleet } from "./join-fleet.ts";

const SEEN = `Warning: other users of this machine can see the code in the process list. Use this instead: ${joinLine("CODE")}`;

/** Computes for a hub, or for the network that an invitation names, until ctrl-C. */
export async function joinCommand(
  context: CommandContext,
  argument: string | undefined,
  options: FleetOptions & { readonly codeFile?: string },
): Promise<void> {
  const given = argument ?? (await givenCode(options.codeFile, context.signal));
  const code = isInvitation(given) ? undefined : readJoinCode(given);
  if (argument !== undefined) context.out.note(SEEN);
  if (code !== undefined) return joinFleet(context, code, options);
  await (await import("./join-network.ts")).joinNetwork(context, given.trim());
}
