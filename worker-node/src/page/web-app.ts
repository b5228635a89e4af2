// What the address of a web app says about its networks.
import { fetchWithPin } from "@conun/sdk/internal";
import { refusalIn } from "@conun/sdk/members";
import { z } from "zod";

const MAX_BYTES = 2 ** 20;
export const ANSWER_MS = 15_000;

export const web = z.url({ protocol: /^https?$/ }).regex(/^\S+$/);
const amount = z.number().positive();
/** What a worker needs of the `networks.json` beside a web app. */
const offered = z.object({
  id: z.string().regex(/^[\w.-]{1,64}$/),
  rpc: z.array(z.url({ protocol: /^(https?|wss?)$/ }).regex(/^\S+$/)).min(1),
  storage: z.array(web).default([]),
  subgraph: web.optional(),
  deployment: z.unknown(),
  members: z.array(z.object({ url: web })).optional(),
  coordinators: z.array(web).optional().catch(undefined),
  faucet: z.string().optional(),
  referencePrice: amount.optional(),
  price: z.record(z.string().regex(/^[A-Z]{3}$/), amount).optional(),
  coinsPerCon: amount.optional(),
  playMoney: z.boolean().optional(),
  // A worker does without it.
  pay: z.object({ hub: web, gateway: web, getCon: web }).partial().optional().catch(undefined),
});
export type OfferedNetwork = z.infer<typeof offered>;

export interface WebApp {
  /** Without the name of a file, a query or a final slash. */
  readonly address: string;
  /** The network that the URL selects; undefined where it serves no web app. */
  readonly network: OfferedNetwork | undefined;
  readonly hasOtherNetworks: boolean;
  /** Whether it answers only to an invitation. */
  readonly isClosed: boolean;
}

export async function webAppAt(url: URL, stop: AbortSignal): Promise<WebApp> {
  const address = `${url.origin}${url.pathname.replace(/\/(index\.html|networks\.json)?$/, "")}`;
  const signal = AbortSignal.any([stop, AbortSignal.timeout(ANSWER_MS)]);
  const response = await fetchWithPin(`${address}/networks.json`, { signal, redirect: "error" }).catch(() => undefined);
  const listed = response === undefined ? [] : await networksIn(response);
  return {
    address,
    network: listed.find(({ id }) => id === url.searchParams.get("network")) ?? listed[0],
    hasOtherNetworks: listed.length > 1,
    isClosed: response !== undefined && refusalIn(response.status, (name) => response.headers.get(name)) !== undefined,
  };
}

async function networksIn({ body }: Response): Promise<readonly OfferedNetwork[]> {
  try {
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
