import type { Machine, Mistake, Provider } from "@conun/sdk/internal";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { numberOf, shortHex, wholeNumber } from "../../core/format.ts";
import type { Periods } from "../../core/periods.ts";
import { Account } from "../../parts/account.tsx";
import { Con } from "../../parts/amount.tsx";
import { Section } from "../../parts/page.tsx";
import { When } from "../../parts/time.tsx";
import { accountWords as t } from "../../text/account.ts";
import { common } from "../../text/common.ts";
import { language } from "../../text/language.ts";
import { EarningsPicture } from "./earnings.tsx";

const SHOWN = 5;

function MistakeLine({ of: { job, jobName, batch, time, lost, why, dispute } }: { readonly of: Mistake }): JSX.Element {
  return (
    <li>
      <When time={time} />
      <div>
        {t.piece(numberOf(batch))} <a href={href(`/job/${job}`)}>{jobName ?? t.jobUnnamed(shortHex(job))}</a>. {t[why]}{" "}
        {dispute === undefined ? null : <a href={href(`/dispute/${dispute}`)}>{t.see}</a>}
      </div>
      <span class="lost" title={t.lost}>
        −<Con wei={lost} bare />
      </span>
    </li>
  );
}

function Mistakes({ provider: { mistakes, refuted } }: { readonly provider: Provider }): JSX.Element {
  const shown = useSignal(SHOWN);
  const note = refuted > mistakes.length ? t.mistakesMore(wholeNumber(mistakes.length, language.value)) : undefined;
  return (
    <Section title={`${t.mistakes}: ${wholeNumber(refuted, language.value)}`} note={note}>
      <ol class="last">
        {mistakes.slice(0, shown.value).map((one) => (
          <MistakeLine key={`${one.job} ${one.batch} ${one.time}`} of={one} />
        ))}
      </ol>
      {mistakes.length > shown.value ? (
        <button
          type="button"
          class="plain"
          onClick={() => {
            shown.value = mistakes.length;
          }}
        >
          {common.more}
        </button>
      ) : null}
    </Section>
  );
}

function MachineLine({ of: { id, deposit, isActive, last } }: { readonly of: Machine }): JSX.Element {
  return (
    <li class={isActive ? "" : "stopped"}>
      <Account address={id} />
      <span>{isActive ? t.active : t.stopped}</span>
      <Con wei={deposit} bare />
      <span>
        {last === undefined ? (
          t.never
        ) : (
          <>
            {t.last} <When time={last} />
          </>
        )}
      </span>
    </li>
  );
}

/** What an account computed for others: what it earned when, what did not count and why, and by which machines. */
export function Work({ provider }: { readonly provider: Provider<Periods> }): JSX.Element {
  const { earnings, mistakes, machines } = provider;
  return (
    <>
      <Section title={t.work}>
        {earnings === undefined ? (
          <p class="note">{provider.earned === 0n ? t.notYet : null}</p>
        ) : (
          <EarningsPicture earnings={earnings} />
        )}
      </Section>
      {mistakes.length === 0 ? null : <Mistakes provider={provider} />}
      {machines.length === 0 ? null : (
        <Section title={t.machines}>
          <ul class="machines">
            {machines.map((machine) => (
              <MachineLine key={machine.id} of={machine} />
            ))}
          </ul>
        </Section>
      )}
    </>
  );
}
