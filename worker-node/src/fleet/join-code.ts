import { randomBytes } from "node:crypto";
import { workerError } from "../errors.ts";

/** Where a hub is reached. */
export interface HubPlace {
  readonly host: string;
  readonly port: number;
}

/** What a seat needs to find its hub, and both to know each other. */
export interface JoinCode extends HubPlace {
  /** Hubs that may take over. */
  readonly others?: readonly HubPlace[];
  /** Shared by the hub and all its seats. */
  readonly key: Buffer;
}

const KEY_BYTES = 24;
const PROTOCOL = "conun:";

export function newFleetKey(): Buffer {
  return randomBytes(KEY_BYTES);
}

/** `192.168.0.10:8557`, `[fd00::1]:8557`. */
export function writePlace({ host, port }: HubPlace): string {
  return `${host.includes(":") ? `[${host}]` : host}:${port}`;
}

/** Undefined if it is none. */
export function readPlace(text: string): HubPlace | undefined {
  const url = URL.parse(`${PROTOCOL}//${text}`);
  if (url === null || url.hostname === "" || url.port === "") return undefined;
  return { host: url.hostname.replace(/^\[|\]$/g, ""), port: Number(url.port) };
}

/**
 * `conun://192.168.0.10:8557/KEY`: one word, for a command line, a boot image, or a QR code. Other hubs stand before the
 * key: `conun://192.168.0.10:8557/192.168.0.11:8557/KEY`.
 */
export function writeJoinCode({ key, others = [], ...hub }: JoinCode): string {
  return `${PROTOCOL}//${[hub, ...others].map(writePlace).join("/")}/${key.toString("base64url")}`;
}

/**
 * What is typed on a seat, in any shell of Linux, macOS and Windows. The code goes to standard input: arguments of a program are
 * read by whoever opens the task manager.
 */
export function joinLine(joinCode: string): string {
  return `echo ${joinCode} | conun-worker join`;
}

/** Throws WorkerError `JOIN_CODE_WRONG`. */
export function readJoinCode(text: string): JoinCode {
  const [protocol, , ...parts] = text.trim().split("/");
  const key = Buffer.from(parts.pop() ?? "", "base64url");
  const [hub, ...others] = parts.map(readPlace);
  if (protocol !== PROTOCOL || hub === undefined || others.includes(undefined) || key.length !== KEY_BYTES) {
    throw workerError(
      "JOIN_CODE_WRONG",
      "This is not a fleet join code. A public coordinator's URL begins with https://.",
    );
  }
  return { ...hub, key, ...(others.length === 0 ? {} : { others: others as HubPlace[] }) };
}
