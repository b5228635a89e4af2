import type { Payment } from "@conun/sdk/internal/economy";
import type { JSX } from "preact";
import { dueOf } from "../../core/economy/treasury.ts";
import { relativeTime } from "../../core/format.ts";
import type { Treasury } from "../../data/economy/treasury.ts";
import { now as clock } from "../../data/now.ts";
import { Account } from "../../parts/account.tsx";
import { treasury as t } from "../../text/economy/treasury.ts";
import { language } from "../../text/language.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import { Document } from "./document.tsx";
import { Sum } from "./sum.tsx";
import "./treasury.css";

interface PaymentsProps {
  readonly of: Treasury;
  readonly list: readonly Payment[];
  readonly reload: () => void;
}

/** Payments with the documents that they rest on; those whose week is over can be made by anybody. */
export function Payments({ of, list, reload }: PaymentsProps): JSX.Element {
  return (
    <table class="table payments">
      <thead>
        <tr>
          <th scope="col">{t.amount}</th>
          <th scope="col">{t.to}</th>
          <th scope="col">{t.status}</th>
          <th scope="col">{t.document}</th>
        </tr>
      </thead>
      <tbody>
        {list.map((payment) => (
          <tr key={`${payment.id}`}>
            <td data-name={t.amount}>
              <Amount of={of} payment={payment} />
            </td>
            <td data-name={t.to}>
              <Account address={payment.to} />
            </td>
            <td data-name={t.status}>
              <State of={of} payment={payment} reload={reload} />
            </td>
            <td data-name={t.document}>
              <Document of={payment} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Amount({ of, payment }: { readonly of: Treasury; readonly payment: Payment }): JSX.Element | string {
  const asset = of.budgets.find(({ id }) => id === payment.budget)?.asset;
  return asset === undefined ? `${payment.amount}` : <Sum amount={payment.amount} of={asset} />;
}

interface StateProps {
  readonly of: Treasury;
  readonly payment: Payment;
  readonly reload: () => void;
}

function State({ of, payment, reload }: StateProps): JSX.Element {
  const { id, status, readyAt, to } = payment;
  if (status !== "announced") return <>{status === "paid" ? t.paid : t.cancelled}</>;
  const due = dueOf(payment, of.lapse, of.now);
  if (due === "waits") return <>{t.waits(relativeTime(readyAt, clock.value, language.value))}</>;
  if (due === "lapsed") return <>{t.lapsed}</>;
  const lines = [
    [t.to, <Account key="to" address={to} />],
    [t.amount, <Amount key="amount" of={of} payment={payment} />],
  ] as const;
  const pay = () =>
    approve({ title: t.payTitle, lines, note: t.payNote, act: t.pay }, async ({ client }) =>
      (await import("@conun/sdk/economy")).makePayment(client, { id }),
    );
  return (
    <span class="ready">
      {t.ready} <Act kind="button small" label={t.pay} run={pay} done={reload} />
    </span>
  );
}
