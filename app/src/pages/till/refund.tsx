import { formatAmount, type Sale, type Till } from "@conun/sdk/pay";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { Lines } from "../../features/pay/lines.tsx";
import { Money, moneyText, typedAmount } from "../../features/pay/money.tsx";
import { codeOf, inPayWords, worded } from "../../features/pay/task.tsx";
import { Account } from "../../parts/account.tsx";
import { payWords } from "../../text/pay/shared.ts";
import { tillWords as t } from "../../text/pay/till.ts";
import { Closed, signer } from "../../wallet/account.ts";
import { Field } from "../../wallet/field.tsx";
import { Form } from "../../wallet/form.tsx";
import { ask, type ModalProps } from "../../wallet/modal.tsx";
import { tell } from "../../wallet/told.tsx";

export const refundable = ({ order, refunds }: Sale): bigint =>
  refunds.reduce((left, { amount }) => left - amount, order.amount);

export const refundText = ({ token }: Till, { state, amount }: Sale["refunds"][number]): string =>
  (state === "paid" ? t.refunded : t.refundOpen)(moneyText(amount, token));

/** Asks whether the merchant's wallet is to pay. Throws Closed. */
const agreeToWallet = (price: string): Promise<undefined> =>
  ask(({ answer, close }: ModalProps<undefined>) => (
    <Form title={t.refundTitle(price)} act={t.fromWallet} run={() => answer(undefined)} close={close}>
      <p>{t.takingsShort}</p>
    </Form>
  ));

/** Pays a refund out of the takings, or else the merchant's wallet. Its place among the sale's names it, so it is paid once. */
export async function sendRefund(
  till: Till,
  sale: Sale,
  place: number,
  amount: bigint,
  signal?: AbortSignal,
): Promise<void> {
  const terms = { amount, ref: `place ${place}`, signal };
  const price = moneyText(amount, till.token);
  await till.refund(sale.id, terms).catch(async (error: unknown) => {
    if (codeOf(error) !== "PAY_TAKINGS_SHORT") throw worded(error);
    await agreeToWallet(price);
    await inPayWords(till.refund(sale.id, { ...terms, wallet: (await signer()).client }));
  });
  tell(t.refunded(price));
}

/** Asks how much of a sale goes back, and pays it. Throws Closed. */
export const askRefund = (till: Till, sale: Sale): Promise<undefined> =>
  ask(function Refund({ answer, close }: ModalProps<undefined>): JSX.Element {
    const typed = useSignal(formatAmount(refundable(sale), till.token));
    const closing = useMemo(() => new AbortController(), []);
    useEffect(() => () => closing.abort(), []);
    const place = sale.refunds.length;
    const run = async (): Promise<void> => {
      const amount = typedAmount(typed.value, till.token);
      await sendRefund(till, sale, place, amount, closing.signal).catch(async (error: unknown) => {
        const signed = (await till.sale(sale.id))?.refunds[place];
        if (signed === undefined && !(error instanceof Closed)) throw error;
        // A signed refund can be neither cancelled nor changed, so the dialog must not stay to offer that.
        if (signed !== undefined) tell(refundText(till, signed));
      });
      answer(undefined);
    };
    return (
      <Form title={t.refund} act={t.refund} busy={payWords.waitingForChain} run={run} close={close}>
        <Lines
          of={[
            [sale.order.text || t.sale(sale.number), <Money amount={sale.order.amount} token={till.token} />],
            [t.customer, <Account address={sale.payer} />],
          ]}
        />
        {sale.refunds.map((earlier) => (
          <p key={earlier.id}>{refundText(till, earlier)}</p>
        ))}
        <Field
          label={payWords.amount}
          note={t.refundNote}
          inputMode="decimal"
          value={typed.value}
          onInput={(text) => (typed.value = text)}
        />
      </Form>
    );
  });
