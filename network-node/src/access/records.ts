// Who may use a network is recorded on its chain, without a contract of its own: a validator appends a record to the
// calldata of a call to the token, which ignores it. The call's event makes the record easy to find.
import { createHash } from "node:crypto";
import type { Address, Client, Hex, TxReceipt } from "@conun/sdk";
import { MAX_MACHINES } from "@conun/sdk/internal";
import { MACHINE_NAME } from "@conun/sdk/internal/pools";
import { concat, dataSlice, getAddress, hexlify, Interface, id, toUtf8Bytes, toUtf8String } from "ethers";
import { z } from "zod";

export const TOKEN: Interface = new Interface([
  "function approve(address, uint256)",
  "function transfer(address, uint256)",
  "event Approval(address indexed, address indexed, uint256)",
  "event Transfer(address indexed, address indexed, uint256)",
]);
const LABEL = "conun/access/v1";
/** The spender of approvals of zero that only carry a record. Nobody has its key. */
export const MARKER: string = getAddress(dataSlice(id(LABEL), 12));
const PREFIX = hexlify(toUtf8Bytes(LABEL)).slice(2);
/** Characters of the calldata of `approve` or `transfer`. */
const CALL_LENGTH = 2 + 2 * (4 + 64);

/** Any script and spaces, but no control characters. */
export const USER_NAME: RegExp = /^(?!\s)[^\p{C}\p{Zl}\p{Zp}]{1,64}(?<!\s)$/u;
export const PEER_ID: RegExp = /^[\da-f]{40}$/;

const account = z.string().regex(/^0x[\da-f]{40}$/);
const name = z.string().regex(USER_NAME);
export const profileSchema = z.templateLiteral(["0x", z.string().regex(/^(?:[\da-f]{2}){1,1024}$/)]);
const wei = z.string().regex(/^\d{1,30}$/);

/** What an administrator decides about a user. Null means no limit, except for `stake`. */
export const termsSchema = z.object({
  /** SHA-256 of the current invitation's secret; null after a revocation. */
  hash: z.string().length(64).nullable(),
  /** Unix seconds. */
  expires: z
    .int()
    .min(0)
    .max(2 ** 40)
    .nullable(),
  per: z.enum(["day", "week", "month"]),
  compute: wei.nullable(),
  storage: z.int().nonnegative().nullable(),
  /** Bytes of outputs per period after which its workers cannot claim batches. */
  outputs: z.int().nonnegative().nullish(),
  /** What its workers may draw in total, or each of its `machines`; null if it may not run workers. */
  stake: wei.nullable(),
  /** Makes it an invitation for this many machines of the network's pool. It cannot post jobs. */
  machines: z.int().min(1).max(MAX_MACHINES).optional(),
  /** Sees all users' usage, and can have a validator invite, revoke and drain. */
  isAdministrator: z.boolean().optional(),
});
export type Terms = z.output<typeof termsSchema>;

const recordSchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("network"), closed: z.boolean() }),
  /** Whether the machines of the network's pool are trusted. */
  z.object({ kind: z.literal("trust"), isTrusted: z.boolean() }),
  /** Creates a user if the terms are complete, or changes some terms. */
  z.object({ kind: z.literal("user"), name, terms: termsSchema.partial() }),
  /** From now on, this account's jobs count against this user. */
  z.object({ kind: z.literal("account"), name, account }),
  /** The user's node may follow the chain. */
  z.object({ kind: z.literal("follower"), name, peer: z.string().regex(PEER_ID) }),
  /** The transfer that carries this record is drawn from the allowance of the user, or of its machine with this `owner`. */
  z.object({
    kind: z.literal("grant"),
    name,
    purpose: z.enum(["job", "stake", "gas"]),
    owner: account.optional(),
    /** The part of it that no job needed yet. */
    advance: wei.optional(),
  }),
  /** The network's pool, on every market: the one of this name that this validator manages. */
  z.object({ kind: z.literal("pool"), pool: z.string(), manager: account }),
  /** A machine takes a place of an invitation, or changes its entry. `hash` is that of its own secret. */
  z.object({
    kind: z.literal("machine"),
    name,
    machine: z.string().regex(MACHINE_NAME),
    owner: account,
    operator: account,
    hash: z.string().length(64),
  }),
  /** A machine's key and resources, encoded as for the pools contract. */
  z.object({ kind: z.literal("profile"), owner: account, profile: profileSchema }),
  z.object({ kind: z.literal("machine-removed"), owner: account }),
  /** A draining machine finishes its tasks, and takes no new ones. */
  z.object({ kind: z.literal("drain"), owner: account, isDraining: z.boolean() }),
  /** Workers abandon these jobs, and all jobs of these accounts of long runs. After `until`, in Unix seconds, none can run. */
  z.object({ kind: z.literal("stop"), ids: z.array(account.or(z.string().regex(/^0x[\da-f]{64}$/))), until: z.int() }),
]);
/** Changes whenever a release understands other records than the one before. */
export const recordFormat = (): string => id(JSON.stringify(z.toJSONSchema(recordSchema)));
export type AccessRecord = z.output<typeof recordSchema>;

export const hashOfSecret = (secret: string): string => createHash("sha256").update(secret).digest("hex");

/** The record in a transaction's calldata; undefined if there is none, or one of a later release. */
export function recordIn(data: string): AccessRecord | undefined {
  if (!data.startsWith(PREFIX, CALL_LENGTH)) return undefined;
  try {
    return recordSchema.parse(JSON.parse(toUtf8String(`0x${data.slice(CALL_LENGTH + PREFIX.length)}`)));
  } catch {
    return undefined;
  }
}

/** Sends a record from a validator's account, and waits for its block. */
export function sendRecord(
  { tx, deployment }: Client,
  record: AccessRecord,
  { transfer, signal }: { transfer?: readonly [to: string, amount: bigint]; signal?: AbortSignal } = {},
): Promise<TxReceipt> {
  const call = transfer
    ? TOKEN.encodeFunctionData("transfer", transfer)
    : TOKEN.encodeFunctionData("approve", [MARKER, 0]);
  const data = concat([call, toUtf8Bytes(LABEL + JSON.stringify(recordSchema.parse(record)))]) as Hex;
  return (tx as NonNullable<Client["tx"]>).send({ to: deployment.token as Address, data, kind: "access" }, { signal });
}
