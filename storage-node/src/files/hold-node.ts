// A hold is a pinned UnixFS file that consists of a label and the files that it keeps. So each job has pins of its own, and a
// group copies them like any other content.
import type { FileOwner } from "@conun/sdk/internal/pools";
import { DAG_PB, decodeFileNode, parseCid, type Stored } from "@conun/sdk/internal/storage";
import { CID } from "multiformats/cid";
import { sha256 } from "multiformats/hashes/sha2";

const LABEL = /^CONUN hold 1 (0x[0-9a-f]{40}) (0x[0-9a-f]{64})$/;
/** Field numbers of the protobuf messages of dag-pb and UnixFS. */
const NODE = { data: 1, link: 2 } as const;
const LINK = { hash: 1 } as const;
const UNIXFS = { type: 1, data: 2, blockSize: 4 } as const;
const FILE_TYPE = 2;

const varint = (value: number): number[] =>
  value < 128 ? [value] : [128 + (value % 128), ...varint(Math.floor(value / 128))];
const numberField = (field: number, value: number): Buffer => Buffer.from([field << 3, ...varint(value)]);
const bytesField = (field: number, bytes: Uint8Array): Buffer =>
  Buffer.concat([Buffer.from([(field << 3) | 2, ...varint(bytes.length)]), bytes]);

export async function encodeHold(
  { owner, job }: FileOwner,
  files: readonly Stored[],
): Promise<{ readonly cid: CID; readonly block: Uint8Array }> {
  const links = files.map(({ cid }) => bytesField(NODE.link, bytesField(LINK.hash, parseCid(cid).bytes)));
  const data = Buffer.concat([
    numberField(UNIXFS.type, FILE_TYPE),
    bytesField(UNIXFS.data, Buffer.from(`CONUN hold 1 ${owner} ${job}`)),
    ...files.map(({ size }) => numberField(UNIXFS.blockSize, size)),
  ]);
  const block = Buffer.concat([...links, bytesField(NODE.data, data)]);
  return { cid: CID.createV1(DAG_PB, await sha256.digest(block)), block };
}

/** Undefined if the block is the root of an ordinary file. */
export async function ownerOfHold(cid: CID, block: Uint8Array): Promise<FileOwner | undefined> {
  const [, owner, job] = LABEL.exec(new TextDecoder().decode((await decodeFileNode(cid, block)).data)) ?? [];
  return owner === undefined || job === undefined ? undefined : { owner, job };
}
