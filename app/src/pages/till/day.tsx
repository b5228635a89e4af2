import type { Sale, Till } from "@conun/sdk/pay";
import { useSignal } from "@preact/signals";
import { Fragment, type JSX } from "preact";
import { shortHex } from "../../core/format.ts";
import { dayOf } from "../../core/pay.ts";
import { salesOn } from "../../data/pay/tills.ts";
import { useBooks } from "../../data/pay/use-books.ts";
import { Money, moneyText } from "../../features/pay/money.tsx";
import { Problem } from "../../features/pay/task.tsx";
import { save } from "../../parts/save.ts";
import { common } from "../../text/common.ts";
import { language } from "../../text/language.ts";
import { tillWords as t } from "../../text/pay/till.ts";
import { Act } from "../../wallet/act.tsx";
import { askRefund, refundable, refundText, sendRefund } from "./refund.tsx";
import "../../features/pay/pay.css";
import "./till.css";

const SHOWN = 10;

function Row({ till, sale }: { readonly till: Till; readonly sale: Sale }): JSX.Element {
  const { order, at, payer, refunds, number } = sale;
  const isPending = refunds.some(({ state }) => state === "open");
  return (
    <li>
      <span>{order.text || t.sale(number)}</span>
      <Money amount={order.amount} token={till.token} />
      <small>
        {new Date(at).toLocaleTimeString(language.value)} · {shortHex(payer)}
      </small>
      <div>
        {refundable(sale) === 0n || isPending ? null : (
          <Act kind="plain" label={t.refund} run={() => askRefund(till, sale)} />
        )}
      </div>
      {refunds.map((refund, place) => (
        <Fragment key={refund.id}>
          <small>{refundText(till, refund)}</small>
          <div>
            {refund.state === "paid" ? null : (
              <Act kind="plain" label={common.retry} run={() => sendRefund(till, sale, place, refund.amount)} />
            )}
          </div>
        </Fragment>
      ))}
    </li>
  );
}

/** A day's sales with their refunds. */
export function Day({ till }: { readonly till: Till }): JSX.Element {
  /** Today, whichever that is, until another one is chosen. */
  const chosen = useSignal("");
  const shown = useSignal(SHOWN);
  const day = chosen.value || dayOf(Date.now());
  const { data: sales = [], error } = useBooks(() => salesOn(till, day), [day]);
  const { data: net } = useBooks(() => till.net({ day }), [day]);
  const total = sales.reduce((sum, { order }) => sum + order.amount, 0n);
  const download = async (): Promise<void> => save([new Blob([await till.csv({ day })])], `sales-${day}.csv`);
  return (
    <section class="sales">
      <header>
        <h2>{t.sales}</h2>
        <input
          type="date"
          aria-label={t.day}
          value={day}
          onChange={(event) => (chosen.value = event.currentTarget.value)}
        />
        <Act kind="button quiet" label="CSV" run={download} />
      </header>
      <Problem error={error} />
      <p class="note">{t.daySum(sales.length, moneyText(total, till.token))}</p>
      {net === undefined ? null : <p class="note">{t.dayNet(moneyText(net, till.token))}</p>}
      <ul class="pay-rows">
        {sales.slice(0, shown.value).map((sale) => (
          <Row key={sale.id} till={till} sale={sale} />
        ))}
      </ul>
      {sales.length <= shown.value ? null : (
        <button type="button" class="plain" onClick={() => (shown.value *= 4)}>
          {common.more}
        </button>
      )}
    </section>
  );
}
