import { createCipheriv, createHash } from "node:crypto";

/** Numbers from 0 to below 1, the same for the same seed. */
export function seeded(seed: string): () => number {
  const key = createHash("sha256").update(seed).digest();
  const stream = createCipheriv("aes-256-ctr", key, Buffer.alloc(16));
  let [bytes, at] = [Buffer.alloc(0), 0];
  return () => {
    if (at === bytes.length) [bytes, at] = [stream.update(Buffer.alloc(4096)), 0];
    at += 4;
    return bytes.readUInt32LE(at - 4) / 2 ** 32;
  };
}
