import { type PinnedProgram, pin } from "@conun/vm";

type Pinner = (program: Uint8Array) => Promise<PinnedProgram>;

let pinner: Pinner = async (program) => pin(program);
const pinned = new WeakMap<Uint8Array, Promise<PinnedProgram>>();

/** Has programs pinned in a faster way, which gives the same; the Node entry has one. */
export function pinBy(faster: Pinner): void {
  pinner = faster;
}

/** Pins bytes that their owner may have changed since the last time. Throws ProgramRefused. */
export function pinAnew(program: Uint8Array): Promise<PinnedProgram> {
  const found = pinner(program);
  pinned.set(program, found);
  // What failed for want of memory is tried again.
  found.catch(() => pinned.delete(program));
  return found;
}

/** Pins once for the same array of bytes: a large program takes seconds. Throws ProgramRefused. */
export const pinOnce = (program: Uint8Array): Promise<PinnedProgram> => pinned.get(program) ?? pinAnew(program);
