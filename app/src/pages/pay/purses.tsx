import type { JSX } from "preact";
import { webAddress } from "../../core/pay.ts";
import type { Held } from "../../data/pay/purses.ts";
import { offerFor, usualOffers } from "../../features/pay/hub.tsx";
import { Money, moneyText } from "../../features/pay/money.tsx";
import { Account } from "../../parts/account.tsx";
import { purseWords as t } from "../../text/pay/purse.ts";
import { Act } from "../../wallet/act.tsx";
import { fill, GetCon } from "./fill.tsx";
import { closePurse, withdraw } from "./rest.tsx";
import "../../features/pay/pay.css";
import "./pay.css";

function Card({ purse, status }: Held): JSX.Element {
  const { token, channel, hubUrl } = purse;
  const { state, balance, reserved, depositing, overcharged } = status;
  const topUp = async (): Promise<void> => fill([await offerFor(channel.receiver, token.address, hubUrl)], depositing);
  return (
    <section class="purse" aria-label={`${t.purse} ${purse.id.slice(2, 8)}`}>
      <h2>{t.inPurse}</h2>
      <p class="pay-sum">
        <Money amount={balance} token={token} />
      </p>
      <p class="note">
        <Account address={channel.payer} /> · {webAddress(hubUrl)?.host}
      </p>
      {reserved === 0n ? null : <p>{t.reserved(moneyText(reserved, token))}</p>}
      {depositing === 0n ? null : <p>{t.arriving(moneyText(depositing, token))}</p>}
      {overcharged === 0n ? null : <p class="notice trouble">{t.overcharged(moneyText(overcharged, token))}</p>}
      {state === "closing" ? <p class="notice stale">{t.closing}</p> : null}
      <div class="actions">
        {state === "open" && overcharged === 0n ? <Act kind="button quiet small" label={t.topUp} run={topUp} /> : null}
        <Act kind="button quiet small" label={t.restBack} run={() => closePurse(purse, balance)} />
        {state === "closing" ? (
          <Act kind="button quiet small" label={t.withoutHub} run={() => withdraw(channel, purse)} />
        ) : null}
      </div>
    </section>
  );
}

/** What the reader can pay with, or the way to it. */
export function Purses({ all }: { readonly all: readonly Held[] }): JSX.Element {
  const used = all.filter(({ status }) => status.state !== "closed");
  if (used.length > 0)
    return (
      <>
        {used.map((held) => (
          <Card key={held.purse.id} {...held} />
        ))}
      </>
    );
  return (
    <>
      <p>{t.lead}</p>
      <Act label={t.fillFirst} run={async () => fill(await usualOffers())} />
      <GetCon />
    </>
  );
}
