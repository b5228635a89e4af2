import { type Happening, partOf } from "@conun/sdk/history";
import { fromUnits } from "@conun/sdk/protocol";
import {
  day,
  duration,
  fullTime,
  money,
  numberOf,
  percent,
  plainTitle,
  shortHex,
  toNumber,
  wholeNumber,
} from "../format.ts";
import { fieldOf } from "./event.ts";
import { sentenceKey } from "./variant.ts";

/** A part of a sentence: text, or something that leads further or is an amount. */
export type Piece =
  | string
  /** Without an address where it is not known who it was. */
  | { readonly kind: "who"; readonly address: string | undefined }
  | { readonly kind: "job" | "game" | "vote"; readonly id: string; readonly name: string | undefined }
  | { readonly kind: "con" | "coin"; readonly wei: bigint }
  | { readonly kind: "asset"; readonly amount: bigint; readonly asset: string };

/** Sentences by their keys, in the reader's language; see `text/events.ts`. */
export type Sentences = Readonly<Record<string, string | undefined>>;

const MILLION = 1e6;
const LONGEST_TEXT = 90;
const LONGEST_NAME = 60;
/** The last second that a date can tell. */
const LATEST = 8.64e12;

const whole = (value: unknown): bigint => {
  try {
    return BigInt(value as string);
  } catch {
    return 0n;
  }
};

/** A text of strangers, short enough for a line. */
export function brief(value: unknown, most = LONGEST_TEXT): string {
  const [line = ""] = String(value ?? "")
    .trim()
    .split(/\s*\n/);
  const text = plainTitle(line);
  return text.length <= most ? text : `${text.slice(0, most).trimEnd()}…`;
}

/** A name that strangers gave; undefined where they gave none. */
const called = (name: string | undefined): string | undefined => name?.trim() || undefined;

/** What `{kind path}` stands for, for one event or for several that are told together: amounts are added up then. */
function piece(
  [first, ...others]: readonly Happening[],
  kind: string,
  path: string,
  more: string,
  language: string,
): Piece {
  if (first === undefined) return "";
  const value = path === "#" ? others.length + 1 : fieldOf(first, path);
  const sum = (): bigint => others.reduce((all, one) => all + whole(fieldOf(one, path)), whole(value));
  switch (kind) {
    case "who":
      return { kind, address: value === undefined ? undefined : String(value) };
    case "job":
      return { kind, id: String(value), name: called(first.job) };
    case "game":
      return { kind, id: String(value), name: undefined };
    case "vote":
      return { kind, id: String(value), name: called(brief(fieldOf(first, more))) };
    case "con":
    case "coin":
      return { kind, wei: sum() };
    case "units":
      return { kind: "con", wei: fromUnits(sum()) };
    case "asset":
      return { kind, amount: sum(), asset: String(fieldOf(first, more)) };
    case "usd":
      return money(toNumber(sum()), "USD", language);
    case "nth":
      return numberOf(whole(value));
    case "share":
      return percent(Number(value) / MILLION, language, 2);
    case "when":
      return fullTime(Math.min(LATEST, Number(value)), language);
    case "day":
      return day(Math.min(LATEST, Number(value)), language);
    case "time":
      return duration(Number(value), language);
    case "text":
      return brief(value) === "" ? "–" : `“${brief(value)}”`;
    default:
      return wholeNumber(whole(value), language);
  }
}

const PLACES = /\{(\w+) ([^ }]+) ?([^}]*)\}/;

/** Fills a sentence; events that are told together are given together. */
export function fill(sentence: string, events: readonly Happening[], language: string): readonly Piece[] {
  const parts = sentence.split(PLACES);
  const pieces: Piece[] = [];
  for (let at = 0; at < parts.length; at += 4) {
    pieces.push(parts[at] ?? "");
    const [kind, path = "", more = ""] = parts.slice(at + 1, at + 4);
    if (kind !== undefined) pieces.push(piece(events, kind, path, more, language));
  }
  return pieces.filter((one) => one !== "");
}

/** What an event says; undefined if there are no words for it. */
export function sentenceOf(event: Happening, sentences: Sentences, language: string): readonly Piece[] | undefined {
  const sentence = sentences[sentenceKey(event)];
  return sentence === undefined ? undefined : fill(sentence, [event], language);
}

/** What a part that leads further is called. */
export function nameOf(piece: Exclude<Piece, string>, words: Sentences, deployment: object): string | undefined {
  switch (piece.kind) {
    case "who": {
      if (piece.address === undefined) return words.somebody;
      const part = partOf(piece.address, deployment);
      return part === undefined ? undefined : words[part];
    }
    case "job":
      return piece.name === undefined
        ? `${words.job} ${shortHex(piece.id)}`.trim()
        : `“${brief(piece.name, LONGEST_NAME)}”`;
    case "game":
    case "vote":
      return piece.name ?? words[piece.kind];
    default:
      return undefined;
  }
}

/** A sentence's beginning with a capital letter. */
export const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
