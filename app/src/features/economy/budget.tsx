import type { Budget as Known, Payment } from "@conun/sdk/internal/economy";
import type { JSX } from "preact";
import { partOf } from "../../core/economy/sale.ts";
import { useOf } from "../../core/economy/treasury.ts";
import { day } from "../../core/format.ts";
import { Account } from "../../parts/account.tsx";
import { treasury as t } from "../../text/economy/treasury.ts";
import { language } from "../../text/language.ts";
import { Sum } from "./sum.tsx";
import "./treasury.css";
import "./economy.css";

const PARTS = ["paid", "announced", "free"] as const;

/** A budget as a bar: what was paid, what is announced, what is free. */
export function Budget({ of, payments }: { readonly of: Known; readonly payments: readonly Payment[] }): JSX.Element {
  const { asset, limit, purpose, spender, until } = of;
  const used = useOf(of, payments);
  const whole = used.paid + used.announced + used.free;
  let at = 0;
  const pieces = PARTS.map((part) => {
    const [x, width] = [at, partOf(used[part], whole)];
    at += width;
    return <rect key={part} class={part} x={x} width={width} height="1" />;
  });
  return (
    <li class="budget">
      <h3>
        {t[purpose]} <Account address={spender} />
      </h3>
      <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
        {pieces}
      </svg>
      <p>
        {PARTS.map((part) => (
          <span key={part}>
            <i class={`swatch ${part}`} /> <Sum amount={used[part]} of={asset} /> {t[part]}
          </span>
        ))}
      </p>
      <p class="note">{limit === 0n ? t.closed : t.until(day(until, language.value))}</p>
    </li>
  );
}
