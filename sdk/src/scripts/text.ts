/** Turns the bytes of users' files into text. Nothing here guesses an encoding. */
import { failure } from "../errors/failure.ts";

/** The encoding that a byte order mark at the start names, or else `unmarked`. */
export function encodingOf([first, second, third]: Uint8Array, unmarked = "utf-8"): string {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  return first === 0xef && second === 0xbb && third === 0xbf ? "utf-8" : unmarked;
}

/**
 * Decodes bytes with a fatal decoder. Gives undefined if they are not text in its encoding. That includes zero characters,
 * since UTF-16 without a byte order mark is often valid UTF-8.
 */
export function decodeWith(decoder: TextDecoder, bytes?: Uint8Array, options?: TextDecodeOptions): string | undefined {
  try {
    const text = decoder.decode(bytes, options);
    return text.includes("\0") ? undefined : text;
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}

export const wrongEncoding = (name: string, encoding: string): string =>
  `${name} is not text in the encoding ${encoding.toUpperCase()}.`;

/**
 * The text of a file in UTF-8, or in UTF-16 with a byte order mark.
 *
 * @param name What the error calls the file.
 * @throws ConunError `ARGUMENT_INVALID`
 */
export function decodeText(bytes: Uint8Array, name: string): string {
  const encoding = encodingOf(bytes);
  const text = decodeWith(new TextDecoder(encoding, { fatal: true }), bytes);
  if (text === undefined)
    throw failure("ARGUMENT_INVALID", wrongEncoding(name, encoding), { hint: "Save it as UTF-8." });
  return text;
}

/** For searching code that is sent unchanged, and whose own language decides its encoding. Invalid bytes become U+FFFD. */
export const searchableText = (bytes: Uint8Array): string => new TextDecoder(encodingOf(bytes)).decode(bytes);
