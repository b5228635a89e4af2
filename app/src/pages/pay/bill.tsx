import type { Order, PayToken } from "@conun/sdk/pay";
import type { JSX } from "preact";
import { Lines } from "../../features/pay/lines.tsx";
import { Money } from "../../features/pay/money.tsx";
import { Account } from "../../parts/account.tsx";
import { purseWords as t } from "../../text/pay/purse.ts";
import "../../features/pay/pay.css";

/** How much, for what, to whom. The name is the merchant's own word; the address is who gets the money. */
export function Bill({ order, token }: { readonly order: Order; readonly token: PayToken }): JSX.Element {
  const lines = [
    ...(order.text === "" ? [] : [[t.forWhat, <bdi>{order.text}</bdi>] as const]),
    ...(order.name === "" ? [] : [[t.callsItself, <bdi>{order.name}</bdi>] as const]),
    [t.toWhom, <Account address={order.merchant} />] as const,
  ];
  return (
    <>
      <p class="pay-sum">
        <Money amount={order.amount} token={token} />
      </p>
      <Lines of={lines} />
    </>
  );
}
