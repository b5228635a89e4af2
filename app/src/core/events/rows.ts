import type { Happening } from "@conun/sdk/history";
import { partOf } from "@conun/sdk/history";
import type { Cell } from "../csv.ts";
import { decimal, shortCon } from "../format.ts";
import { capital, nameOf, type Piece, type Sentences, sentenceOf } from "./sentence.ts";

/** What is needed to write events down outside of a page. */
export interface Wording {
  readonly sentences: Sentences;
  readonly language: string;
  readonly deployment: object;
  /** What the chain's own coin is called. */
  readonly coin: string;
}

function textOf(piece: Piece, { sentences, language, deployment, coin }: Wording): string {
  if (typeof piece === "string") return piece;
  switch (piece.kind) {
    case "con":
      return `${shortCon(piece.wei, language)} CON`;
    case "coin":
      return `${shortCon(piece.wei, language)} ${coin}`;
    case "asset":
      if (partOf(piece.asset, deployment) === "token") return `${shortCon(piece.amount, language)} CON`;
      return /^0x0*$/.test(piece.asset) ? `${shortCon(piece.amount, language)} ${coin}` : piece.asset;
    case "who":
      return nameOf(piece, sentences, deployment) ?? piece.address ?? "";
    default:
      return nameOf(piece, sentences, deployment) ?? "";
  }
}

/** An event's sentence as plain text, with whole addresses. */
export const plainSentence = (event: Happening, wording: Wording): string =>
  capital(
    (sentenceOf(event, wording.sentences, wording.language) ?? [event.name])
      .map((piece) => textOf(piece, wording))
      .join(""),
  );

/** `2026-12-22 02:10:33`, in universal time: spreadsheets know it for a date. */
const stamp = (time: number): string => new Date(time * 1000).toISOString().slice(0, 19).replace("T", " ");

/**
 * An event as a row of a table: time, sentence, amount of CON, job, transaction, block, contract, name. The amount is that
 * of the sentence, if it tells of one.
 */
export function rowOf(event: Happening, wording: Wording): readonly Cell[] {
  const pieces = sentenceOf(event, wording.sentences, wording.language) ?? [];
  const amount = pieces.find((piece) => typeof piece === "object" && piece.kind === "con");
  const { jobId } = event.values as { readonly jobId?: unknown };
  return [
    stamp(event.time),
    plainSentence(event, wording),
    typeof amount === "object" && amount.kind === "con" ? Number(decimal(amount.wei)) : undefined,
    typeof jobId === "string" ? jobId : undefined,
    event.transaction,
    event.block,
    event.contract,
    event.name,
  ];
}
