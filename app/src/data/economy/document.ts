/** Bytes above which a document is not fetched. */
const LARGEST = 64 * 2 ** 20;
const TIMEOUT_MS = 30_000;

/** SHA-256 of some bytes, as payments of the treasury name it. */
export async function digestOf(bytes: ArrayBuffer): Promise<string> {
  // Pages without encryption have no `crypto.subtle`.
  const [{ sha256 }, { bytesToHex }] = await Promise.all([
    import("@noble/hashes/sha2.js"),
    import("@noble/hashes/utils.js"),
  ]);
  return `0x${bytesToHex(sha256(new Uint8Array(bytes)))}`;
}

/** The document behind a public address, without telling it who asks. Throws where the site does not give it to pages. */
export async function fetchDocument(link: string): Promise<ArrayBuffer> {
  const response = await fetch(link, {
    credentials: "omit",
    referrerPolicy: "no-referrer",
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  if (!response.ok || Number(response.headers.get("content-length")) > LARGEST) throw new TypeError("No document.");
  return response.arrayBuffer();
}
