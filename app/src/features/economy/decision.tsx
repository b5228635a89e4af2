import type { DescribedCall } from "@conun/sdk/internal/economy";
import type { JSX } from "preact";
import { changesOf, isKnown, type Rules, rawValue } from "../../core/economy/decision.ts";
import { capital, fill, nameOf, type Piece, type Sentences } from "../../core/events/sentence.ts";
import type { Background } from "../../data/economy/votes.ts";
import { network } from "../../data/network.ts";
import { Account } from "../../parts/account.tsx";
import { Con } from "../../parts/amount.tsx";
import { Coin } from "../../parts/coin.tsx";
import { decisions } from "../../text/economy/decisions.ts";
import { votes as t } from "../../text/economy/votes.ts";
import { moreEvents } from "../../text/events-more.ts";
import { language } from "../../text/language.ts";
import { Sum } from "./sum.tsx";
import "./votes.css";

const words = decisions as Sentences;

function Shown({
  piece,
  assets,
  first,
}: {
  piece: Piece;
  assets: Background["assets"];
  first: boolean;
}): JSX.Element | string {
  if (typeof piece === "string") return piece;
  switch (piece.kind) {
    case "who": {
      const name = nameOf(piece, moreEvents as Sentences, network().deployment);
      if (name !== undefined) return first ? capital(name) : name;
      return piece.address === undefined ? "?" : <Account address={piece.address} />;
    }
    case "con":
      return <Con wei={piece.wei} bare />;
    case "asset": {
      const asset = assets.get(piece.asset.toLowerCase());
      return asset === undefined ? `${piece.amount}` : <Sum amount={piece.amount} of={asset} />;
    }
    case "coin":
      return <Coin wei={piece.wei} />;
    default:
      return piece.name ?? "";
  }
}

export interface DoesProps {
  /** What the calls do; undefined for one to a contract that is not CONUN's. */
  readonly calls: readonly (DescribedCall | undefined)[];
  readonly background: Background;
  /** It was decided long ago: what held then is not known any more. */
  readonly past?: boolean;
  /** So many sentences at most. */
  readonly most?: number;
}

const NO_RULES: Rules = {};

/** What a proposal does, in plain words: a sentence for each thing that it changes. */
export function Does({ calls, background, past = false, most = 100 }: DoesProps): JSX.Element {
  const { rules, projects, assets } = background;
  const told = calls.flatMap((call): readonly (JSX.Element | string)[] => {
    if (call === undefined) return [t.stranger];
    const changes = changesOf(call, past ? NO_RULES : rules, projects);
    if (!isKnown(changes, words)) return [<Raw call={call} />];
    return changes.map(({ key, values }) => {
      const about = { contract: call.contract, address: "", name: call.name, values };
      const event = { ...about, block: 0, time: 0, transaction: "", logIndex: 0 };
      const pieces = fill(words[key] ?? "", [event], language.value);
      return (
        <>
          {pieces.map((piece, at) => (
            <Shown key={at} piece={piece} assets={assets} first={at === 0} />
          ))}
        </>
      );
    });
  });
  return (
    <ul class="does">
      {told.slice(0, most).map((one, at) => (
        <li key={at}>{one}</li>
      ))}
      {told.length > most ? <li>{t.andMore(told.length - most)}</li> : null}
    </ul>
  );
}

/** A call without words of its own, as the contract names it. */
function Raw({ call: { contract, name, args } }: { readonly call: DescribedCall }): JSX.Element {
  const list = Object.entries(args).map(([key, value]) => `${key}: ${rawValue(value)}`);
  return (
    <>
      {t.callsOf((moreEvents as Sentences)[contract] ?? contract)}{" "}
      <code>
        {name}({list.join(", ")})
      </code>
    </>
  );
}
