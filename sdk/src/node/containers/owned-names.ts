// Names of containers, folders and leases say which process made them, so that any process can tell what is left over.
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";

const START_TIME_FIELD = 19;

/** Identifies a running process, even after its id has been reused or the machine has restarted. */
function identity(pid: number): string | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    const boot = readFileSync("/proc/sys/kernel/random/boot_id", "utf8").slice(0, 8);
    return fields[0] === "Z" ? undefined : `${pid}-${fields[START_TIME_FIELD]}-${boot}`;
  } catch {
    return undefined;
  }
}

export const ownedName = (): string => `${identity(process.pid)}-${randomBytes(6).toString("hex")}`;

/** Whether the process that made this name has ended. */
export const isAbandoned = (name: string): boolean => !name.startsWith(`${identity(Number.parseInt(name, 10))}-`);
