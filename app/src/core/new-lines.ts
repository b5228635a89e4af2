import { encodingOf } from "@conun/sdk/internal/scripts";

/** A file is no text, so that it has no lines. */
export class NoText extends Error {
  override readonly name = "NoText";
}

/** The text of a file in pieces, in whatever encoding with a byte order mark it was saved. */
async function* piecesOf(text: string | Blob): AsyncGenerator<string> {
  if (typeof text === "string") {
    yield text;
    return;
  }
  const encoding = encodingOf(new Uint8Array(await text.slice(0, 4).arrayBuffer()));
  const decoder = new TextDecoder(encoding, { fatal: true });
  const reader = text.stream().getReader();
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      yield decoder.decode(part.value, { stream: true });
    }
    yield decoder.decode();
  } catch (cause) {
    throw cause instanceof TypeError ? new NoText("", { cause }) : cause;
  } finally {
    await reader.cancel();
  }
}

/** The lines of a text, without their line breaks and without empty ones at its end. A large file is read as it goes. */
export async function* linesOf(text: string | Blob): AsyncGenerator<string> {
  let begun = "";
  let empty = 0;
  const take = function* (line: string): Generator<string> {
    const plain = line.endsWith("\r") ? line.slice(0, -1) : line;
    if (plain === "") {
      empty++;
      return;
    }
    for (; empty > 0; empty--) yield "";
    yield plain;
  };
  for await (const piece of piecesOf(text)) {
    const lines = piece.split("\n");
    lines[0] = begun + lines[0];
    begun = lines.pop() ?? "";
    for (const line of lines) yield* take(line);
  }
  yield* take(begun);
}
