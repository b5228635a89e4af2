import { ConunError, failure } from "@conun/sdk";
import type { CommandContext } from "../commands/context.ts";
import { checkCoordinator } from "../commands/join-public.ts";
import { coordinatorUrl } from "../fleet/public/protocol.ts";
import { webAppAt } from "./web-app.ts";

/**
 * The URL of the public coordinator at an address, or of the first one that the web app there offers. Errors name only
 * the host, because the path may be that of a mistyped invitation.
 *
 * @throws ConunError `NETWORK_UNKNOWN` for a network without a public fleet, `INVITATION_REFUSED` for a closed one,
 * `NETWORK_UNREACHABLE`.
 */
export async function findCoordinator(context: CommandContext, given: string): Promise<string> {
  const direct = await answering(context, given);
  if (direct !== undefined) return direct;
  const url = URL.parse(given);
  if (url === null) throw failure("NETWORK_UNREACHABLE", "This is not a valid address.", { hint: "Copy it again." });
  const { network, isClosed } = await webAppAt(url, context.signal);
  if (isClosed) throw failure("INVITATION_REFUSED", `The network at ${url.host} needs an invitation.`);
  const [offered] = network?.coordinators ?? [];
  if (network !== undefined && offered === undefined) {
    throw failure("NETWORK_UNKNOWN", `The network at ${url.host} names no public coordinator.`, {
      hint: "Ask its operator for a coordinator's URL, or work with your own stake.",
    });
  }
  const found = offered && (await answering(context, offered));
  if (found) return found;
  throw failure("NETWORK_UNREACHABLE", `No public coordinator answers for ${url.host}.`, {
    hint: "Check the URL and the connection. Plain http:// works only on loopback.",
  });
}

/** The URL as its coordinator spells it; undefined if none answers there. */
async function answering(context: CommandContext, given: string): Promise<string | undefined> {
  const url = coordinatorUrl(given);
  if (url === undefined) return undefined;
  try {
    await checkCoordinator(context, url);
    return url;
  } catch (error) {
    if (error instanceof ConunError && error.code === "NETWORK_UNREACHABLE") return undefined;
    throw error;
  }
}
