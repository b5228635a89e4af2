import type { Purchase as Known } from "@conun/sdk/economy";
import type { JSX } from "preact";
import { day, relativeTime, shortCon } from "../../core/format.ts";
import type { SaleNow } from "../../data/economy/sale.ts";
import { now as clock } from "../../data/now.ts";
import { Con } from "../../parts/amount.tsx";
import { sale as t } from "../../text/economy/sale.ts";
import { language } from "../../text/language.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import { Sum } from "./sum.tsx";

interface PurchaseProps {
  readonly of: SaleNow;
  readonly purchase: Known;
  readonly reload: () => void;
}

/** What somebody bought in the sale, and what can be had now: the CON, or all that was paid. */
export function Purchase({ of: { sale, now }, purchase: { con, paid }, reload }: PurchaseProps): JSX.Element {
  const failed = sale.status === "failed";
  const back = paid.map(({ asset, amount }) => (
    <span key={asset.address}>
      <Sum amount={amount} of={asset} />{" "}
    </span>
  ));
  const nothing = failed ? paid.length === 0 : con === 0n;
  if (nothing) return <p>{t.nothing}</p>;
  const claim = () =>
    approve(
      {
        title: t.claimTitle(`${shortCon(con, language.value)} CON`),
        lines: [[t.get, <Con wei={con} bare />]],
        act: t.claim,
      },
      async ({ client }) => (await import("@conun/sdk/economy")).claimPurchase(client),
    );
  const refund = () =>
    approve({ title: t.refundTitle, lines: [[t.comesBack, back]], act: t.refund }, async ({ client }) =>
      (await import("@conun/sdk/economy")).refundPurchase(client),
    );
  return (
    <>
      <dl class="facts">
        {failed ? null : (
          <div>
            <dt>{t.bought}</dt>
            <dd>
              <Con wei={con} bare />
            </dd>
          </div>
        )}
        <div>
          <dt>{t.paid}</dt>
          <dd>{back}</dd>
        </div>
      </dl>
      {failed ? (
        <p class="actions">
          <Act label={t.refund} run={refund} done={reload} />
        </p>
      ) : sale.status === "succeeded" && now >= sale.claimableFrom ? (
        <p class="actions">
          <Act label={t.claim} run={claim} done={reload} />
        </p>
      ) : sale.status === "succeeded" ? (
        <p class="note">{t.claimFrom(day(sale.claimableFrom, language.value))}</p>
      ) : (
        <p class="note">{t.wait(relativeTime(sale.closes, clock.value, language.value))}</p>
      )}
    </>
  );
}
