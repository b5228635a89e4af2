// CometBFT's requests as they arrive: messages of protobuf, each behind its length.
import { decoding, MalformedMessage, Request, valuesOf } from "./messages.ts";

/** A request of the kind that `kind` names. */
export interface Asked {
  readonly kind: string;
  readonly echo: unknown;
  readonly query?: { readonly path: string };
  readonly checkTx: { readonly tx: Uint8Array };
  /** The first two transactions of a proposed or decided block. A valid block has one. */
  readonly txs: readonly Uint8Array[];
}

/** Twice the largest block that the consensus allows. */
export const MAX_MESSAGE_BYTES: number = 32 * 2 ** 20;
const MAX_LENGTH_BYTES = 4;

/** Where the first message of some bytes lies; undefined while its length is not whole. */
function placeOfMessage(bytes: Uint8Array): { readonly from: number; readonly to: number } | undefined {
  let length = 0;
  for (const [index, byte] of bytes.entries()) {
    length += (byte & 0x7f) * 128 ** index;
    if (length > MAX_MESSAGE_BYTES || index === MAX_LENGTH_BYTES) {
      throw new MalformedMessage(`an ABCI message is longer than ${MAX_MESSAGE_BYTES} bytes`);
    }
    if (byte < 0x80) return { from: index + 1, to: index + 1 + length };
  }
  return undefined;
}

function decodeRequest(message: Uint8Array): Asked {
  return decoding("an ABCI request", () => {
    const { kind, echo, query, checkTx, processProposal, finalizeBlock } = Request.decode(
      message,
    ) as unknown as Partial<Omit<Asked, "txs"> & Record<"processProposal" | "finalizeBlock", Uint8Array>>;
    if (kind === undefined) throw new Error("its kind is unknown");
    const block = { processProposal, finalizeBlock }[kind];
    const [...txs] = block === undefined ? [] : valuesOf(block, 1).take(2);
    if (kind === "finalizeBlock" && txs.length === 0) throw new Error("a decided block has no transaction");
    return { kind, echo, query, checkTx, txs } as Asked;
  });
}

/** The requests of a connection. It holds one message at a time. @throws MalformedMessage */
export async function* requestsOf(connection: AsyncIterable<Buffer>): AsyncGenerator<Asked> {
  let parts: Buffer[] = [];
  let [have, need] = [0, 0];
  for await (const part of connection) {
    parts.push(part);
    have += part.length;
    if (have < need) continue;
    let bytes = Buffer.concat(parts);
    let place = placeOfMessage(bytes);
    for (; place !== undefined && place.to <= bytes.length; place = placeOfMessage(bytes)) {
      yield decodeRequest(bytes.subarray(place.from, place.to));
      bytes = bytes.subarray(place.to);
    }
    [parts, have, need] = [[bytes], bytes.length, place?.to ?? 0];
  }
}
