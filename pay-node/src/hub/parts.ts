import type { EventEmitter } from "node:events";
import type { Hex } from "@conun/sdk";
import type { AnswerOf, Path, RequestOf, Venue } from "@conun/sdk/internal/pay";
import { payError } from "@conun/sdk/pay";
import type { Allowance } from "../seller/allowance.ts";
import type { Keeper, KeeperParts } from "./keeper.ts";
import type { HubKey } from "./key.ts";
import type { Relay } from "./relay.ts";
import type { PurseRow, TillRow } from "./rows.ts";
import type { TokenLimits } from "./settings.ts";

/** What a hub's routes work with. */
export interface HubParts extends KeeperParts {
  readonly venue: Venue;
  readonly key: HubKey;
  readonly keeper: Keeper;
  readonly relay: Relay;
  /** Transactions for payers and for merchants; cancellations and small payments, which take the disk. */
  readonly allowances: Readonly<Record<"payers" | "merchants" | "cancellations" | "smallPayments", Allowance>>;
  /** Emits a till's id when it has a new payment. */
  readonly paid: EventEmitter;
}

/** Who has sent a request. */
export interface Asker {
  /** The header `authorization`. */
  readonly authorization: string;
  readonly path: Path;
  readonly body: string;
  /** Aborts when it is gone. */
  readonly gone: () => AbortSignal;
}

export type Handlers<P extends Path> = {
  readonly [K in P]: (hub: HubParts, request: RequestOf<K>, asker: Asker) => AnswerOf<K> | Promise<AnswerOf<K>>;
};

export function purseOf({ journal }: HubParts, id: Hex): PurseRow {
  const purse = journal.purses.get(id);
  if (purse === undefined) throw payError("PAY_UNKNOWN", "It knows no such payment channel.");
  return purse;
}

export function tillOf({ journal }: HubParts, id: Hex): TillRow {
  const till = journal.tills.get(id);
  if (till === undefined) throw payError("PAY_UNKNOWN", "It knows no such POS terminal.");
  return till;
}

export function secretWith({ key }: HubParts, row: PurseRow | TillRow): Hex {
  row.secret ??= key.secretWith(row.publicKey);
  return row.secret;
}

export function limitsOf({ settings }: HubParts, token: Hex): TokenLimits {
  const limits = settings.tokens.get(token);
  if (limits === undefined) throw payError("PAY_HUB_REFUSED", `It does not take the token ${token}.`);
  return limits;
}

export const isWindingDown = ({ journal }: HubParts): boolean => journal.note("windingDown") !== undefined;

export function requireOpen(hub: HubParts): void {
  if (isWindingDown(hub)) throw payError("PAY_CLOSED", "It is winding down.");
}
