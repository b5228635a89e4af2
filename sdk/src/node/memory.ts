import { totalmem } from "node:os";

/** Bytes of this machine's memory, or the limit of this process's container or cgroup if that is lower. */
export const usableMemory = (): number => Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
