import { isInvitation } from "@conun/sdk/members";
import { workerError } from "../errors.ts";
import { joinLine, readJoinCode } from "../fleet/join-code.ts";
import type { CommandContext } from "./context.ts";
import { givenCode } from "./given-code.ts";
import { type FleetOptions, joinFleet } from "./join-fleet.ts";
import type { NetworkOptions } from "./join-network.ts";

const SEEN = `Warning: other users of this machine can see the code in the process list. Use this instead: ${joinLine("CODE")}`;

/** Computes for a hub, or for the network that an invitation names, until ctrl-C. */
export async function joinCommand(
  context: CommandContext,
  argument: string | undefined,
  options: FleetOptions & NetworkOptions & { readonly codeFile?: string },
): Promise<void> {
  const given = argument ?? (await givenCode(options.codeFile, context.signal));
  const code = isInvitation(given) ? undefined : readJoinCode(given);
  if (argument !== undefined) context.out.note(SEEN);
  if (code !== undefined && (options.containers || options.service)) {
    throw workerError(
      "USAGE",
      "--containers and --service need an invitation to a network; this is a fleet's join code.",
    );
  }
  if (options.mount !== undefined && !options.containers) throw workerError("USAGE", "--mount needs --containers.");
  if (code !== undefined) return joinFleet(context, code, options);
  await (await import("./join-network.ts")).joinNetwork(context, given.trim(), options);
}
