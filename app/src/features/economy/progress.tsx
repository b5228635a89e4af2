import type { JSX } from "preact";
import { dollars } from "../../core/amounts.ts";
import { partOf, passed } from "../../core/economy/sale.ts";
import { day, shortCon } from "../../core/format.ts";
import type { SaleNow } from "../../data/economy/sale.ts";
import { sale as t } from "../../text/economy/sale.ts";
import { language } from "../../text/language.ts";
import { placed } from "./placed.ts";
import "./sale.css";

interface ScaleProps {
  readonly name: string;
  /** From 0 to 1. */
  readonly filled: number;
  readonly mark: number;
  readonly markText: string;
  readonly endText: string;
  readonly text: string;
}

/** Something that fills up, with a mark on the way. */
function Scale({ name, filled, mark, markText, endText, text }: ScaleProps): JSX.Element {
  return (
    <div class="scale">
      <h3>{name}</h3>
      <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
        <rect class="track" width="1" height="1" />
        <rect class="filled" width={Math.max(filled, 0.002)} height="1" />
        <path class="mark" d={`M${mark} -.2V1.2`} />
      </svg>
      <p class="marks">
        <span style={placed(mark)}>{markText}</span>
        <span class="end">{endText}</span>
      </p>
      <p>{text}</p>
    </div>
  );
}

/** How far the sale is, in money and in time, one below the other. */
export function Progress({ of: { sale, now } }: { readonly of: SaleNow }): JSX.Element {
  const usd = (amount: bigint): string => dollars(amount, language.value);
  const con = (wei: bigint): string => `${shortCon(wei, language.value)} CON`;
  const on = (time: number): string => day(time, language.value);
  return (
    <div class="scales">
      <Scale
        name={t.money}
        filled={partOf(sale.raised, sale.hardCap)}
        mark={partOf(sale.softCap, sale.hardCap)}
        markText={t.softCap(usd(sale.softCap))}
        endText={t.hardCap(usd(sale.hardCap))}
        text={`${t.raised(usd(sale.raised))} · ${t.sold(con(sale.sold), con(sale.tokens))}`}
      />
      <Scale
        name={t.time}
        filled={passed(sale.opens, sale.closes, now)}
        mark={passed(sale.opens, sale.closes, sale.secondRound)}
        markText={`${t.secondRound} ${on(sale.secondRound)}`}
        endText={`${t.closes} ${on(sale.closes)}`}
        text=""
      />
    </div>
  );
}
