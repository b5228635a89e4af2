// A Linux file name is any bytes but "/" and zero. As in Python (PEP 383), a byte that is not part of valid UTF-8 is held in a
// string as the lone surrogate U+DC80 to U+DCFF, so that every name has exactly one string.
import { concat } from "../formats/bytes.ts";

const ESCAPE_BASE = 0xdc00;
const ESCAPED_BYTE = /([\udc80-\udcff])/u;
const MAX_CHARACTER_BYTES = 4;

/** The longest name of a file or folder on Linux. */
export const MAX_NAME_BYTES = 255;

export function decodeName(bytes: Uint8Array): string {
  const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
  const whole = decoder.decode(bytes);
  if (!whole.includes("\ufffd")) return whole;
  const encoder = new TextEncoder();
  let name = "";
  for (let at = 0; at < bytes.length;) {
    const [character = ""] = decoder.decode(bytes.subarray(at, at + MAX_CHARACTER_BYTES));
    const encoded = encoder.encode(character);
    const isValid = encoded.every((byte, i) => byte === bytes[at + i]);
    name += isValid ? character : String.fromCharCode(ESCAPE_BASE + (bytes[at] as number));
    at += isValid ? encoded.length : 1;
  }
  return name;
}

export function encodeName(name: string): Uint8Array {
  const encoder = new TextEncoder();
  if (isUtf8Name(name)) return encoder.encode(name);
  const parts = name.split(ESCAPED_BYTE);
  return concat(
    parts.map((part, at) => (at % 2 === 0 ? encoder.encode(part) : Uint8Array.of(part.charCodeAt(0) - ESCAPE_BASE))),
  );
}

export const isUtf8Name = (name: string): boolean => !ESCAPED_BYTE.test(name);

/** Whether a path stays inside its folder on Linux, and is the only string for its bytes. */
export function isInnerPath(path: string): boolean {
  if (path.includes("\0") || path.split("/").some((name) => /^\.{0,2}$/.test(name))) return false;
  return !/\p{Cs}/u.test(path) || decodeName(encodeName(path)) === path;
}

/** Each byte of a text in hexadecimal, after a prefix. */
export const escapeBytes = (text: string, prefix: string): string =>
  Array.from(encodeName(text), (byte) => prefix + byte.toString(16).toUpperCase().padStart(2, "0")).join("");

/** A name for messages: whatever is invisible or could control a terminal is written as `\x1B`. */
export const printableName = (name: string): string =>
  name.replace(/[\p{C}\p{Zl}\p{Zp}]/gu, (character) => escapeBytes(character, "\\x"));
