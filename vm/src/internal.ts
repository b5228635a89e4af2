// What the other packages of this repository share with the VM. Not for users: it can change in any release.

export { decodeName, encodeName, isInnerPath, isUtf8Name, MAX_NAME_BYTES, printableName } from "./names/encoding.ts";
export {
  LINUX_NAMES,
  type NamedFiles,
  type NameRules,
  NOT_ON_WINDOWS,
  NOT_UNICODE,
  PORTABLE_NAMES,
  renamingLines,
  unusedName,
  withAllowedNames,
  withOriginalNames,
  withSafeNames,
} from "./names/renaming.ts";
export { CLOCK } from "./pack/clock.ts";
export { DIFFERENCES, type DifferenceKind, differenceKind, differenceText } from "./pack/differences.ts";
export { withClockStart, withMovableClock } from "./shim/movable-clock.ts";
export { type Suspender, useSuspender } from "./suspender.ts";
