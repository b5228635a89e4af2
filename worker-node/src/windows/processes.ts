import type { Suspender } from "@conun/vm/internal";
import { type Handle, systemFunction } from "./functions.ts";

const PROCESS_SUSPEND_RESUME = 0x0800;
const SYSTEM_PROCESS_INFORMATION = 5;
const STATUS_INFO_LENGTH_MISMATCH = 0xc0000004;
/** Offsets in an entry of the list of processes, which begins with the distance to the next one. */
const ENTRY = { userTime: 40, kernelTime: 48, pid: 80 } as const;
/** A `FILETIME` counts 100 ns. */
const TICKS_PER_MS = 10_000;

const openProcess = systemFunction<Handle>("kernel32", "intptr_t OpenProcess(uint32 access, int inherit, uint32 pid)");
const closeHandle = systemFunction("kernel32", "int CloseHandle(intptr_t handle)");
const querySystem = systemFunction(
  "ntdll",
  "uint32 NtQuerySystemInformation(int what, void *answer, uint32 bytes, void *needed)",
);
const suspendProcess = systemFunction("ntdll", "int NtSuspendProcess(intptr_t process)");
const resumeProcess = systemFunction("ntdll", "int NtResumeProcess(intptr_t process)");

/** @returns Undefined if the process has ended. */
function withProcess(pid: number, use: (process: Handle) => number): number | undefined {
  const process = openProcess(PROCESS_SUSPEND_RESUME, 0, pid);
  if (process === 0) return undefined;
  try {
    return use(process);
  } finally {
    closeHandle(process);
  }
}

/** Grows to the size that this machine's list needs. */
let list = Buffer.alloc(2 ** 18);

/** The milliseconds of CPU time that each process has used, by its id. */
export function cpuTimes(): ReadonlyMap<number, number> {
  for (;;) {
    const status = querySystem(SYSTEM_PROCESS_INFORMATION, list, list.length, null);
    if (status === 0) return parseCpuTimes(list);
    if (status !== STATUS_INFO_LENGTH_MISMATCH) throw new Error(`the list of processes has the status ${status}`);
    list = Buffer.alloc(2 * list.length);
  }
}

function parseCpuTimes(entries: Buffer): ReadonlyMap<number, number> {
  const times = new Map<number, number>();
  for (let at = 0, next = -1; next !== 0; at += next) {
    const ticks = entries.readBigUInt64LE(at + ENTRY.userTime) + entries.readBigUInt64LE(at + ENTRY.kernelTime);
    times.set(entries.readUInt32LE(at + ENTRY.pid), Number(ticks) / TICKS_PER_MS);
    next = entries.readUInt32LE(at);
  }
  return times;
}

/** What SIGSTOP and SIGCONT do on other systems. */
export const WINDOWS_SUSPENDER: Suspender = {
  suspend(pid) {
    try {
      return withProcess(pid, suspendProcess) === 0;
    } catch {
      return false; // A policy forbids the addon. The pool then ends the task, and repeats it later.
    }
  },
  resume: (pid) => void withProcess(pid, resumeProcess),
};
