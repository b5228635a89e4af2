/** A carriage return at the end of a piece may be half of a line break, so it waits for the next piece. */
const LINE_BREAK = /\r\n|\n|\r(?!$)/;

/** The lines of a text that arrives in pieces, without their line breaks and without the empty ones at its end. */
export async function* splitLines(pieces: AsyncIterable<string> | Iterable<string>): AsyncGenerator<string> {
  let empty = 0;
  for await (const lines of wholeLines(pieces)) {
    for (const raw of lines) {
      // Files that were concatenated have a byte order mark each.
      const line = raw.startsWith("\uFEFF") ? raw.slice(1) : raw;
      if (line === "") {
        empty++;
        continue;
      }
      for (; empty > 0; empty--) yield "";
      yield line;
    }
  }
}

/** For each piece, the lines that it completes. The start of a long line is not searched again. */
async function* wholeLines(pieces: AsyncIterable<string> | Iterable<string>): AsyncGenerator<string[]> {
  let begun = "";
  let pending = "";
  for await (const piece of pieces) {
    const lines = (pending + piece).split(LINE_BREAK);
    const last = lines.pop() ?? "";
    if (lines.length > 0) {
      lines[0] = begun + lines[0];
      begun = "";
    }
    pending = last.endsWith("\r") ? "\r" : "";
    begun += last.slice(0, last.length - pending.length);
    yield lines;
  }
  yield [begun];
}
