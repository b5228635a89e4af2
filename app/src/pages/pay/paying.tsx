import type { Order, Payment } from "@conun/sdk/pay";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { fullTime } from "../../core/format.ts";
import { type Held, isFor } from "../../data/pay/purses.ts";
import { Code } from "../../features/pay/code.tsx";
import { offerFor } from "../../features/pay/hub.tsx";
import { moneyText } from "../../features/pay/money.tsx";
import { Paid } from "../../features/pay/paid.tsx";
import { Scanner } from "../../features/pay/scanner.tsx";
import { codeOf, Problem, useTask } from "../../features/pay/task.tsx";
import { language } from "../../text/language.ts";
import { purseWords as t } from "../../text/pay/purse.ts";
import { payWords } from "../../text/pay/shared.ts";
import { Act } from "../../wallet/act.tsx";
import { Bill } from "./bill.tsx";
import { fill } from "./fill.tsx";

/** Milliseconds that the hub has before the payment's code is shown for the till, too. */
const PATIENCE_MS = 1_500;
/** After these the payment is signed and open, and the till can bring it. */
const UNANSWERED: readonly unknown[] = ["PAY_HUB_UNREACHABLE", "PAY_HUB_BUSY"];

export interface PayingProps {
  readonly order: Order;
  readonly held: Held;
  readonly back: URL | undefined;
}

/** An order and what became of it: to be paid, signed and open, or paid. */
export function Paying({ order, held: { purse, status, payments }, back }: PayingProps): JSX.Element {
  const { token } = purse;
  const [paying, other] = [useTask(), useTask()];
  const isSlow = useSignal(false);
  /** The hub's answer, which is shown before the books are read again. */
  const answered = useSignal<Payment | undefined>(undefined);
  /** The payment that this visit made or saw open. Of a reusable order, no other one is shown as paid. */
  const current = useRef<string | undefined>(undefined);
  const last = answered.value ?? payments.find((one) => isFor(one, order));
  if (last !== undefined && (last.state === "open" || last === answered.value)) current.current = last.id;
  const dismissed = useSignal<string | undefined>(undefined);
  const isEarlier = order.standing && (last?.id !== current.current || last?.id === dismissed.value);
  const payment = isEarlier ? undefined : last;
  const pay = (): void =>
    paying.run(async () => {
      isSlow.value = payment !== undefined;
      const timer = setTimeout(() => (isSlow.value = true), PATIENCE_MS);
      try {
        answered.value = await purse.pay(order, { again: payment === undefined });
      } catch (error) {
        if (!UNANSWERED.includes(codeOf(error))) throw error;
      } finally {
        clearTimeout(timer);
      }
    });
  const again = (): void => {
    if (last?.state !== "paid") return;
    dismissed.value = last.id;
    answered.value = undefined;
  };
  // A customer who returns to this tab or installed app has not paid for the new visit.
  useEffect(() => {
    const onHidden = (): void => {
      if (order.standing && document.hidden) again();
    };
    document.addEventListener("visibilitychange", onHidden);
    return () => document.removeEventListener("visibilitychange", onHidden);
  });

  if (payment?.state === "paid") {
    return (
      <>
        <Paid order={order} token={token} at={payment.at} />
        {back === undefined ? (
          <p class="note">{t.boughtOnWeb}</p>
        ) : (
          <a class="button" href={back.href} rel="noreferrer">
            {t.backTo(back.host)}
          </a>
        )}
        {/* Folded, or it is taken for the ticket that was bought. */}
        <details>
          <summary>{t.tillCutOff}</summary>
          <Code text={payment.guarantee ?? ""} label={payWords.guaranteeCode}>
            {t.showGuarantee}
          </Code>
        </details>
        {order.standing ? (
          <button type="button" class="plain" onClick={again}>
            {t.payAgain}
          </button>
        ) : null}
      </>
    );
  }
  if (payment !== undefined && (!paying.busy || isSlow.value)) {
    return (
      <>
        <p class="notice stale" role="status">
          <strong>{t.notYet}</strong> {t.showPayment}
        </p>
        <Code text={payment.code} label={t.paymentCode}>
          <strong>{moneyText(order.amount, token)}</strong> <bdi>{order.text}</bdi>
        </Code>
        <Problem error={other.failed ?? paying.failed} />
        <Scanner label={t.scanTill} onCode={(text) => other.run(() => purse.confirm(text))} />
        <div class="actions">
          <button type="button" class="plain" disabled={paying.busy} onClick={pay}>
            {t.askAgain}
          </button>
          <button
            type="button"
            class="plain"
            disabled={other.busy}
            onClick={() => other.run(() => purse.cancel(payment.id))}
          >
            {t.cancelPayment}
          </button>
        </div>
      </>
    );
  }
  const missing = paying.busy ? 0n : order.amount - status.balance;
  const topUp = async (): Promise<void> =>
    fill([await offerFor(order.hub, order.token, purse.hubUrl)], status.depositing || missing);
  return (
    <>
      <Bill order={order} token={token} />
      {last?.state === "paid" ? (
        <p class="notice stale">{t.paidEarlier(fullTime(last.at / 1000, language.value))}</p>
      ) : null}
      {back === undefined ? null : <p class="note">{t.thenBack(back.host)}</p>}
      <Problem error={paying.failed} />
      {missing > 0n ? (
        <Act label={t.topUp} run={topUp} />
      ) : (
        <button type="button" class="button" aria-disabled={paying.busy} onClick={pay}>
          {paying.busy ? t.paying : t.pay(moneyText(order.amount, token))}
        </button>
      )}
      <p class="note">{t.holds(moneyText(status.balance, token))}</p>
    </>
  );
}
