import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { fullTime, shortHex } from "../../core/format.ts";
import type { Held } from "../../data/pay/purses.ts";
import { Money } from "../../features/pay/money.tsx";
import { Section } from "../../parts/page.tsx";
import { common } from "../../text/common.ts";
import { language } from "../../text/language.ts";
import { purseWords as t } from "../../text/pay/purse.ts";
import { payWords } from "../../text/pay/shared.ts";
import "../../features/pay/pay.css";

export interface HistoryProps {
  readonly all: readonly Held[];
  /** Payments that were read of each purse. */
  readonly limit: number;
  readonly onMore: () => void;
}

/** The payments of all purses, the newest first; each leads to its codes. */
export function History({ all, limit, onMore }: HistoryProps): JSX.Element | null {
  const rows = all.flatMap(({ purse: { token }, payments }) => payments.map((one) => ({ ...one, token })));
  if (rows.length === 0) return null;
  const states = { paid: payWords.paid, open: t.open, cancelled: t.cancelled };
  return (
    <Section title={t.history}>
      <ul class="pay-rows">
        {rows
          .sort((a, b) => b.at - a.at)
          .slice(0, limit)
          .map(({ id, order, token, at, state }) => (
            <li key={id}>
              <a href={href("/pay", { order: order.code })}>
                <bdi>{order.name || shortHex(order.merchant)}</bdi>
                {order.text === "" ? null : (
                  <>
                    : <bdi>{order.text}</bdi>
                  </>
                )}
              </a>
              <Money amount={order.amount} token={token} />
              <small>{fullTime(at / 1000, language.value)}</small>
              <small>{states[state]}</small>
            </li>
          ))}
      </ul>
      <p class="note">{t.refundsElsewhere}</p>
      {rows.length < limit ? null : (
        <button type="button" class="plain" onClick={onMore}>
          {common.more}
        </button>
      )}
    </Section>
  );
}
