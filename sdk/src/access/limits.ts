/** The most machines of a network: a pool can have no more members. */
export const MAX_MACHINES = 256;

/** Wei per unit of gas that a busy gateway asks as a tip. A stored byte takes at least 8 gas, so one CON pays for 125 MB at most. */
export const STORAGE_TIP: bigint = 10n ** 9n;
