import { parseAmount } from "../amounts.ts";
import { isAddress } from "../events/filter.ts";
import type { Rules } from "./decision.ts";

/** What can be proposed by a form of its own. Everything else is named as the contracts name it. */
export const IDEAS = ["share", "fees", "project", "budget", "listing", "other"] as const;
export type Idea = (typeof IDEAS)[number];

/** What a reader typed, by the names of the form's fields. */
export type Fields = Readonly<Record<string, string | undefined>>;

/** A function of a contract with its arguments, as the SDK encodes them. */
export interface Wanted {
  readonly contract: string;
  readonly name: string;
  readonly args: Readonly<Record<string, unknown>> | readonly unknown[];
}

/** What the fields that name a number of days, a percentage or an amount are turned with. */
const PERCENT_DECIMALS = 4;

/** A percentage as it is typed, in millionths. */
const millionths = (text: string | undefined): number | undefined => {
  const found = parseAmount(text ?? "", PERCENT_DECIMALS);
  return found === undefined ? undefined : Number(found);
};

/** The first second of a day as a date field gives it, by the reader's clock. */
const dayOf = (text: string | undefined): number | undefined => {
  const time = Date.parse(`${text}T00:00`);
  return Number.isNaN(time) ? undefined : Math.floor(time / 1000);
};

/** An argument as it is typed for a contract: a date is a time, lists and structs are JSON. */
function argumentOf(text: string): unknown {
  if (/^\d{4}-\d\d-\d\d$/.test(text)) return dayOf(text);
  return /^\s*[[{]/.test(text) ? JSON.parse(text) : text.trim();
}

/** What a filled form proposes; undefined as long as something is missing. @param decimals Those of the budget's asset. */
export function wantedOf(idea: Idea, fields: Fields, rules: Rules, now: number, decimals = 18): Wanted | undefined {
  switch (idea) {
    case "share": {
      const parts = millionths(fields.share);
      return parts === undefined ? undefined : { contract: "splitter", name: "setResearchShare", args: { parts } };
    }
    case "fees": {
      const [requesterFee, providerFee] = [millionths(fields.requesterFee), millionths(fields.providerFee)];
      if (requesterFee === undefined || providerFee === undefined) return undefined;
      const { expiryFloor, expiryRate, lonelyShare } = rules;
      const values = { requesterFee, providerFee, expiryFloor, expiryRate, lonelyShare };
      return { contract: "market", name: "setTerms", args: { values } };
    }
    case "project": {
      const until = dayOf(fields.until);
      if (until === undefined || !fields.project) return undefined;
      return { contract: "research", name: "approve", args: { id: fields.project, until } };
    }
    case "budget": {
      const { spender = "", asset, purpose } = fields;
      const [limit, until] = [parseAmount(fields.limit ?? "", decimals), dayOf(fields.until)];
      if (!isAddress(spender) || !asset || !purpose || !limit || until === undefined) return undefined;
      const budget_ = { spender, asset, purpose, from: now, until, limit, spent: 0 };
      return { contract: "treasury", name: "open", args: { budget_ } };
    }
    case "listing": {
      const time = dayOf(fields.until);
      return time === undefined ? undefined : { contract: "sale", name: "setListing", args: { time } };
    }
    default: {
      const { contract, name, args = "" } = fields;
      if (!contract || !name) return undefined;
      const lines = args.split("\n").filter((line) => line.trim() !== "");
      return { contract, name, args: lines.map(argumentOf) };
    }
  }
}
