// What a public coordinator and its nodes exchange. Neither trusts the other. Browsers run this file too.
//
// The coordinator sends `challenge`, the node `hello`, and the coordinator a first `statement`. The node then counts as
// paused until it sends `state`. Tasks and answers are those of a private fleet: see ../messages.ts.
import { decodeMessage, isClearText, PROTOCOL_VERSION, plainText } from "@conun/sdk/internal";
import { memberUrl } from "@conun/sdk/members";
import * as z from "zod/mini";

/** Below the coordinator's URL. `terms` and `statement` (followed by a node's address) answer GET with JSON. */
export const PATHS = { socket: "/fleet", terms: "/fleet/terms", statement: "/fleet/nodes/" } as const;

const MIB = 2 ** 20;

/** Either side may disconnect a peer that exceeds these. */
export const WIRE_LIMITS = {
  jsonBytes: 4096,
  /** One program, input or output: the largest checkpoint with its task's own input. */
  payloadBytes: 320 * MIB,
  cores: 256,
  /** What a node holds at a time. */
  programs: 64,
  programBytes: 512 * MIB,
  /** The coordinator sends a ping and, unless a transfer is under way, a statement this often. */
  beatMs: 10_000,
  silenceMs: 45_000,
} as const;

/** For `ws`, on both sides. */
export const SOCKET_OPTIONS = {
  maxPayload: WIRE_LIMITS.payloadBytes + 2 * WIRE_LIMITS.jsonBytes,
  perMessageDeflate: false,
  closeTimeout: 1000,
} as const;

/** WebSocket close codes. Each comes with a sentence. */
export const CLOSE = { invalid: 4001, excluded: 4003, replaced: 4004, busy: 4005 } as const;

const count = z.int().check(z.nonnegative());
const percent = count.check(z.lte(100));
const digits = z.string().check(z.regex(/^\d{1,19}$/));
const wei = z.string().check(z.regex(/^\d{1,40}$/));
const bytes32 = z.string().check(z.regex(/^0x[0-9a-f]{64}$/));
const text = z.string().check(z.overwrite((given) => plainText(given, 200)));
const url = z.string().check(z.refine((given) => memberUrl(given) === given));

const sha256 = z.string().check(z.regex(/^[0-9a-f]{64}$/));

/** `hourlyPay`: wei for each thread that a node offered, after the coordinator's share. */
const useSchema = z.object({ busyPercent: percent, hourlyPay: wei });
/** About the last hour. A figure is missing if no such node was connected. */
const outlookSchema = z.object({
  /** The median wait of new nodes for their first task, while the fleet had work. */
  waitSeconds: z.optional(count),
  /** Nodes in the first day of their earnings, and the others. */
  firstDay: z.optional(useSchema),
  later: z.optional(useSchema),
});
export type FleetOutlook = z.output<typeof outlookSchema>;

export const resultSummarySchema = z.object({
  kind: z.enum(["halted", "trapped"]),
  code: count,
  steps: digits,
  outputSha256: sha256,
});
export type ResultSummary = z.output<typeof resultSummarySchema>;

/** The task that a node answered wrongly, and its right result. `digest` is that of evidence.ts. */
const evidenceSchema = z.object({ job: bytes32, task: count, digest: sha256, right: resultSummarySchema });
export type Evidence = z.output<typeof evidenceSchema>;

export const termsSchema = z.object({
  protocol: count,
  url,
  /** What the coordinator keeps of a node's pay. */
  sharePercent: percent,
  holdBackPercent: percent,
  holdBackDays: count,
  /** A node is paid once this many wei are due, within `payoutSeconds`. */
  minPayout: wei,
  payoutSeconds: count,
  /** Where it pays. `url` is a validator's; a public chain has none. */
  network: z.object({ chainId: count, url: z.optional(url) }),
  outlook: z.optional(outlookSchema),
});
export type Terms = z.output<typeof termsSchema>;

/** A node's account, in wei. `pending` waits for the market's payment, and is not part of `earned`. */
export const statementSchema = z.object({
  tasks: count,
  pending: wei,
  earned: wei,
  heldBack: wei,
  due: wei,
  paid: wei,
  /** The coordinator cannot pay at present. */
  isPayoutBlocked: z.optional(z.boolean()),
  /** Why it gets no more tasks. */
  excluded: z.optional(text),
  evidence: z.optional(evidenceSchema),
});
export type Statement = z.output<typeof statementSchema>;

const coordinatorMessageSchema = z.discriminatedUnion("type", [
  z.object({ type: z.literal("challenge"), nonce: bytes32, terms: termsSchema }),
  z.object({ type: z.literal("statement"), statement: statementSchema }),
  z.object({ type: z.literal("program"), id: bytes32 }),
  z.object({ type: z.literal("unload"), id: bytes32 }),
  z.object({
    type: z.literal("task"),
    /** Rises with each task of a connection. */
    task: count,
    program: bytes32,
    limits: z.object({ steps: digits, pages: digits, outputBytes: digits }),
    seconds: z.number().check(z.positive()),
  }),
  z.object({ type: z.literal("drop"), task: count }),
]);
export type CoordinatorMessage = z.output<typeof coordinatorMessageSchema>;

/** Throws if the bytes are no valid message. */
export function readCoordinatorMessage(bytes: Uint8Array): { said: CoordinatorMessage; payload: Uint8Array } {
  const { said, payload } = decodeMessage(bytes, WIRE_LIMITS.jsonBytes);
  return { said: coordinatorMessageSchema.parse(said), payload };
}

export const helloSchema = z.object({
  type: z.literal("hello"),
  protocol: z.literal(PROTOCOL_VERSION),
  address: z.string().check(z.regex(/^0x[0-9a-fA-F]{40}$/)),
  /** Of {@link challengeText}, by EIP-191. */
  signature: z.string().check(z.regex(/^0x[0-9a-f]{130}$/)),
  cores: count.check(z.gte(1), z.lte(WIRE_LIMITS.cores)),
  /** The most that one task may have. */
  memoryBytes: count,
});
export type NodeHello = z.output<typeof helloSchema>;

/** A node signs the URL that it has dialled, so that a coordinator cannot pass as that node at another one. */
export const challengeText = (coordinator: string, nonce: string): string =>
  `Join the CONUN fleet at ${coordinator}\nNonce: ${nonce}`;

/** A coordinator's URL in its one spelling; undefined unless it is HTTPS, or HTTP on loopback. */
export function coordinatorUrl(given: string): string | undefined {
  const spelled = memberUrl(given.trim());
  return spelled === undefined || isClearText(spelled) ? undefined : spelled;
}

export const socketUrl = (coordinator: string): string => coordinator.replace(/^http/, "ws") + PATHS.socket;
