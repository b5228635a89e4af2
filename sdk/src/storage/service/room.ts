// The escrow that reserves storage on an open network: docs/reference/storage.md, "Allowances".

/** The space that a validator reserves for running jobs, as its status reports it. */
export interface Room {
  readonly capacityBytes: number;
  readonly reservedBytes: number;
  /** Whether it has recently deleted data to make room. */
  readonly isEvicting: boolean;
}

/** Until this share is reserved, any escrow is enough. */
const UNPRICED_SHARE = 0.1;
/** The rate when half is reserved. */
const CON_PER_BYTE = 1 / 2 ** 30;

/** CON in escrow that reserves so many more bytes. The rate grows without bound, so that no budget can take all the space. */
export function escrowFor(bytes: number, { capacityBytes, reservedBytes }: Room): number {
  const share = (reservedBytes + bytes) / capacityBytes;
  if (share >= 1) return Infinity;
  return share <= UNPRICED_SHARE ? 0 : bytes * CON_PER_BYTE * (share / (1 - share)) ** 3;
}
