// A message is JSON after its `u32 length`, then bytes: a program, an input, an output. Browsers run this file too.

const LENGTH_BYTES = 4;
const [encoder, decoder] = [new TextEncoder(), new TextDecoder()];

export function encodeMessage<Said extends { readonly type: string }>(
  said: Said,
  payload: Uint8Array = new Uint8Array(0),
): Uint8Array<ArrayBuffer> {
  const json = encoder.encode(JSON.stringify(said));
  const bytes = new Uint8Array(LENGTH_BYTES + json.length + payload.length);
  new DataView(bytes.buffer).setUint32(0, json.length, true);
  bytes.set(json, LENGTH_BYTES);
  bytes.set(payload, LENGTH_BYTES + json.length);
  return bytes;
}

/** The parts of a message; what was said is not checked yet. Throws if the bytes are no message. */
export function decodeMessage(
  bytes: Uint8Array,
  maxJsonBytes = Number.POSITIVE_INFINITY,
): { readonly said: unknown; readonly payload: Uint8Array } {
  const length = new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getUint32(0, true);
  const end = LENGTH_BYTES + length;
  if (length > maxJsonBytes || end > bytes.length) throw new RangeError("The message has a wrong length.");
  const json = decoder.decode(bytes.subarray(LENGTH_BYTES, end));
  return { said: JSON.parse(json), payload: bytes.subarray(end) };
}
