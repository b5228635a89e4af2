import { withClient } from "@conun/cli-kit";
import { parseDeployment } from "@conun/contracts";
import { ConunError, failure } from "@conun/sdk";
import { fetchWithPin } from "@conun/sdk/internal";
import { isInvitation } from "@conun/sdk/members";
import { isMemberAddress, loadNetwork, openNetwork, saveNetwork } from "@conun/sdk/node";
import { z } from "zod";
import type { LoadedConfig } from "../config/load.ts";

const MAX_BYTES = 2 ** 20;
const ANSWER_MS = 15_000;

const web = z.url({ protocol: /^https?$/ }).regex(/^\S+$/);
const amount = z.number().positive();
/** What a worker needs of the `networks.json` beside a web app. */
const offered = z.object({
  id: z.string().regex(/^[\w.-]{1,64}$/),
  rpc: z.array(z.url({ protocol: /^(https?|wss?)$/ }).regex(/^\S+$/)).min(1),
  storage: z.array(web).default([]),
  subgraph: web.optional(),
  deployment: z.unknown(),
  members: z.array(z.object({ url: web })).optional(),
  faucet: z.string().optional(),
  referencePrice: amount.optional(),
  price: z.record(z.string().regex(/^[A-Z]{3}$/), amount).optional(),
  coinsPerCon: amount.optional(),
  playMoney: z.boolean().optional(),
  // A worker does without it.
  pay: z.object({ hub: web, gateway: web, getCon: web }).partial().optional().catch(undefined),
});

/** A network that answers. */
export interface Found {
  /** As the configuration names it. */
  readonly network: string;
  /** A page that gives away its CON. */
  readonly faucet?: string | undefined;
  /** Its web app, if that is what was named. */
  readonly app?: string;
}

/** What the first question is filled in with: the configured network, but `local` only where one runs. */
export async function suggestedNetwork({ config: { network } }: LoadedConfig): Promise<string> {
  const isThere = network !== "local" || (await loadNetwork(network).catch(() => undefined)) !== undefined;
  return isThere ? network : "";
}

/**
 * The network that somebody means by a name, by a member's address, or by the address of its web app.
 *
 * @throws ConunError `NETWORK_UNKNOWN`, `NETWORK_UNREACHABLE`, `CHAIN_UNAVAILABLE`, `INVITATION_REFUSED`.
 */
export async function findNetwork(given: string, stop: AbortSignal): Promise<Found> {
  if (isInvitation(given)) {
    const hint = "Run `conun-worker join` and enter it there: that also draws the stake.";
    throw failure("INVITATION_REFUSED", "This page cannot set up a worker with an invitation.", { hint });
  }
  const signal = AbortSignal.any([stop, AbortSignal.timeout(4 * ANSWER_MS)]);
  if (!isMemberAddress(given)) {
    await withClient({ ...(await openNetwork(given, { signal })), signal }, async () => undefined);
    return { network: given };
  }
  if (!URL.canParse(given)) throw failure("NETWORK_UNKNOWN", "This is not a valid address.");
  const url = new URL(given);
  const wanted = url.searchParams.get("network");
  const address = `${url.origin}${url.pathname.replace(/\/(index\.html|networks\.json)?$/, "")}`;
  const listed = await networksAt(address, signal);
  const entry = listed.find(({ id }) => id === wanted) ?? listed[0];
  if (entry === undefined) return { network: (await openNetwork(address, { signal })).name };
  const app = `${address}/${listed.length > 1 ? `?network=${entry.id}` : ""}`;
  if (entry.members === undefined) return { ...(await adopt(entry, url.host, signal)), app };
  const asked = [...new Set([address, ...entry.members.map((member) => member.url)])].slice(0, 4);
  for (const member of asked) {
    try {
      return { network: (await openNetwork(member, { signal })).name, app };
    } catch (error) {
      if (!(error instanceof ConunError) || error.code !== "NETWORK_UNREACHABLE") throw error;
    }
  }
  throw failure("NETWORK_UNREACHABLE", `No validator of the network at ${address} answers.`);
}

/** Keeps a web app's network under a name of its own, once its chain has answered. */
async function adopt(entry: z.infer<typeof offered>, host: string, signal: AbortSignal): Promise<Found> {
  const { id, rpc, storage, subgraph, deployment: given, members: _, faucet, pay, ...money } = entry;
  const local = await loadNetwork("local").catch(() => undefined);
  if (local !== undefined && local.rpc[0] === rpc[0]) return findNetwork("local", signal);
  const network = {
    name: `${id}@${host}`,
    rpc,
    storage,
    deployment: parseDeployment(given),
    ...(subgraph && { subgraph }),
    ...(pay && { pay }),
  };
  await withClient({ ...network, signal }, async () => undefined);
  await saveNetwork({ ...network, money: { ...money, playMoney: money.playMoney ?? (faucet ? true : undefined) } });
  return { network: network.name, faucet: web.safeParse(faucet).data };
}

/** None where the address serves no web app. */
async function networksAt(address: string, stop: AbortSignal): Promise<readonly z.infer<typeof offered>[]> {
  try {
    const signal = AbortSignal.any([stop, AbortSignal.timeout(ANSWER_MS)]);
    const { body } = await fetchWithPin(`${address}/networks.json`, { signal, redirect: "error" });
    const parts: Uint8Array[] = [];
    let length = 0;
    for await (const part of body ?? []) {
      length += part.length;
      if (length > MAX_BYTES) return [];
      parts.push(part);
    }
    const { networks } = JSON.parse(Buffer.concat(parts).toString("utf8")) as { networks: readonly unknown[] };
    return networks.flatMap((one) => offered.safeParse(one).data ?? []);
  } catch {
    return [];
  }
}
