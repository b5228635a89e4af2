import { createReadStream } from "node:fs";
import { decodeWith, encodingOf, splitLines, wrongEncoding } from "@conun/sdk/internal";
import { cliError } from "../../../errors.ts";
import { fatalDecoder } from "./encoding.ts";
import { unreadable } from "./place.ts";

const SAVING_HINT =
  'Save it as UTF-8 ("CSV UTF-8" in Excel), or name its encoding, such as --encoding cp949, cp1252 or utf-16le. For binary data, use one file per task (--inputs).';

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
 * The lines of a text file, without their line breaks and without the empty ones at its end.
 *
 * @throws CliError INPUTS_UNREADABLE, INPUTS_EMPTY, USAGE for a file in another encoding; the signal's reason.
 */
export async function* textLines(path: string, options: LinesOptions): AsyncGenerator<string> {
  const { name, signal } = options;
  let isEmpty = true;
  for await (const line of splitLines(piecesOf(path, options))) {
    signal?.throwIfAborted();
    isEmpty = false;
    yield line;
  }
  if (isEmpty) throw cliError("INPUTS_EMPTY", name === "-" ? "Standard input is empty." : `The file ${name} is empty.`);
}

async function* piecesOf(path: string, options: LinesOptions): AsyncGenerator<string> {
  let encoding: string | undefined;
  let decoder: TextDecoder | undefined;
  const decode = (chunk: Uint8Array, stream: boolean): string => {
    encoding ??= encodingOf(chunk, options.encoding);
    decoder ??= fatalDecoder(encoding);
    const text = decodeWith(decoder, chunk, { stream });
    if (text !== undefined) return text;
    throw cliError("USAGE", wrongEncoding(textName(options.name), encoding), { hint: SAVING_HINT });
  };
  for await (const chunk of chunksOf(path, options)) yield decode(chunk, true);
  yield decode(new Uint8Array(), false);
}

async function* chunksOf(path: string, { name, signal }: LinesOptions): AsyncGenerator<Uint8Array> {
  try {
    yield* createReadStream(path, { signal });
  } catch (cause) {
    signal?.throwIfAborted();
    throw unreadable("file", name, cause);
  }
}
