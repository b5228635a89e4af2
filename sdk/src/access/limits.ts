/** The most machines of a network: a pool can have no more members. */
export const MAX_MACHINES = 256;
