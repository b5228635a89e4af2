/** Codes are fields in a row, without names. Each value has one spelling, and nothing else is read. */
import { decodeBase64, encodeBase64, getAddress, hexlify, toUtf8Bytes, toUtf8String } from "ethers";
import type { Address, Hex } from "../../protocol/primitives.ts";
import { payError } from "../errors.ts";

/** A value as hexadecimal digits. Both ways throw what is wrong. */
interface Field<T> {
  write(value: T): string;
  read(take: (bytes: number) => string): T;
}

export type Layout<T> = { readonly [K in keyof T]: Field<T[K]> };

const KINDS = { o: "an order", p: "a payment", g: "a guarantee", t: "a terminal's request", c: "takings" } as const;
export type Kind = keyof typeof KINDS;

const CODE = /^conpay(\d{1,3})([a-z])\.([\w-]{1,600})$/;
/** Half of the curve's order: contracts take no signature whose `s` is above. */
const HALF = "7fffffffffffffffffffffffffffffff5d576e7357a4501ddfe92f46681b20a0";
/** What terminals obey, and what turns text around. */
const UNSHOWABLE = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/u;

function holds(condition: boolean, otherwise: string): void {
  if (!condition) throw new Error(otherwise);
}

const sized = (digits: string): string => (digits.length / 2).toString(16).padStart(2, "0") + digits;
const takeSized = (take: (bytes: number) => string): string => take(Number.parseInt(take(1), 16));

export const bytes = (length: number): Field<Hex> => ({
  write(value) {
    holds(value.length === 2 + 2 * length, `is not ${length} bytes`);
    return value.slice(2).toLowerCase();
  },
  read: (take) => `0x${take(length)}`,
});

/** Addresses with their checksums, each of which is a hash: a hub reads the same ones again and again. */
const spelt = new Map<string, Address>();
const MOST_SPELT = 10_000;

export const account: Field<Address> = {
  write: bytes(20).write,
  read(take) {
    const digits = take(20);
    if (spelt.size >= MOST_SPELT) spelt.clear();
    const address = spelt.get(digits) ?? (getAddress(digits) as Address);
    spelt.set(digits, address);
    return address;
  },
};

/** As contracts take it: a till must not be content with one that ethers would mend. */
export const signature: Field<Hex> = {
  write: bytes(65).write,
  read(take) {
    const digits = take(65);
    holds(digits.slice(64, 128) <= HALF && /1[bc]$/.test(digits), "is not in the form that contracts take");
    return `0x${digits}`;
  },
};

/** A whole number from `least` to `most`. */
export function whole(least: bigint, most: bigint): Field<bigint> {
  const within = (value: bigint): bigint => {
    holds(value >= least && value <= most, `is not between ${least} and ${most}`);
    return value;
  };
  return {
    write(value) {
      const digits = within(value) === 0n ? "" : value.toString(16);
      return sized(digits.length % 2 === 0 ? digits : `0${digits}`);
    },
    read(take) {
      const digits = takeSized(take);
      holds(!digits.startsWith("00"), "begins with a zero");
      return within(BigInt(`0x0${digits}`));
    },
  };
}

export function count(most: number): Field<number> {
  const { write, read } = whole(0n, BigInt(most));
  return { write: (value) => write(BigInt(value)), read: (take) => Number(read(take)) };
}

export const flag: Field<boolean> = {
  write: (value) => count(1).write(Number(value)),
  read: (take) => count(1).read(take) === 1,
};

/** One line, of so many bytes in UTF-8 at most. */
export function line(most: number): Field<string> {
  const showable = (text: string): string => {
    holds(!UNSHOWABLE.test(text), "has control characters");
    holds(toUtf8Bytes(text).length <= most, `is longer than ${most} bytes`);
    return text;
  };
  return {
    write: (value) => sized(hexlify(toUtf8Bytes(showable(value))).slice(2)),
    read: (take) => showable(toUtf8String(`0x${takeSized(take)}`)),
  };
}

/** Runs `each` for the fields in their order, and names the one that fails. */
function inOrder<T>(layout: Layout<T>, each: (name: keyof T) => void, failed: (why: string) => Error): void {
  for (const name of Object.keys(layout) as (keyof T & string)[]) {
    try {
      each(name);
    } catch (error) {
      // Of what ethers says, the values in brackets are the stranger's.
      throw failed(`its ${name} ${String((error as Error).message).replace(/ \(.*/s, "")}`);
    }
  }
}

/** @throws ConunError `PAY_CODE_INVALID`. */
export function pack<T>(layout: Layout<T>, value: NoInfer<T>): Hex {
  let digits = "";
  const write = (name: keyof T): void => {
    digits += layout[name].write(value[name]);
  };
  const hint = "Correct the value that is named.";
  inOrder(layout, write, (why) => payError("PAY_CODE_INVALID", `No code can be made: ${why}.`, { hint }));
  return `0x${digits}`;
}

const base64url = (data: Hex): string => encodeBase64(data).replace(/=/g, "").replace(/\+/g, "-").replace(/\//g, "_");

export const codeOf = (kind: Kind, data: Hex): string => `conpay1${kind}.${base64url(data)}`;

/** The kind that a text says it is. */
export const kindOf = (text: string): string | undefined => CODE.exec(text.trim())?.[2];

/** The values of a code, and its bytes. @throws ConunError `PAY_CODE_INVALID`. */
export function unpack<T>(kind: Kind, layout: Layout<T>, text: string): { value: T; data: Hex } {
  const invalid = (why: string) => payError("PAY_CODE_INVALID", `This is not the code of ${KINDS[kind]}: ${why}.`);
  const [, version, found = "", body = ""] = CODE.exec(text.trim()) ?? [];
  if (version === undefined) throw invalid("it is not a CONPAY code");
  if (version !== "1") throw invalid(`it is of version ${version}, and this program reads version 1`);
  if (found !== kind) throw invalid(`it is that of ${KINDS[found as Kind] ?? "something unknown"}`);
  if (body.length % 4 === 1) throw invalid("it is cut off");
  const data = hexlify(decodeBase64(body.replace(/-/g, "+").replace(/_/g, "/"))) as Hex;
  let at = 2;
  const take = (length: number): string => {
    at += 2 * length;
    holds(at <= data.length, "is cut off");
    return data.slice(at - 2 * length, at);
  };
  const value = {} as T;
  const read = (name: keyof T): void => {
    value[name] = layout[name].read(take);
  };
  inOrder(layout, read, invalid);
  if (at !== data.length || base64url(data) !== body) throw invalid("it has trailing data");
  return { value, data };
}
