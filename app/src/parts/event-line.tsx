import type { Happening } from "@conun/sdk/history";
import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { href } from "../browser/place.ts";
import { capital, fill, nameOf, type Piece, type Sentences } from "../core/events/sentence.ts";
import { sentenceKey } from "../core/events/variant.ts";
import { network } from "../data/network.ts";
import { afterThing, events as words } from "../text/events.ts";
import { language } from "../text/language.ts";
import { Account } from "./account.tsx";
import { Con } from "./amount.tsx";
import { Coin } from "./coin.tsx";

const more = signal<Sentences | undefined>(undefined);
let asked: Promise<unknown> | undefined;

/** All sentences; those of rare events are loaded when the first of them is to be told. */
export function loadSentences(): Promise<unknown> {
  asked ??= import("../text/events-more.ts").then(({ moreEvents }) => {
    more.value = moreEvents;
  });
  return asked;
}

/** The words that stand under a key, if they are loaded. */
export const loadedWords = (key: string): string | undefined => (words as Sentences)[key] ?? more.value?.[key];

/** The words that stand under a key, in the reader's language. */
export function wordsOf(key: string): string | undefined {
  const known = loadedWords(key);
  if (known === undefined && more.value === undefined) void loadSentences().catch(() => undefined);
  return known;
}

const PLACES = { job: "/job/", game: "/dispute/", vote: "/economy/vote/" } as const;
/** All sentences by their keys, as far as they are loaded. */
export const sentences: Sentences = new Proxy({}, { get: (_, key) => wordsOf(String(key)) });

function show(piece: Piece, first: boolean): JSX.Element | string {
  if (typeof piece === "string") return piece;
  const { deployment } = network();
  const called = nameOf(piece, sentences, deployment);
  const name = called === undefined ? undefined : first ? capital(called) : called;
  switch (piece.kind) {
    case "who":
      if (piece.address === undefined) return name ?? "";
      return name === undefined ? (
        <Account address={piece.address} />
      ) : (
        <a href={href(`/account/${piece.address}`)}>{name}</a>
      );
    case "con":
      return <Con wei={piece.wei} bare />;
    case "coin":
      return <Coin wei={piece.wei} />;
    case "asset":
      return <Asset {...piece} />;
    default:
      return <a href={href(`${PLACES[piece.kind]}${piece.id}`)}>{name}</a>;
  }
}

function Asset({ amount, asset }: { readonly amount: bigint; readonly asset: string }): JSX.Element {
  if (/^0x0*$/.test(asset)) return <Coin wei={amount} />;
  if (asset.toLowerCase() === network().deployment.token.toLowerCase()) return <Con wei={amount} bare />;
  return <Account address={asset} />;
}

const isThing = (piece: Piece | undefined): boolean =>
  typeof piece === "object" && nameOf(piece, sentences, network().deployment) !== undefined;

export interface EventLineProps {
  readonly event: Happening;
  /** Others of the same kind that the same sentence tells of. */
  readonly others?: readonly Happening[];
}

/** What happened, in one sentence with its amounts, and with links to who and what it is about. */
export function EventLine({ event, others = [] }: EventLineProps): JSX.Element {
  const key = sentenceKey(event);
  const sentence = (others.length > 0 ? wordsOf(`${key}+`) : undefined) ?? wordsOf(key);
  if (sentence === undefined) return <span>{more.value === undefined ? "…" : words.other}</span>;
  const pieces = fill(sentence, [event, ...others], language.value);
  return (
    <span class="event">
      {pieces.map((one, at) =>
        typeof one === "string" && isThing(pieces[at - 1]) ? afterThing(one) : show(one, at === 0),
      )}
    </span>
  );
}
