import { randomBytes, randomUUID } from "node:crypto";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describeError } from "@conun/sdk";

/** About what a commitment writes. */
const PROBE_BYTES = 64 * 1024;

/**
 * Whether a folder's disk is full. Only writing tells, because quotas and reserves are in no figure.
 *
 * @returns Undefined if the folder cannot be written for another reason.
 */
export async function isDiskFull(folder: string): Promise<boolean | undefined> {
  const probe = join(folder, `.probe.${randomUUID()}`);
  try {
    await writeFile(probe, randomBytes(PROBE_BYTES), { mode: 0o600 });
    return false;
  } catch (error) {
    return describeError(error).code === "DISK_FULL" || undefined;
  } finally {
    await rm(probe, { force: true }).catch(() => undefined);
  }
}

export const freeSpaceAdvice = (stateDir: string): string =>
  `Free space on that disk, but delete nothing in ${stateDir}: it is needed to reveal your results.`;
