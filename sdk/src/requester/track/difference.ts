import { differenceKind, differenceText } from "@conun/vm/internal";

/** The `reason` of a task that the sandbox ended because its result would have differed from a native run. */
export function differenceReason(exitCode: number): { readonly reason?: string } {
  const kind = differenceKind(exitCode);
  return kind === undefined ? {} : { reason: differenceText(kind) };
}
