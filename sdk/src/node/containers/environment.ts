/** Podman reads lines of less than 64 KiB. */
const MAX_LINE_BYTES = 65_000;

/** The variables that count. @param entries Of the form NAME=VALUE; a later one replaces an earlier one. */
export function latestEntries(entries: readonly string[]): string[] {
  // Podman would fill in a name without a value from its own environment.
  const complete = entries.filter((entry) => /^[^=\s]+=/.test(entry));
  return [...new Map(complete.map((entry) => [entry.split("=", 1)[0], entry])).values()];
}

/**
 * Divides a container's variables between Podman's `--env-file` and its command line, which every user of the machine
 * can read. The file has no escapes, so it cannot hold them all.
 */
export function splitEnvironment(entries: readonly string[]): { file: string; visible: string[] } {
  const latest = latestEntries(entries);
  const fits = (entry: string): boolean => /^\w[^\r\n]*$/.test(entry) && Buffer.byteLength(entry) < MAX_LINE_BYTES;
  return { file: `${latest.filter(fits).join("\n")}\n`, visible: latest.filter((entry) => !fits(entry)) };
}
