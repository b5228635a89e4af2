import type { Order, PayToken } from "@conun/sdk/pay";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { fullTime } from "../../core/format.ts";
import { language } from "../../text/language.ts";
import { payWords as t } from "../../text/pay/shared.ts";
import { Money } from "./money.tsx";
import "./pay.css";

export interface PaidProps {
  readonly order: Order;
  readonly token: PayToken;
  /** Milliseconds since 1970. */
  readonly at: number;
}

/** Says "paid" by word, sign and colour, to be seen across a counter. */
export function Paid({ order, token, at }: PaidProps): JSX.Element {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => box.current?.scrollIntoView({ block: "nearest" }), []);
  return (
    <div ref={box} class="pay-paid" role="alert">
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <circle cx="12" cy="12" r="11" />
        <path d="m6.5 12.5 3.7 3.7 7.3-8" />
      </svg>
      <h2>{t.paid}</h2>
      <p class="pay-sum">
        <Money amount={order.amount} token={token} />
      </p>
      <p>
        <bdi>{order.text}</bdi>
      </p>
      <p>
        <bdi>{order.name}</bdi>
        <br />
        {fullTime(at / 1000, language.value)}
      </p>
    </div>
  );
}
