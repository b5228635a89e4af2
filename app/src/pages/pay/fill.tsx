import { formatAmount, tokenContract } from "@conun/sdk/pay";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { webAddress } from "../../core/pay.ts";
import { network } from "../../data/network.ts";
import type { HubChoice } from "../../data/pay/hub.ts";
import { openPurse } from "../../data/pay/purses.ts";
import { useQuery } from "../../data/query.ts";
import { TokenField } from "../../features/pay/hub.tsx";
import { Lines } from "../../features/pay/lines.tsx";
import { Money, moneyText, typedAmount } from "../../features/pay/money.tsx";
import { inPayWords, said, worded } from "../../features/pay/task.tsx";
import { openVault } from "../../features/pay/unlock.tsx";
import { Account } from "../../parts/account.tsx";
import { purseWords as t } from "../../text/pay/purse.ts";
import { payWords } from "../../text/pay/shared.ts";
import { signer } from "../../wallet/account.ts";
import { inWords } from "../../wallet/failure.ts";
import { Field } from "../../wallet/field.tsx";
import { Form } from "../../wallet/form.tsx";
import { ask, type ModalProps } from "../../wallet/modal.tsx";
import { useSameAccount } from "../../wallet/same-account.ts";
import { tell } from "../../wallet/told.tsx";

/** The place that the network names for getting CON. */
export function GetCon(): JSX.Element | null {
  const url = webAddress(network().pay?.getCon);
  return url === undefined ? null : (
    <a href={url.href} target="_blank" rel="noreferrer">
      {t.getCon(url.host)}
    </a>
  );
}

/**
 * Asks how much, and fills the wallet's purse with one of these hubs' tokens; it is made if there is none. Throws Closed.
 *
 * @param needed What is missing for an order, or was begun before.
 */
export async function fill(offers: readonly HubChoice[], needed = 0n): Promise<void> {
  const { client, address = "0x" } = await signer();
  await openVault();
  await ask(function Fill({ answer, close }: ModalProps<undefined>): JSX.Element {
    useSameAccount(close);
    const chosen = useSignal(offers[0] as HubChoice);
    const { token, url, leastDeposit } = chosen.value;
    const typed = useSignal(needed === 0n ? "" : formatAmount(needed > leastDeposit ? needed : leastDeposit, token));
    const held = useQuery(
      `held ${token.address} ${address}`,
      async (signal): Promise<bigint> =>
        (await tokenContract(client, token.address).read("balanceOf", [address], { signal }))[0],
      { every: 5_000 },
    ).known.value.data;
    const run = async (): Promise<void> => {
      const amount = typedAmount(typed.value, token);
      if (amount < leastDeposit) throw said(t.least(moneyText(leastDeposit, token)));
      const purse = await inPayWords(openPurse(client, address, chosen.value));
      await purse.deposit(client, amount).catch(async (error: unknown) => {
        const { depositing } = await purse.status();
        if (depositing !== amount) throw worded(error);
        // It can be neither cancelled nor changed now, and once it has arrived, another try would be a second deposit.
        tell(`${inWords(worded(error)).message} ${t.arriving(moneyText(amount, token))}`);
      });
      answer(undefined);
    };
    return (
      <Form title={t.fillTitle} act={t.fill} busy={t.filling} run={run} close={close}>
        <TokenField offers={offers} chosen={chosen.value} onChoice={(offer) => (chosen.value = offer)} />
        <Field
          label={payWords.amount}
          inputMode="decimal"
          value={typed.value}
          onInput={(text) => (typed.value = text)}
        />
        <Lines
          of={[
            [t.fromWallet, <Account address={address} />],
            [t.walletHolds, held === undefined ? "…" : <Money amount={held} token={token} />],
            [payWords.hub, webAddress(url)?.host],
          ]}
        />
        {url.replace(/\/$/, "") === network().pay?.hub?.replace(/\/$/, "") ? null : <p class="note">{t.otherHub}</p>}
        <p class="note">
          {t.fillNote} <GetCon />
        </p>
      </Form>
    );
  });
}
