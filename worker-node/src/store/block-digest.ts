import { parseCid } from "@conun/sdk/internal/storage";

/** It names a block whatever the CID's codec: streams ask for inner nodes as raw blocks. */
export const digestIn = (cid: string): string => Buffer.from(parseCid(cid).multihash.digest).toString("hex");
