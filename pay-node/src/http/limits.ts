const [KIB, MIB] = [2 ** 10, 2 ** 20];

/** What gateway, hub and shop allow on every route. */
export const SERVER_LIMITS = {
  headerBytes: 16 * KIB,
  /** For a request's headers to arrive, for all of it, and for a response to make any progress. */
  seconds: { headers: 10, request: 30, stalled: 60 },
  connections: { client: 512, total: 10_000 },
  /** Requests in flight, long polls and downloads included. */
  requests: { client: 256, total: 10_000 },
  /** Points; one stands for about a millisecond of work. */
  rate: { perSecond: 200, burst: 4000 },
};

export type ServerLimits = typeof SERVER_LIMITS;

/** What work costs of a client's rate. */
export const POINTS = {
  request: 1,
  /** A payment header, or a hub request that needs the chain: signature checks and calls to the node. */
  verification: 10,
  qrCode: 20,
  /** Request bodies are parsed; responses are only copied. */
  perBodyByte: 1 / (8 * KIB),
  perChunk: 1 / 100,
  perResponseByte: 1 / (128 * KIB),
} as const;

/** What only some routes hold. */
export const QUOTAS = {
  /** Gateway: bytes of request bodies that are arriving. */
  bodyBytes: { client: 16 * MIB, total: 64 * MIB },
  /** Gateway: bytes of large responses that are not read yet. */
  responseBytes: { client: 64 * MIB, total: 256 * MIB },
  /** Hub: requests that need the chain. */
  chainRequests: { client: 32, total: 128 },
  /** Shop: requests for files. */
  downloads: { client: 32, total: 1000 },
} as const;
