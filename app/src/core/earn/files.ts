import { deviceName } from "../compute.ts";
import type { System } from "./launchers.ts";

/** A file of a release. */
export interface Listed {
  readonly name: string;
  /** SHA-256, in hex. */
  readonly digest: string;
}

const SYSTEMS: Readonly<Record<string, System>> = { Windows: "win-x64", Mac: "darwin-arm64", Linux: "linux-x64" };

/** The system of a browser; undefined for phones and the like, on which no worker runs. An iPad calls itself a Mac. */
export function systemOf({
  userAgent,
  maxTouchPoints,
}: {
  userAgent: string;
  maxTouchPoints: number;
}): System | undefined {
  const system = SYSTEMS[deviceName(userAgent)];
  return system === "darwin-arm64" && maxTouchPoints > 1 ? undefined : system;
}

/** The folder that a network names as its `downloads`, with a slash at its end; undefined unless it is on the web. */
export function folderOf(downloads: unknown, page: string): string | undefined {
  if (typeof downloads !== "string" || downloads === "" || !URL.canParse(downloads, page)) return undefined;
  const { protocol, origin, pathname, username, password } = new URL(downloads, page);
  return /^https?:$/.test(protocol) && username + password === "" ? origin + pathname.replace(/\/?$/, "/") : undefined;
}

/** Of what a `SHA256SUMS` lists, the newest archive that a double-click opens on a system. */
export function archiveFor(system: System, sums: string): Listed | undefined {
  const ending = system === "win-x64" ? "zip" : "tar\\.gz";
  const line = new RegExp(`^([\\da-f]{64}) [ *](conun-\\d[\\w.-]{0,40}-${system}\\.${ending})\\r?$`, "gm");
  return [...sums.matchAll(line)]
    .map(([, digest = "", name = ""]) => ({ name, digest }))
    .sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }))
    .at(-1);
}
