import type { ComponentChildren, JSX } from "preact";
import { Copy } from "../../parts/copy.tsx";
import { QrCode } from "../../parts/qr.tsx";
import { payWords as t } from "../../text/pay/shared.ts";
import "./pay.css";

export interface CodeProps {
  readonly text: string;
  /** What it is, for whoever hears the page. */
  readonly label: string;
  /** What to do with it. */
  readonly children: ComponentChildren;
}

/** A code for another device: to be scanned, or copied. */
export function Code({ text, label, children }: CodeProps): JSX.Element {
  return (
    <figure class="pay-code">
      <QrCode text={text} label={label} />
      <figcaption>
        {children} <Copy text={text} label={t.copyCode} />
      </figcaption>
    </figure>
  );
}
