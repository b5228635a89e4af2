import type { JSX } from "preact";
import { network } from "../../data/network.ts";
import { Copy } from "../../parts/copy.tsx";
import { meWords as t } from "../../text/me.ts";
import { ask, HEADING, type ModalProps } from "../../wallet/modal.tsx";

/** Shows an address for whoever sends something: to scan and to copy. Throws Closed in the end. */
export async function receive(address: string): Promise<void> {
  const { QrCode } = await import("../../parts/qr.tsx");
  const { name, coin = "ETH" } = network();
  await ask<void>(function Receive({ close }: ModalProps<void>): JSX.Element {
    return (
      <>
        <h2 id={HEADING}>{t.receive}</h2>
        <QrCode text={address} label={t.code} />
        <p class="whole-address">
          <code>{address}</code> <Copy text={address} />
        </p>
        <p class="note">{t.receiveLead(name, coin)}</p>
        <div class="actions">
          <button type="button" class="button" onClick={close}>
            {t.close}
          </button>
        </div>
      </>
    );
  });
}
