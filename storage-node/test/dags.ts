import * as dagPb from "@ipld/dag-pb";
import { UnixFS } from "ipfs-unixfs";
import { CID } from "multiformats/cid";
import { sha256 } from "multiformats/hashes/sha2";

export const MIB = 2 ** 20;

/** Builds files block by block, also in shapes that the importer never makes. */
export class Dag {
  readonly blocks = new Map<string, Uint8Array>();
  /** CIDs that `get` was asked for. */
  readonly fetched: string[] = [];

  readonly get = async (cid) => {
    this.fetched.push(`${cid}`);
    return this.blocks.get(`${cid}`) as Uint8Array;
  };

  leaf(bytes) {
    return this.#add(0x55, bytes, bytes.length);
  }

  /** An inner node that declares the `size` of each child. */
  node(children, data?, type = "file") {
    const file = new UnixFS({ type, data, blockSizes: children.map(({ size }) => BigInt(size)) });
    const block = dagPb.encode({ Data: file.marshal(), Links: children.map(({ cid }) => ({ Hash: cid })) });
    return this.#add(dagPb.code, block, Number(file.fileSize()));
  }

  /** Stores all blocks in a service, unpinned. */
  async upload(url) {
    for (const [cid, block] of this.blocks) {
      const response = await fetch(`${url}/v0/blocks/${cid}`, { method: "PUT", body: new Uint8Array(block) });
      if (response.status !== 201) throw new Error(await response.text());
      await response.arrayBuffer();
    }
  }

  async #add(code, block, size) {
    const cid = CID.createV1(code, await sha256.digest(block));
    this.blocks.set(`${cid}`, block);
    return { cid, size };
  }
}
