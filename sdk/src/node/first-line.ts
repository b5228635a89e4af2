import { addAbortSignal, type Readable } from "node:stream";
import { searchableText } from "../scripts/text.ts";

/** No invitation or join code is longer. */
const MOST_CHARACTERS = 8192;

/** Does not wait for the stream's end: whoever starts the command may leave it open. PowerShell saves files as UTF-16. */
export async function firstLine(stream: Readable, signal: AbortSignal): Promise<string> {
  const parts: Buffer[] = [];
  let text = "";
  for await (const part of addAbortSignal(signal, stream)) {
    parts.push(Buffer.from(part));
    text = searchableText(Buffer.concat(parts));
    if (text.includes("\n") || text.length > MOST_CHARACTERS) break;
  }
  return text.split("\n", 1)[0] as string;
}
