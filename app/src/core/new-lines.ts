import { decodeWith, encodingOf, splitLines } from "@conun/sdk/internal";

/** A file is no text, so that it has no lines. */
export class NoText extends Error {
  override readonly name = "NoText";
}

/** The text of a file in pieces, in whatever encoding with a byte order mark it was saved. */
async function* piecesOf(file: Blob): AsyncGenerator<string> {
  const encoding = encodingOf(new Uint8Array(await file.slice(0, 3).arrayBuffer()));
  const decoder = new TextDecoder(encoding, { fatal: true });
  const reader = file.stream().getReader();
  try {
    for (let isDone = false; !isDone;) {
      const { done, value } = await reader.read();
      const piece = decodeWith(decoder, value, { stream: !done });
      if (piece === undefined) throw new NoText();
      yield piece;
      isDone = done;
    }
  } finally {
    await reader.cancel();
  }
}

/** The lines of a text, without their line breaks and without empty ones at its end. A large file is read as it goes. */
export const linesOf = (text: string | Blob): AsyncGenerator<string> =>
  splitLines(typeof text === "string" ? [text] : piecesOf(text));
