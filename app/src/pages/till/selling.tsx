import { type Order, readOrder, type Sale, type Till } from "@conun/sdk/pay";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { go } from "../../browser/place.ts";
import { Code } from "../../features/pay/code.tsx";
import { Money } from "../../features/pay/money.tsx";
import { Paid } from "../../features/pay/paid.tsx";
import { Scanner } from "../../features/pay/scanner.tsx";
import { Problem, useTask } from "../../features/pay/task.tsx";
import { payWords } from "../../text/pay/shared.ts";
import { tillWords as t } from "../../text/pay/till.ts";
import { linkOf } from "./standing.tsx";
import "../../features/pay/pay.css";

/** Milliseconds without a complaint after which the hub counts as back; while it is away there is one each second. */
const QUIET_MS = 5_000;

const next = (): void => go("/till", {}, true);

function Waiting({ till, order }: { readonly till: Till; readonly order: Order }): JSX.Element {
  const sale = useSignal<Sale | undefined>(undefined);
  const ended = useSignal<unknown>(undefined);
  const isCutOff = useSignal(!navigator.onLine);
  /** Whether the phone showed a payment: then it has no connection, and wants to see the guarantee. */
  const isBrought = useSignal(false);
  const reading = useTask();
  useEffect(() => {
    const over = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const onProblem = (): void => {
      isCutOff.value = true;
      clearTimeout(timer);
      timer = setTimeout(() => (isCutOff.value = false), QUIET_MS);
    };
    till.wait(order, { signal: over.signal, onProblem }).then(
      (paid) => (sale.value = paid),
      (error: unknown) => (ended.value = error),
    );
    return () => over.abort();
  }, []);
  const take = (text: string): void =>
    reading.run(async () => {
      const taken = await till.take(text, { order });
      isBrought.value = taken.guarantee !== text;
      sale.value = taken;
    });

  if (sale.value !== undefined) {
    return (
      <>
        <Paid order={order} token={till.token} at={sale.value.at} />
        <button type="button" class="button" onClick={next}>
          {t.nextCustomer}
        </button>
        {isBrought.value ? (
          <Code text={sale.value.guarantee} label={payWords.guaranteeCode}>
            {t.showGuarantee}
          </Code>
        ) : null}
      </>
    );
  }
  return (
    <>
      <p class="pay-sum">
        <Money amount={order.amount} token={till.token} />
      </p>
      {ended.value === undefined ? (
        <Code text={linkOf(till, order)} label={t.orderCode}>
          {order.text === "" ? null : <strong>{order.text} · </strong>}
          {t.notYet}
        </Code>
      ) : null}
      {isCutOff.value ? (
        <p class="notice stale" role="status">
          {t.cutOff}
        </p>
      ) : null}
      <Problem error={reading.failed ?? ended.value} />
      <Scanner label={t.scanPhone} isMain={isCutOff.value} onCode={take} />
      <button type="button" class="plain" onClick={next}>
        {t.putAway}
      </button>
    </>
  );
}

/** The order of a code, if this till made it for one customer. */
function orderOf(till: Till, code: string): Order | undefined {
  try {
    const order = readOrder(code);
    return order.till === till.line.till && !order.standing ? order : undefined;
  } catch {
    return undefined;
  }
}

/** One order, from its code until "paid". Only the till's books say that, never the page's address. */
export function Selling({ till, code }: { readonly till: Till; readonly code: string }): JSX.Element {
  const order = useMemo(() => orderOf(till, code), []);
  if (order !== undefined) return <Waiting till={till} order={order} />;
  return (
    <>
      <p class="notice trouble">{t.notOurs}</p>
      <button type="button" class="button" onClick={next}>
        {t.nextCustomer}
      </button>
    </>
  );
}
