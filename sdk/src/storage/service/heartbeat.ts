/** What workers, storage services and readers agree on about heartbeats: `docs/reference/storage.md`, "Heartbeats". */
import type { Hex } from "@conun/vm";
import { hashMessage } from "ethers";
import { signerOfDigest } from "./member-proof.ts";

/** Seconds between two heartbeats of a worker. */
export const HEARTBEAT_SECONDS = 10;
/** Seconds without a heartbeat after which a worker no longer counts as online. */
const SILENT_SECONDS = 60;
/** Operators that one request can ask about. */
export const MAX_ASKED_OPERATORS = 64;
/** The longest report that a heartbeat can carry. */
export const MAX_REPORT_BYTES = 8_192;

/** What one service knows of an operator, in seconds. */
export interface HeartbeatReport {
  /** Since its last heartbeat. */
  readonly age: number;
  /** The part of that time in which the service received other workers' heartbeats. */
  readonly missed: number;
  /** What the worker last said of itself, if that was asked for. */
  readonly report?: { readonly text: string; readonly age: number } | undefined;
}

/** A `silent` worker may be running: its services have heard nobody else either, as in an outage. */
export type Liveness =
  | { readonly status: "online" | "silent" | "offline"; readonly secondsSinceHeartbeat: number }
  | { readonly status: "unknown" };

/** Combines the reports of several services. One recent heartbeat proves that a worker runs. */
export function livenessOf(reports: readonly HeartbeatReport[]): Liveness {
  if (reports.length === 0) return { status: "unknown" };
  const secondsSinceHeartbeat = Math.min(...reports.map(({ age }) => age));
  if (secondsSinceHeartbeat < SILENT_SECONDS) return { status: "online", secondsSinceHeartbeat };
  // A service that lost touch earlier than another one may only be out of the worker's reach.
  const latest = reports.filter(({ age }) => age < secondsSinceHeartbeat + SILENT_SECONDS);
  const isOffline = latest.some(({ missed }) => missed >= SILENT_SECONDS);
  return { status: isOffline ? "offline" : "silent", secondsSinceHeartbeat };
}

/** A worker's last report, unless its heartbeats have gone on without one, as after a downgrade. */
export function newestReport(records: readonly HeartbeatReport[]): string | undefined {
  const [newest] = records.flatMap(({ report }) => report ?? []).sort((a, b) => a.age - b.age);
  return newest && records.every(({ age }) => newest.age < age + SILENT_SECONDS) ? newest.text : undefined;
}

/** What an operator signs, by EIP-191. The service's nonce prevents replays without relying on the worker's clock. */
export const heartbeatMessage = (nonce: string, report?: string): string =>
  `CONUN heartbeat 1 ${nonce}${report === undefined ? "" : ` ${report}`}`;

/** The signer in lower case; undefined if the signature is malformed. */
export const signerOfHeartbeat = (nonce: string, signature: string, report?: string): Hex | undefined =>
  signerOfDigest(hashMessage(heartbeatMessage(nonce, report)) as Hex, signature);
