/** What a person double-clicks in each system's archive. The release names the files so, and "Earn" tells of them. */
export const LAUNCHERS = {
  "win-x64": "Start.cmd",
  "darwin-arm64": "Start.command",
  "linux-x64": "Start.sh",
} as const;

/** A system for which there is a program. */
export type System = keyof typeof LAUNCHERS;
