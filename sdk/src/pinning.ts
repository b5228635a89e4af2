import { type PinnedProgram, pin } from "@conun/vm";

type Pinner = (program: Uint8Array) => Promise<PinnedProgram>;
type QuickTest = (program: Uint8Array) => Promise<boolean>;

let pinner: Pinner = async (program) => pin(program);
let isQuick: QuickTest = async () => false;
const pinned = new WeakMap<Uint8Array, Promise<PinnedProgram>>();

/** Has programs pinned in a faster way, which gives the same; the Node entry has one. */
export function pinBy(faster: Pinner, isFasterQuick: QuickTest): void {
  pinner = faster;
  isQuick = isFasterQuick;
}

/** Whether a valid program is known to be pinned quickly enough to do it before it is needed. */
export const pinsQuickly = (program: Uint8Array): Promise<boolean> => isQuick(program);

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
