// What clients and storage services exchange about files: docs/reference/storage.md, "Files of jobs".

import type { Hex } from "@conun/vm";
import { concat } from "@conun/vm/internal";
import { hashMessage } from "ethers";
import { MAX_BLOCK_BYTES } from "../storage/cid.ts";
import { storageError } from "../storage/errors.ts";
import { signerOfDigest } from "../storage/service/member-proof.ts";

/** Limits of one request: its files, blocks or jobs, and the body of an upload. */
export const FILE_REQUEST: { readonly items: number; readonly bytes: number } = { items: 1000, bytes: 5 * 2 ** 20 };
/** Before each block of an upload. */
export const LENGTH_BYTES = 4;
/** In place of a job's id, for inputs that no job holds yet. */
export const NO_JOB = "uploads";

/** Who can free files, and for which job they are kept. In lower case. */
export interface FileOwner {
  readonly owner: string;
  readonly job: string;
}

export interface Claim {
  readonly batch: number;
  readonly slot: number;
}

export interface HeldJob {
  readonly job: string;
  readonly bytes: number;
  /** Unix seconds. */
  readonly until: number;
}

export interface HeldStorage {
  readonly jobs: readonly HeldJob[];
  /** What several jobs hold counts once. */
  readonly bytes: number;
}

export const claimMessage = ({ owner, job }: FileOwner, { batch, slot }: Claim): string =>
  `CONUN files 1 ${owner} ${job} ${batch} ${slot}`;

export const freeMessage = (jobs: readonly string[], time: number): string => `CONUN free 1 ${time} ${jobs.join(" ")}`;

/** In lower case; undefined if the signature is malformed. */
export const signerOfMessage = (message: string, signature: string): Hex | undefined =>
  signerOfDigest(hashMessage(message) as Hex, signature);

export function encodeBlocks(blocks: readonly Uint8Array[]): Uint8Array {
  return concat(
    blocks.flatMap((block) => {
      const length = new Uint8Array(LENGTH_BYTES);
      new DataView(length.buffer).setUint32(0, block.length, true);
      return [length, block];
    }),
  );
}

/** @throws StorageError `STORAGE_BAD_INPUT` */
export function decodeBlocks(body: Uint8Array): Uint8Array[] {
  const view = new DataView(body.buffer, body.byteOffset, body.length);
  const blocks: Uint8Array[] = [];
  for (let at = 0; at < body.length;) {
    const start = at + LENGTH_BYTES;
    at = start + (start > body.length ? 0 : view.getUint32(at, true));
    if (at > body.length || at - start > MAX_BLOCK_BYTES || blocks.length === FILE_REQUEST.items) {
      const message = `An upload has up to ${FILE_REQUEST.items} blocks of up to ${MAX_BLOCK_BYTES} bytes, each after its length.`;
      throw storageError("STORAGE_BAD_INPUT", message);
    }
    blocks.push(body.subarray(start, at));
  }
  return blocks;
}
