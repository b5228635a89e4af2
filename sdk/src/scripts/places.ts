import { placesIn } from "@conun/vm/internal/pack";
import { decode } from "@jridgewell/sourcemap-codec";
import * as z from "zod/mini";

/** Characters of a source map at most: a stranger's may have no end. */
const MOST_LENGTH = 32 * 2 ** 20;

/** As standards have it; `file` is the name that the script has in the program. */
const schema = z.object({ file: z.string(), sources: z.array(z.string()), mappings: z.string() });

/** The source map of a bundle as it goes with a program; `name` is the script's. */
export async function packPlaces(map: string, name: string): Promise<Uint8Array> {
  const text = JSON.stringify({ ...JSON.parse(map), file: name });
  const packed = new Blob([text]).stream().pipeThrough(new CompressionStream("deflate"));
  return new Uint8Array(await new Response(packed).arrayBuffer());
}

/**
 * What a program wrote to standard error. Where its script was put together from several files, places in it are those of
 * the files: `lib/stats.ts:3:11`.
 *
 * @param program Its bytes, as its author wrote it.
 */
export async function ownWords(log: Uint8Array, program: Uint8Array): Promise<Uint8Array> {
  const packed = log.length === 0 ? undefined : placesIn(program);
  if (packed === undefined) return log;
  const map = await unpack(packed).catch(() => undefined);
  if (map === undefined) return log;
  const lines = decode(map.mappings);
  const words = new TextDecoder().decode(log).replace(/\/([^/:\n]+):(\d+):(\d+)/g, (place, file, line, column) => {
    // A segment begins at its first number, and ends where the next one begins.
    const segment = lines[Number(line) - 1]?.findLast(([begin]) => begin < Number(column)) ?? [];
    const [, source = -1, sourceLine = 0, sourceColumn = 0] = segment;
    const own = map.sources[source];
    if (file !== map.file || own === undefined) return place;
    return `${own}:${sourceLine + 1}:${sourceColumn + 1}`;
  });
  return new TextEncoder().encode(words);
}

async function unpack(packed: Uint8Array): Promise<z.infer<typeof schema>> {
  const bytes = new Blob([packed as BlobPart]).stream().pipeThrough(new DecompressionStream("deflate"));
  const reader = bytes.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    text += next.value;
    if (text.length > MOST_LENGTH) await reader.cancel();
  }
  return schema.parse(JSON.parse(text));
}
