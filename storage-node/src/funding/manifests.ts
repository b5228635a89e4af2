import { loadEscrows } from "@conun/sdk/internal/pools";
import {
  decodeInputsIndex,
  decodeJobManifest,
  LEAF_BYTES,
  MAX_INDEX_BYTES,
  MAX_MANIFEST_BYTES,
  manifestObjects,
  type Storage,
} from "@conun/sdk/internal/storage";
import { maxObjectsOf, type Reference, type Sponsor } from "./sponsors.ts";

/** More than an entry of an inputs' index takes. */
const ENTRY_BYTES = 256;
const READ_MS = 10_000;

/** The content that a job's manifest or a list's head names. Throws if a part of that is missing or malformed. */
export async function* referencesOf(
  sponsor: Sponsor,
  storage: Storage,
  signal: AbortSignal,
): AsyncGenerator<Reference> {
  const { kind, manifest: root, escrow, paid } = sponsor;
  if (root === null || escrow + paid === 0) return;
  const { decodeHead } = await loadEscrows();
  const read = (cid: string, maxBytes: number) => storage.get(cid, { maxBytes, timeout: READ_MS, signal });
  yield { part: "", cid: root };
  if (kind !== "job") {
    const { pages } = decodeHead(new TextDecoder().decode(await read(root, LEAF_BYTES)));
    yield* pages.map(({ cid }) => ({ part: "", cid }));
    return;
  }
  const manifest = decodeJobManifest(await read(root, MAX_MANIFEST_BYTES));
  yield* manifestObjects(manifest).map((cid) => ({ part: "", cid }));
  if (manifest.continues !== undefined) yield { part: "", cid: manifest.continues.links };
  const index = await read(manifest.inputs.cid, Math.min(MAX_INDEX_BYTES, ENTRY_BYTES * maxObjectsOf(sponsor)));
  yield* decodeInputsIndex(index).chunks.map(({ cid }, chunk) => ({ part: `i${chunk}`, cid }));
}
