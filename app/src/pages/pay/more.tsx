import { getPayCode } from "@conun/sdk/pay";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import type { Held } from "../../data/pay/purses.ts";
import { Code } from "../../features/pay/code.tsx";
import { askHub } from "../../features/pay/hub.tsx";
import { purseWords as t } from "../../text/pay/purse.ts";
import { signer } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import { fill } from "./fill.tsx";
import { findAtHub, findOnChain } from "./rest.tsx";
import "./pay.css";

/** What is seldom needed. */
export function More({ all }: { readonly all: readonly Held[] }): JSX.Element {
  const own = all.map(({ purse }) => purse.id);
  const payCode = useSignal<string | undefined>(undefined);
  const showCode = async (): Promise<void> => {
    payCode.value = await getPayCode((await signer()).client);
  };
  return (
    <div class="seldom">
      <details>
        <summary>{t.lost}</summary>
        <p class="note">{t.lostNote}</p>
        <div class="actions">
          <Act kind="button quiet small" label={t.findAtHub} run={() => findAtHub(own)} />
          <Act kind="button quiet small" label={t.findOnChain} run={() => findOnChain(own)} />
        </div>
      </details>
      <details>
        <summary>{t.another}</summary>
        <p class="note">{t.anotherNote}</p>
        <Act kind="button quiet small" label={t.chooseHub} run={async () => fill(await askHub())} />
      </details>
      <details>
        <summary>{t.bePaid}</summary>
        {payCode.value === undefined ? (
          <>
            <p class="note">{t.payCodeNote}</p>
            <Act kind="button quiet small" label={t.showPayCode} run={showCode} />
          </>
        ) : (
          <Code text={payCode.value} label={t.payCode}>
            {t.payCodeNote}
          </Code>
        )}
      </details>
      <a href={href("/till")}>{t.toTill}</a>
    </div>
  );
}
