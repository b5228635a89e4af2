import type { JSX } from "preact";
import type { Funds as Held } from "../../../../worker-node/src/page/owner-view.ts";
import { Copy } from "../../parts/copy.tsx";
import { Facts, Section } from "../../parts/page.tsx";
import { runWords as t } from "../../text/machine-run.ts";
import { setupWords } from "../../text/machine-setup.ts";
import { Busy, Do, WithPassword } from "./controls.tsx";
import { SendTo } from "./offer.tsx";
import { conText, exposureText, spanText, timeText } from "./told.ts";

function TakeOut({ of: funds, running }: { readonly of: Held; readonly running: boolean }): JSX.Element {
  const { staked, free, bound, credit, leaving, exposure } = funds;
  const ready = leaving.reduce((sum, { con, isReady }) => sum + (isReady ? con : 0), credit);
  return (
    <>
      {bound === 0 ? null : <p class="notice stale">{t.bound(conText(bound))}</p>}
      {leaving.map(({ con, readyAt, isReady }) =>
        isReady ? null : <p key={readyAt}>{t.leaving(conText(con), timeText(readyAt))}</p>,
      )}
      {staked + free > 0 ? (
        <details>
          <summary>{t.takeOut}</summary>
          <p>{t.takeOutLead(conText(staked + free), spanText(exposure.unbondingSeconds ?? 0))}</p>
          <WithPassword name="takeOut" label={t.doTakeOut} />
        </details>
      ) : ready > 0 ? (
        <>
          <p>
            {t.isReady(conText(ready))} {running && bound === 0 ? t.stopFirst : ""}
          </p>
          <WithPassword name="takeOut" label={t.collect} />
        </>
      ) : null}
    </>
  );
}

/** The owner's money: where it is, what of it can be lost, and the way out. */
export function Funds({
  of: funds,
  app,
  running,
}: {
  readonly of: Held | undefined;
  readonly app: string | undefined;
  readonly running: boolean;
}): JSX.Element {
  if (funds === undefined) {
    return (
      <Section title={t.funds}>
        <p class="note">{t.fundsUnknown}</p>
      </Section>
    );
  }
  const { owner, hasWallet, wallet, credit, staked, exposure, refill, playMoney } = funds;
  return (
    <Section title={t.funds} note={playMoney ? setupWords.playMoney : undefined}>
      <div class="setup">
        <Facts
          of={[
            [t.inWallet, conText(wallet)],
            [t.credited, conText(credit)],
            [t.staked, conText(staked)],
          ]}
        />
        {refill === undefined ? null : (
          <div class="notice stale">
            <p>{t.refill}</p>
            {refill !== "wallet" ? (
              <SendTo wanted={refill} />
            ) : (
              hasWallet && <WithPassword name="gas" label={t.doRefill} />
            )}
          </div>
        )}
        {exposure.inAll === 0 ? null : <p class="note">{exposureText(exposure)}</p>}
        <p class="whole">
          {setupWords.walletAddress}: <code>{owner}</code> <Copy text={owner} />
        </p>
        {hasWallet ? (
          <>
            <p class="note">
              {t.spend}{" "}
              {app === undefined ? null : (
                <a href={`${app}#/me?backup`} target="_blank" rel="noreferrer">
                  {t.toApp(new URL(app).host)}
                </a>
              )}
            </p>
            <p class="actions">
              <Do kind="plain" label={setupWords.saveBackup} request={{ act: "backup" }} />
              <Do kind="plain" label={staked === 0 ? t.stakeAgain : t.changeStake} request={{ act: "plan" }} />
            </p>
            <Busy with="plan" text={setupWords.planning} />
            <TakeOut of={funds} running={running} />
          </>
        ) : (
          <p class="note">{t.walletElsewhere}</p>
        )}
      </div>
    </Section>
  );
}
