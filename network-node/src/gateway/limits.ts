import { STORAGE_TIP } from "@conun/sdk/internal";

const [KIB, MIB] = [2 ** 10, 2 ** 20];

/** What a validator's public port does for its clients at most. docs/reference/private-networks.md states these figures. */
export const LIMITS = {
  /** Of a request to the chain or the index. */
  requestBytes: 2 * MIB,
  /** Of the chain's response. */
  answerBytes: 32 * MIB,
  /** geth's own limit. It is checked first, because a closed network decodes each transaction. */
  transactionBytes: 128 * KIB,
  /** Calls in one request. */
  batch: 1_000,
  /** Blocks of one log query. */
  logBlocks: 10_000,
  /** For a request to arrive, and for its calls to get their turn. */
  seconds: 30,
  /** For geth or the index to respond. */
  callSeconds: 10,
  /** Gas of a simulated call: the most that a transaction may use (EIP-7825). */
  callGas: 2 ** 24,
  /** For the EVM to run an `eth_call`. */
  evmSeconds: 2,

  /** A simple call is one point, and so are `bytesPerPoint` of a request or a response. */
  points: { perSecond: 5_000, burst: 25_000 },
  bytesPerPoint: 4 * KIB,
  /** Bytes to and from the storage service and the index. Beyond this, streams slow down. */
  transfer: { perSecond: 32 * MIB, burst: 512 * MIB },
  /** How many times as much storage traffic, and time for short calls, a closed network allows: its clients are all known. */
  closedSpeedup: 32,
  /** Seconds spent on one client's calls of one kind. Beyond this, they wait in one of the scheduler's lanes. */
  time: { perSecond: 0.2, burst: 5 },
  /** Bytes that transactions add to the chain at the lowest tip: those of one client, and those of all together. */
  disk: { perSecond: 512, burst: 64 * MIB },
  totalDisk: { perSecond: KIB, burst: 256 * MIB },
  /** The tip beyond that, in wei. */
  storageTip: STORAGE_TIP,

  /** Calls that run at the same time. */
  simpleCalls: { perClient: 4, total: 8 },
  costlyCalls: { perClient: 2, total: 4 },
  indexQueries: { perClient: 2, total: 4 },
  /** Bytes held for open requests: their bodies, and the overheads below. */
  memory: { perClient: 64 * MIB, total: 256 * MIB },
  requestOverhead: 32 * KIB,
  streamOverhead: 224 * KIB,
  connections: { perClient: 2_000, total: 10_000 },
  /** Connections that listen for new blocks. A client that finds no room polls instead. */
  listeners: { perClient: 1_000, total: 5_000 },
} as const;
