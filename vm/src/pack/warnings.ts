/** Begins a line of standard error in which an engine says that a result may differ from a native run. */
export const WARNING_PREFIX = "conun: warning: ";

/** The distinct warnings of its engine in a task's standard error, without their prefix. */
export function engineWarnings(log: Uint8Array): string[] {
  const lines = new TextDecoder().decode(log).split("\n");
  const warnings = lines.filter((line) => line.startsWith(WARNING_PREFIX));
  return [...new Set(warnings.map((line) => line.slice(WARNING_PREFIX.length)))];
}
