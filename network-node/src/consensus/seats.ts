import { getBytes, id } from "ethers";
import type { SeatChange } from "./abci.ts";

/** The event of `Members` that tells who signs blocks. */
export const SEAT_CHANGED: string = id("SeatChanged(address,bytes32,bool)");

export interface SeatLog {
  readonly topics: readonly [topic: string, account: string, key: string];
  readonly data: string;
}

/** What a block's events come to. CometBFT halts at a key that is named twice, or ends without having begun. */
export function seatChanges(logs: readonly SeatLog[]): SeatChange[] {
  const changed = new Map<string, boolean>();
  for (const { topics, data } of logs) {
    // A key's events alternate, so the second undoes the first.
    if (!changed.delete(topics[2])) changed.set(topics[2], BigInt(data) !== 0n);
  }
  return [...changed].map(([key, isTaken]) => ({ key: getBytes(key), isTaken }));
}
