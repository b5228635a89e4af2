import { totalmem } from "node:os";
import { CGROUP_ROOT, read } from "./cgroup-files.ts";

/** Bytes of this machine's memory, or the limit of this process's container or cgroups if that is lower. */
export const usableMemory = (): number =>
  Math.min(...[totalmem(), process.constrainedMemory(), ...cgroupLimits()].filter((bytes) => bytes > 0));

/** Node reads only the process's own cgroup, but systemd and Slurm usually limit one above it. */
function cgroupLimits(): number[] {
  const groups = read("/proc/self/cgroup");
  const version1 = /^\d+:memory:(.*)$/m.exec(groups)?.[1];
  const [controller, file] = version1 === undefined ? ["", "memory.max"] : ["memory", "memory.limit_in_bytes"];
  const names = (version1 ?? /^0::(.*)$/m.exec(groups)?.[1])?.split("/") ?? [];
  return names.map((_, last) => Number(read(CGROUP_ROOT, controller, ...names.slice(0, last + 1), file)));
}
