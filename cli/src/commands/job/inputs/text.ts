import { isUtf8 } from "node:buffer";
import { createReadStream } from "node:fs";
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { cliError } from "../../../errors.ts";
import { type Decode, decoderFor, encodingAdvice } from "./encoding.ts";
import { unreadable } from "./place.ts";

/** A Korean syllable in parts, as macOS writes names. */
const SYLLABLE = /[\u1100-\u1112][\u1161-\u1175][\u11a8-\u11c2]?/g;
const utf8 = new TextDecoder();

export interface LinesOptions {
  /** What messages call the file; `-` is our own standard input. */
  readonly name: string;
  /** That of a file without a byte order mark; UTF-8. */
  readonly encoding?: string | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** What messages call a text at their beginning. */
export const textName = (name: string): string => (name === "-" ? "Standard input" : name);

/**
 * The lines of a text, without their line breaks, as they would be in a clean file: whatever encoding it was saved in,
 * Korean letters in their composed form, no empty lines at the end.
 *
 * @throws CliError INPUTS_UNREADABLE, INPUTS_EMPTY, USAGE naming a line that is no text; the signal's reason.
 */
export async function* textLines(path: string, { name, encoding, signal }: LinesOptions): AsyncGenerator<string> {
  signal?.throwIfAborted();
  const source = createReadStream(path);
  const input = Readable.from(bytesOf(source, encoding));
  let number = 0;
  let empty = 0;
  let count = 0;
  let refused: Buffer | undefined;
  try {
    const options = { crlfDelay: Number.POSITIVE_INFINITY, ...(signal === undefined ? {} : { signal }) };
    for await (const raw of createInterface({ input, ...options })) {
      number++;
      const bytes = Buffer.from(raw, "latin1");
      if (!isUtf8(bytes) || (encoding !== undefined && bytes.includes("\uFFFD"))) {
        refused = bytes;
        break;
      }
      const line = utf8.decode(bytes).replace(SYLLABLE, (parts) => parts.normalize());
      if (line === "") empty++;
      else {
        for (; empty > 0; empty--, count++) yield "";
        yield line;
        count++;
      }
    }
  } catch (cause) {
    throw unreadable("file", name, cause);
  } finally {
    source.destroy();
  }
  signal?.throwIfAborted(); // it closes what is read, which looks like the end
  if (refused !== undefined) {
    const hint =
      encoding === undefined ? await encodingAdvice(refused) : "Give another --encoding, or omit it for UTF-8.";
    throw cliError("USAGE", `${textName(name)}, line ${number} is not text in ${encoding ?? "UTF-8"}.`, { hint });
  }
  if (count === 0) {
    throw cliError("INPUTS_EMPTY", name === "-" ? "Standard input is empty." : `The file ${name} is empty.`);
  }
}

/** UTF-8, each byte as one character, so that lines can be told before they are known to be text. */
async function* bytesOf(source: Readable, encoding: string | undefined): AsyncGenerator<string> {
  let decode: Decode | undefined;
  let begun = false;
  try {
    for await (const chunk of source as AsyncIterable<Buffer>) {
      if (!begun) decode = await decoderFor(chunk, encoding);
      begun = true;
      yield (decode === undefined ? chunk : Buffer.from(decode(chunk))).toString("latin1");
    }
    if (decode !== undefined) yield Buffer.from(decode()).toString("latin1");
  } catch (error) {
    if (source.errored !== null) throw error; // else nobody wants the rest
  }
}
