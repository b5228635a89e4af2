/** What a row of a list has to be, whether it comes from a table or from a program. */
import { X402_ADDRESSES } from "@conun/contracts";
import type { Client } from "../../client/client.ts";
import { NOBODY } from "../../protocol/primitives.ts";
import { payAddresses } from "../contract.ts";
import { payError } from "../errors.ts";
import type { PayToken } from "../token.ts";
import { MAX_MESSAGE_BYTES, messageBytes } from "./message.ts";
import { parseReceiver, type Receiver } from "./pay-code.ts";

/** What somebody is to get. */
export interface ListPayment {
  /** An address; for a message a pay code. */
  readonly to: string;
  /** In the token's smallest units. */
  readonly amount: bigint;
  /** At most 1,000 bytes. */
  readonly message?: string | undefined;
}

/** What is wrong with a row. */
export interface RowProblem {
  /** Of a table; of a program's payments the first one is 1. */
  readonly line: number;
  readonly text: string;
}

/** Problems that a message names. */
const NAMED = 20;

/** A stranger's text within a sentence. What may be a private key is not repeated. */
export function quote(text: string): string {
  const most = /[0-9a-f]{64}/i.test(text) ? 6 : 48;
  return `"${text.slice(0, most).replace(/[\p{C}\s]+/gu, " ")}${text.length > most ? "..." : ""}"`;
}

/** Addresses, in lower case, from which nothing that is sent there comes back. */
export function deadEnds(client: Pick<Client, "deployment">, token: PayToken): Set<string> {
  const contracts = [
    token.address,
    client.deployment.token,
    ...Object.values({ ...X402_ADDRESSES, ...payAddresses(client) }),
  ];
  return new Set([NOBODY, ...contracts].map((address) => address.toLowerCase()));
}

/** Whom a row pays, or why it cannot be paid so. */
export function receiverOf({ to, message }: Omit<ListPayment, "amount">, dead: ReadonlySet<string>): Receiver | string {
  const receiver = parseReceiver(to);
  if (typeof receiver === "string") return to === "" ? "it has no address" : `${quote(to)} ${receiver}`;
  if (dead.has(receiver.to)) return `${receiver.to} is nobody's account: what is sent there is lost`;
  if (!message) return receiver;
  if (receiver.publicKey === undefined) return "its message cannot be encrypted: that takes a pay code, not an address";
  const bytes = messageBytes(message);
  return bytes > MAX_MESSAGE_BYTES ? `its message has ${bytes} bytes, more than ${MAX_MESSAGE_BYTES}` : receiver;
}

/** @throws ConunError `LIST_ROWS_INVALID` with all `problems` in its details, if there are any. */
export function refuseRows(problems: readonly RowProblem[], place: "line" | "payment", hint?: string): void {
  if (problems.length === 0) return;
  const sorted = problems.toSorted((a, b) => a.line - b.line);
  const lines = sorted.slice(0, NAMED).map(({ line, text }) => `  ${place} ${line}: ${text}`);
  if (sorted.length > NAMED) lines.push(`  and ${sorted.length - NAMED} more`);
  const message = ["Nothing was paid: the list has rows that are wrong.", ...lines].join("\n");
  throw payError("LIST_ROWS_INVALID", message, { details: { problems: sorted }, ...(hint && { hint }) });
}
