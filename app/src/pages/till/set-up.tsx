import type { Address } from "@conun/sdk";
import { NAME_BYTES } from "@conun/sdk/internal/pay";
import { approveTill, Till } from "@conun/sdk/pay";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { go, href } from "../../browser/place.ts";
import { webAddress } from "../../core/pay.ts";
import { refusalOf } from "../../core/receiver.ts";
import { chainClient } from "../../data/client.ts";
import { isAddress } from "../../data/ethers.ts";
import { network } from "../../data/network.ts";
import type { HubChoice } from "../../data/pay/hub.ts";
import { withEncryptedKey } from "../../data/pay/keys.ts";
import { shelve } from "../../data/pay/store.ts";
import { askForPersistence } from "../../data/persistence.ts";
import { Code } from "../../features/pay/code.tsx";
import { askHub, TokenField, usualOffers } from "../../features/pay/hub.tsx";
import { Lines } from "../../features/pay/lines.tsx";
import { Scanner } from "../../features/pay/scanner.tsx";
import { Problem, said, useTask } from "../../features/pay/task.tsx";
import { openVault } from "../../features/pay/unlock.tsx";
import { Page } from "../../parts/page.tsx";
import { common } from "../../text/common.ts";
import { meWords } from "../../text/me.ts";
import { payWords } from "../../text/pay/shared.ts";
import { tillWords as t } from "../../text/pay/till.ts";
import { account, signer } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import { Field } from "../../wallet/field.tsx";
import { ask, HEADING, type ModalProps } from "../../wallet/modal.tsx";
import { feeText } from "./approval.tsx";
import { LineField } from "./line-field.tsx";
import "../../features/pay/pay.css";

/** The merchant's signature of a request: from the wallet here, or from one on another device. Throws Closed. */
async function approvalOf(merchant: string, request: string): Promise<string> {
  const here = async (): Promise<string> => approveTill((await signer()).client, request);
  if (account.value?.address.toLowerCase() === merchant.toLowerCase()) return here();
  const link = new URL(href("/till", { approve: request }), location.href).href;
  return ask(({ answer, close }: ModalProps<string>) => (
    <div class="pay-column">
      <h2 id={HEADING}>{t.approveThere}</h2>
      <Code text={link} label={t.requestCode}>
        {t.approveThereNote}
      </Code>
      <Scanner label={t.scanApproval} onCode={answer} />
      <button type="button" class="plain" onClick={close}>
        {common.cancel}
      </button>
    </div>
  ));
}

/** Makes this browser a till. @param earlier How many it has had. */
export function SetUp({ earlier }: { readonly earlier: number }): JSX.Element {
  const offers = useSignal<readonly HubChoice[]>([]);
  const chosen = useSignal<HubChoice | undefined>(undefined);
  const merchant = useSignal<string>(account.value?.address ?? "");
  const name = useSignal("");
  const task = useTask();
  const over = useMemo(() => new AbortController(), []);
  const meet = (find: () => Promise<HubChoice[]>): void =>
    task.run(async () => {
      offers.value = await find();
      chosen.value = offers.value[0];
    });
  useEffect(() => {
    if (network().pay?.hub !== undefined) meet(usualOffers);
    return () => over.abort();
  }, []);
  const open = async ({ url, address: hub, token }: HubChoice): Promise<void> => {
    const address = merchant.value.trim() as Address;
    const refusal = refusalOf(address, { own: "", deployment: network().deployment, isAddress });
    if (refusal !== undefined) throw said(meWords[refusal]);
    await openVault();
    askForPersistence();
    await Till.open({
      store: withEncryptedKey(await shelve("till", [earlier, hub, token.address, address])),
      client: await chainClient(),
      merchant: { address, approve: (request) => approvalOf(address, request) },
      name: name.value.trim(),
      hub: url,
      token: token.address,
      signal: over.signal,
    });
    if (location.hash.startsWith("#/till")) go("/till", {}, true);
  };
  const takeOwn = async (): Promise<void> => {
    merchant.value = (await signer()).address ?? "";
  };
  const offer = chosen.value;
  return (
    <Page title={t.title} lead={t.lead}>
      <div class="pay-column">
        {offer === undefined ? null : (
          <div>
            <LineField label={t.name} note={t.nameNote} text={name} bytes={NAME_BYTES} />
            <Field
              label={t.merchant}
              note={t.merchantNote}
              value={merchant.value}
              onInput={(text) => (merchant.value = text)}
            />
            {merchant.value.trim() === "" ? (
              <p>
                <Act kind="button quiet small" label={t.ownAccount} run={takeOwn} />
              </p>
            ) : null}
            <TokenField offers={offers.value} chosen={offer} onChoice={(one) => (chosen.value = one)} />
            <Lines
              of={[
                [payWords.hub, webAddress(offer.url)?.host],
                [t.fee, feeText(offer.feeBps)],
              ]}
            />
          </div>
        )}
        <Problem error={task.failed} />
        <div role="status">{task.busy && offer !== undefined ? t.opening : null}</div>
        {offer === undefined ? null : (
          <button type="button" class="button" disabled={task.busy} onClick={() => task.run(() => open(offer))}>
            {t.open}
          </button>
        )}
        <button
          type="button"
          class={offer === undefined ? "button" : "plain"}
          disabled={task.busy}
          onClick={() => meet(askHub)}
        >
          {offer === undefined ? t.chooseHub : t.otherHub}
        </button>
      </div>
    </Page>
  );
}
