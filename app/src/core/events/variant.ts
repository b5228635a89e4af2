import type { Happening } from "@conun/sdk/history";
import { fieldOf } from "./event.ts";

const NOBODY = /^0x0*$/;
/** An allowance above this is meant to be without end. */
const ENDLESS = 1n << 200n;
const VOTES = ["against", "for", "abstain"];

/** Roles at the timelock, by the first digits of their hashes; the one that is all zeros governs the others. */
const ROLES: Readonly<Record<string, string>> = {
  "0xb09aa5ae": "propose",
  "0xd8aa0f31": "execute",
  "0xfd643c72": "cancel",
  "0x00000000": "admin",
};

/** What a role lets somebody do. @param hash As the timelock names it. */
export const roleOf = (hash: unknown): string => ROLES[String(hash).slice(0, 10)] ?? "admin";

function role(event: Happening): string {
  const found = roleOf(fieldOf(event, "role"));
  return found === "execute" && NOBODY.test(String(fieldOf(event, "account"))) ? "executeAll" : found;
}

const isNobody = (event: Happening, path: string): boolean => NOBODY.test(String(fieldOf(event, path)));
const isSame = (event: Happening, one: string, other: string): boolean =>
  String(fieldOf(event, one)).toLowerCase() === String(fieldOf(event, other)).toLowerCase();
const field =
  (path: string) =>
  (event: Happening): string =>
    String(fieldOf(event, path));

/** What an event of one name can mean; the plain one is the empty text. */
const VARIANTS: Readonly<Record<string, (event: Happening) => string>> = {
  CallbackNotified: (event) => (fieldOf(event, "success") === false ? "failed" : ""),
  BatchRefunded: (event) => (BigInt(String(fieldOf(event, "paid"))) === 0n ? "" : "paid"),
  OutputsDelivered: (event) => (isNobody(event, "by") ? "shown" : ""),
  GameOver: field("ending"),
  DemandEnded: field("ending"),
  ChunkDemanded: field("kind"),
  DefenderSet: (event) => (isNobody(event, "defender") ? "none" : ""),
  Staked: (event) => (isSame(event, "owner", "payer") ? "" : "other"),
  Withdrawn: ({ contract }) => (contract === "disputeGame" ? "coins" : ""),
  Transfer: (event) => (isNobody(event, "from") ? "made" : isNobody(event, "to") ? "destroyed" : ""),
  Approval: (event) => {
    const value = BigInt(String(fieldOf(event, "value")));
    return value === 0n ? "none" : value > ENDLESS ? "all" : "";
  },
  DelegateChanged: (event) =>
    isNobody(event, "toDelegate") ? "none" : isSame(event, "delegator", "toDelegate") ? "self" : "",
  MemberSet: (event) => (fieldOf(event, "member") === false ? "not" : ""),
  VoteCast: (event) => VOTES[Number(fieldOf(event, "support"))] ?? "abstain",
  RoleGranted: role,
  RoleRevoked: role,
};

/** The names of events that say the same as others. */
const SAME: Readonly<Record<string, string>> = { VoteCastWithParams: "VoteCast" };

/** Under which key the sentences about such an event stand: its name, and what it means where that differs. */
export function sentenceKey(event: Happening): string {
  const name = SAME[event.name] ?? event.name;
  const variant = VARIANTS[name]?.(event) ?? "";
  return variant === "" ? name : `${name}.${variant}`;
}
