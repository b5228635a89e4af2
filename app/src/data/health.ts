import { accessHeaders } from "@conun/sdk/internal";
import type { Network } from "./network.ts";

/** Somebody whom pages ask. */
export interface Endpoint {
  readonly kind: "rpc" | "storage" | "subgraph";
  readonly url: string;
}

/** How an endpoint is doing. */
export interface Health extends Endpoint {
  /** Milliseconds until it answered; undefined if it did not. */
  readonly took: number | undefined;
  /** Unix seconds of the newest block that it knows, where it knows blocks. */
  readonly time: number | undefined;
}

const TIMEOUT_MS = 5_000;

export const endpointsOf = ({ rpc, storage, subgraph }: Network): readonly Endpoint[] => [
  ...rpc.filter((url) => url.startsWith("http")).map((url) => ({ kind: "rpc", url }) as const),
  ...storage.map((url) => ({ kind: "storage", url }) as const),
  ...(subgraph === undefined ? [] : [{ kind: "subgraph", url: subgraph } as const]),
];

const post = (body: object): RequestInit => ({
  method: "POST",
  headers: { "content-type": "application/json" },
  body: JSON.stringify(body),
});

/** What each is asked that costs it next to nothing, and where its answer says how new its newest block is. */
const QUESTIONS = {
  rpc: {
    path: "",
    request: post({ jsonrpc: "2.0", id: 1, method: "eth_getBlockByNumber", params: ["latest", false] }),
    time: (answer: { result?: { timestamp?: string } }) => answer.result?.timestamp,
  },
  storage: { path: "/healthz", request: {}, time: () => undefined },
  subgraph: {
    path: "",
    request: post({ query: "{ _meta { block { timestamp } } }" }),
    time: (answer: { data?: { _meta?: { block?: { timestamp?: number } } } }) => answer.data?._meta?.block?.timestamp,
  },
} as const;

async function check({ kind, url }: Endpoint, signal: AbortSignal): Promise<Health> {
  const { path, request, time } = QUESTIONS[kind];
  const began = performance.now();
  try {
    const response = await fetch(`${url.replace(/\/$/, "")}${path}`, {
      ...request,
      headers: { ...(request as RequestInit).headers, ...accessHeaders(url) },
      signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]),
    });
    const newest = time((await response.json()) as object);
    if (!response.ok) throw new TypeError(String(response.status));
    return { kind, url, took: performance.now() - began, time: newest === undefined ? undefined : Number(newest) };
  } catch {
    signal.throwIfAborted();
    return { kind, url, took: undefined, time: undefined };
  }
}

/** Asks all endpoints of a network how they are. */
export const checkHealth = (network: Network, signal: AbortSignal): Promise<readonly Health[]> =>
  Promise.all(endpointsOf(network).map((endpoint) => check(endpoint, signal)));
