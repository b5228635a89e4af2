/** A ticket's code: capitals and digits alone, which a scanner types with or without caps lock. */
import { concat, getBytes, hexlify, keccak256, SigningKey, toBeHex, toUtf8Bytes } from "ethers";
import { failure } from "../../errors/failure.ts";
import type { Hex } from "../../protocol/primitives.ts";

/** One seat at one event, and the only door that lets it in. */
export interface Ticket {
  readonly event: string;
  /** From 1. */
  readonly seat: number;
  readonly door: string;
}

/** What events and doors are called. */
export const TICKET_NAME = /^[A-Za-z0-9][\w-]{0,31}$/;

const VERSION = "0x01";
const SIGNATURE_BYTES = 64;
const CODE = /^CT([1-9A-Z][0-9A-Z]{99,229})$/;

const digestOf = (data: Uint8Array | string): string => keccak256(concat([toUtf8Bytes("CONPAY ticket"), data]));

function ticketIn(text: string): Ticket | undefined {
  const [event = "", seat = "", door = "", ...more] = text.split(" ");
  const isWhole = TICKET_NAME.test(event) && /^[1-9]\d{0,8}$/.test(seat) && TICKET_NAME.test(door);
  return isWhole && more.length === 0 ? { event, seat: Number(seat), door } : undefined;
}

/** The public key that doors check a shop's tickets with. */
export const ticketKeyOf = (privateKey: Hex): Hex => SigningKey.computePublicKey(privateKey, true) as Hex;

/** A ticket's code; the same each time. @throws ConunError `ARGUMENT_INVALID`. */
export function signTicket({ event, seat, door }: Ticket, privateKey: Hex): string {
  const text = `${event} ${seat} ${door}`;
  if (ticketIn(text) === undefined) {
    throw failure("ARGUMENT_INVALID", "A ticket has a seat from 1 on, and names of up to 32 letters and digits.");
  }
  const data = concat([VERSION, toUtf8Bytes(text)]);
  const { compactSerialized } = new SigningKey(privateKey).sign(digestOf(data));
  const digits = BigInt(concat([data, compactSerialized])).toString(36);
  return `CT${digits.toUpperCase()}`;
}

/** What a code names, if the shop with this public key has signed it. */
export function readTicket(code: string, key: Hex): Ticket | undefined {
  const [, digits] = CODE.exec(code.trim().toUpperCase()) ?? [];
  if (digits === undefined) return undefined;
  const bytes = getBytes(toBeHex([...digits].reduce((sum, one) => sum * 36n + BigInt(Number.parseInt(one, 36)), 0n)));
  const [data, signature] = [bytes.slice(0, -SIGNATURE_BYTES), bytes.slice(-SIGNATURE_BYTES)];
  if (hexlify(data.slice(0, 1)) !== VERSION || signerOf(data, signature) !== key.toLowerCase()) return undefined;
  return ticketIn(String.fromCharCode(...data.slice(1)));
}

function signerOf(data: Uint8Array, signature: Uint8Array): string | undefined {
  try {
    return SigningKey.computePublicKey(SigningKey.recoverPublicKey(digestOf(data), hexlify(signature)), true);
  } catch {
    return undefined;
  }
}
