import type { Order, Till } from "@conun/sdk/pay";
import { day } from "../../core/format.ts";
import { htmlButton } from "../../core/pay.ts";
import { Code } from "../../features/pay/code.tsx";
import { moneyText } from "../../features/pay/money.tsx";
import { Copy } from "../../parts/copy.tsx";
import { common } from "../../text/common.ts";
import { language } from "../../text/language.ts";
import { tillWords as t } from "../../text/pay/till.ts";
import { unlessClosed } from "../../wallet/account.ts";
import { ask, HEADING, type ModalProps } from "../../wallet/modal.tsx";

/** Opens an order in this app. */
export const linkOf = (till: Till, order: Order): string => till.link(order, location.origin + location.pathname);

/** An order that many may pay: as a code to print, a link, and a button for a page. */
export function showStanding(till: Till, order: Order): Promise<undefined> {
  const link = linkOf(till, order);
  const price = moneyText(order.amount, till.token);
  const button = htmlButton(link, t.buttonLabel(price));
  const forms = [
    [t.link, link],
    [t.html, button],
  ] as const;
  return unlessClosed(
    ask(({ close }: ModalProps<undefined>) => (
      <>
        <h2 id={HEADING}>
          {price} {order.text}
        </h2>
        <Code text={link} label={t.orderCode}>
          {t.standingNote(day(order.expires, language.value))}
        </Code>
        {forms.map(([name, text]) => (
          <p key={name}>
            <strong>{name}</strong> <Copy text={text} />
            <input type="text" aria-label={name} readOnly value={text} />
          </p>
        ))}
        <button type="button" class="button quiet" onClick={close}>
          {common.close}
        </button>
      </>
    )),
  );
}
