import { decodeRlp, encodeRlp, keccak256, toBeArray } from "ethers";
import { numberOf } from "./slots.ts";
import { unproved } from "./state.ts";

/** A block, as its header says. */
export interface Header {
  readonly number: number;
  readonly hash: string;
  /** Unix seconds. */
  readonly time: number;
  readonly stateRoot: string;
}

/** A header's fields in their order, as nodes call them; each fork has added some. Numbers are marked. */
const FIELDS = [
  ...["parentHash", "sha3Uncles", "miner", "stateRoot", "transactionsRoot", "receiptsRoot", "logsBloom"],
  ...["#difficulty", "#number", "#gasLimit", "#gasUsed", "#timestamp", "extraData", "mixHash", "nonce"],
  ...["#baseFeePerGas", "withdrawalsRoot", "#blobGasUsed", "#excessBlobGas", "parentBeaconBlockRoot", "requestsHash"],
  ...["blockAccessListHash", "#slotNumber"],
];

/** The bytes whose hash is that of a block as a node tells it; undefined where its header is not like Ethereum's. */
export function encodeHeader(block: Readonly<Record<string, string | null | undefined>>): string | undefined {
  const items: (string | Uint8Array)[] = [];
  for (const name of FIELDS) {
    const value = block[name.replace("#", "")];
    if (value == null) break;
    items.push(name.startsWith("#") ? toBeArray(value) : value);
    const bytes = encodeRlp(items);
    if (keccak256(bytes) === block.hash) return bytes;
  }
  return undefined;
}

/** Throws `TAKEOVER_INVALID`. */
export function decodeHeader(bytes: string): Header {
  try {
    const items = decodeRlp(bytes);
    const item = (name: string) => items[FIELDS.indexOf(name)] as string;
    const number = (name: string) => Number(numberOf(item(name)));
    const time = number("#timestamp");
    if (!Array.isArray(items) || Number.isNaN(new Date(time * 1000).getTime())) throw new RangeError(bytes);
    return { number: number("#number"), hash: keccak256(bytes), time, stateRoot: item("stateRoot") };
  } catch {
    throw unproved("The header is none of a block.");
  }
}
