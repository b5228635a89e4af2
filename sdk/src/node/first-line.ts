import { addAbortSignal, type Readable } from "node:stream";

/** No invitation or join code is longer. */
const MOST_CHARACTERS = 8192;

/** Does not wait for the stream's end: whoever starts the command may leave it open. */
export async function firstLine(stream: Readable, signal: AbortSignal): Promise<string> {
  let text = "";
  for await (const part of addAbortSignal(signal, stream).setEncoding("utf8")) {
    text += part;
    if (text.includes("\n") || text.length > MOST_CHARACTERS) break;
  }
  return text.split("\n", 1)[0] as string;
}
