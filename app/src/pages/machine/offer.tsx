import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import type { Offer, Step, Wanted } from "../../../../worker-node/src/page/owner-view.ts";
import { Copy } from "../../parts/copy.tsx";
import { QrCode } from "../../parts/qr.tsx";
import { setupWords as t } from "../../text/machine-setup.ts";
import { Ask, Do, Typed, WithPassword } from "./controls.tsx";
import { conText, exposureText } from "./told.ts";

type At<Name extends Step["name"]> = { readonly step: Extract<Step, { name: Name }> };

/** How much is staked, whether that is wise, and what can be lost: before anybody sends or signs anything. */
function Terms({ of: { con, verdict, exposure, playMoney } }: { readonly of: Offer }): JSX.Element {
  const amount = useSignal(con);
  const warning = playMoney || verdict === "pays" ? undefined : verdict === "costs" ? t.wouldCost : t.noWork;
  return (
    <>
      <p>
        {t.stakeLead(conText(Number(con)))} {playMoney ? t.playMoney : ""}
      </p>
      {warning === undefined ? null : <p class="notice stale">{warning}</p>}
      <p class="notice exposure">{exposureText(exposure)}</p>
      <details>
        <summary>{t.otherAmount}</summary>
        <Ask label={t.useAmount} request={{ act: "plan", con: amount.value }} isReady={amount.value.trim() !== ""}>
          <Typed label={t.amount} note={t.amountNote} inputMode="decimal" into={amount} />
        </Ask>
      </details>
    </>
  );
}

/** An address that waits for money: to scan and to copy. */
export function SendTo({ wanted: { to, con, coins } }: { readonly wanted: Wanted }): JSX.Element {
  const amounts = [...(con === undefined ? [] : [`${con} CON`]), ...(coins === undefined ? [] : [t.coins(coins)])];
  return (
    <>
      <p>
        <strong>{t.send(amounts.join(" + "))}</strong>
      </p>
      <QrCode text={to} label={t.addressCode} />
      <p class="whole">
        <code>{to}</code> <Copy text={to} />
      </p>
    </>
  );
}

export function Money({ step: { offer, wanted, faucet } }: At<"money">): JSX.Element {
  return (
    <>
      <h2>{t.money}</h2>
      <Terms of={offer} />
      {faucet === "local" ? (
        <Ask label={t.takePlayMoney} request={{ act: "faucet" }} busy={t.sending} />
      ) : (
        <>
          <SendTo wanted={wanted} />
          {faucet === undefined ? null : (
            <p>
              <a href={faucet} target="_blank" rel="noreferrer">
                {t.faucet(new URL(faucet).host)}
              </a>
            </p>
          )}
          <p class="busy" role="status">
            {t.waitsForMoney}
          </p>
        </>
      )}
    </>
  );
}

export function Stake({ step: { offer, gas, paysInCon } }: At<"stake">): JSX.Element {
  return (
    <>
      <h2>{t.stake}</h2>
      <Terms of={offer} />
      {gas === 0 ? null : <p class="note">{t.gasBesides(paysInCon ? conText(gas) : t.coins(String(gas)))}</p>}
      <WithPassword name="stake" label={t.doStake(conText(Number(offer.con)))} />
    </>
  );
}

/** For an owner whose key stays elsewhere. */
export function Consent({ step: { offer, commands } }: At<"consent">): JSX.Element {
  const text = commands.join("\n");
  return (
    <>
      <h2>{t.stake}</h2>
      <Terms of={offer} />
      <p>{t.consentLead}</p>
      <pre class="whole">{text}</pre>
      <p class="actions">
        <Copy text={text} />
        <Do kind="plain" label={t.consentAgain} request={{ act: "plan", con: offer.con }} />
      </p>
      <p class="busy" role="status">
        {t.waitsForOwner}
      </p>
    </>
  );
}
