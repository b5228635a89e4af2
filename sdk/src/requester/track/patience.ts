import type { Client } from "../../client/client.ts";
import { networkPoolOf } from "../../pools/read.ts";

/** A lab usually has one server, and its reboot can take many minutes. */
const LAB_SILENCE_SECONDS = 1_800;

const known = new WeakMap<Client, number | undefined>();

/** Seconds for which a wait bears a silent chain, on a network with its own pool; undefined for the usual limit. */
export async function silenceLimitOf(client: Client): Promise<number | undefined> {
  try {
    if (!known.has(client)) known.set(client, (await networkPoolOf(client)) && LAB_SILENCE_SECONDS);
  } catch {
    // The next wait asks again.
  }
  return known.get(client);
}
