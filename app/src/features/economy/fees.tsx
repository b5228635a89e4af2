import type { JSX } from "preact";
import { parting, RECEIVERS, receivedOf } from "../../core/economy/fees.ts";
import { percent, shortCon } from "../../core/format.ts";
import type { Fees as Known } from "../../data/economy/fees.ts";
import { now } from "../../data/now.ts";
import { Con } from "../../parts/amount.tsx";
import { economy as t } from "../../text/economy/economy.ts";
import { language } from "../../text/language.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import "./fees.css";

const MILLION = 1e6;
const GOES = { rewards: "toRewards", research: "toResearch", treasury: "toTreasury" } as const;

/** Where fees come from and where they go, as streams as thick as their parts. */
export function Fees({ of, reload }: { readonly of: Known; readonly reload: () => void }): JSX.Element {
  const { shares, waiting, requesterFee, providerFee, splits } = of;
  const part = (millionths: number): string => percent(millionths / MILLION, language.value, 2);
  const received = receivedOf(splits, now.value);
  const share = () =>
    approve(
      {
        title: t.shareTitle,
        lines: RECEIVERS.map((one) => [t[GOES[one]], part(shares[one])]),
        note: t.shareNote,
        act: t.share,
      },
      async ({ client }) => (await import("@conun/sdk/economy")).splitFees(client),
    );
  return (
    <>
      <div class="fees">
        <ul class="in">
          <li>
            <b>{part(requesterFee)}</b> {t.fromPosting}
          </li>
          <li>
            <b>{part(providerFee)}</b> {t.fromComputing}
          </li>
        </ul>
        <svg class="coming" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
          {parting([requesterFee, providerFee]).map((path) => (
            <path key={path} d={path} />
          ))}
        </svg>
        <svg class="going" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
          {parting(RECEIVERS.map((one) => shares[one])).map((path, at) => (
            <path key={path} class={RECEIVERS[at]} d={path} />
          ))}
        </svg>
        <ul class="out">
          {RECEIVERS.map((one) => (
            <li key={one}>
              <b>{part(shares[one])}</b> {t[GOES[one]]}
              <small>
                <Con wei={received[one].thisMonth} bare /> {t.thisMonth} · <Con wei={received[one].before} bare />{" "}
                {t.before}
              </small>
            </li>
          ))}
        </ul>
      </div>
      {waiting === 0n ? (
        <p class="note">{t.nothingWaits}</p>
      ) : (
        <p>
          {t.waiting(`${shortCon(waiting, language.value)} CON`)}{" "}
          <Act kind="plain" label={t.share} run={share} done={reload} />
        </p>
      )}
    </>
  );
}
