import { workerError } from "../errors.ts";
import { joinLine, readJoinCode } from "../fleet/join-code.ts";
import type { CommandContext } from "./context.ts";
import { givenCode } from "./given-code.ts";
import { type FleetOptions, joinFleet } from "./join-fleet.ts";
import type { NetworkOptions } from "./join-network.ts";
import type { PublicOptions } from "./join-public.ts";
import { joinTargetOf } from "./join-target.ts";

const SEEN = `Warning: other users of this machine can see the code in the process list. Use this instead: ${joinLine("CODE")}`;

/** Computes for a private or public coordinator, or for the network that an invitation names, until ctrl-C. */
export async function joinCommand(
  context: CommandContext,
  argument: string | undefined,
  options: FleetOptions & NetworkOptions & PublicOptions & { readonly codeFile?: string },
): Promise<void> {
  const given = argument ?? (await givenCode(options.codeFile, context.signal));
  const target = joinTargetOf(given);
  if (target === "public") {
    const unused = (["containers", "mount", "group", "name"] as const).find((flag) => options[flag] !== undefined);
    if (unused !== undefined) throw workerError("USAGE", `--${unused} does not apply to a public coordinator's URL.`);
    return (await import("./join-public.ts")).joinPublic(context, given, options);
  }
  if (options.always) throw workerError("USAGE", "--always needs a public coordinator's URL, such as https://HOST.");
  const code = target === "invitation" ? undefined : readJoinCode(given);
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
