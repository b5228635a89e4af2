import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { shortHex } from "../../core/format.ts";
import { type Due as DueItem, dueOf, type Holdings, isReady } from "../../core/holdings.ts";
import { isRewarded } from "../../core/objection.ts";
import { network } from "../../data/network.ts";
import { objections } from "../../data/objections.ts";
import { Many } from "../../features/objection/many.tsx";
import { Con } from "../../parts/amount.tsx";
import { Section } from "../../parts/page.tsx";
import { When } from "../../parts/time.tsx";
import { meWords as t } from "../../text/me.ts";
import { account } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import { collect, collectAll } from "./collect.tsx";

const keyOf = (due: DueItem): string =>
  `${due.kind} ${due.kind === "job" ? due.job.id : due.kind === "reward" ? due.month : "id" in due ? due.id : ""}`;

function Name({ due }: { readonly due: DueItem }): JSX.Element {
  if (due.kind !== "job") return <>{t[due.kind]}</>;
  const { id, name } = due.job;
  return (
    <>
      {t.jobBack} <a href={href(`/job/${id}`)}>{name ?? <code>{shortHex(id)}</code>}</a>
    </>
  );
}

/** What can be brought home, and what will be able to, each with its button. */
export function Due({ of, reload }: { readonly of: Holdings; readonly reload: () => void }): JSX.Element {
  const rewarded = objections.value.filter(
    (one) => isRewarded(one) && one.network === network().id && one.account === account.value?.address,
  );
  // Rewards for objections that were made in this browser stand with those.
  const told = new Set(rewarded.map(({ end }) => end?.reward?.id));
  const due = dueOf(of).filter((one) => one.kind !== "refutation" || !told.has(`${one.id}`));
  const ready = due.filter((one) => isReady(one, of.now));
  return (
    <Section title={t.due}>
      {due.length + rewarded.length === 0 ? <p class="note">{t.nothingDue}</p> : null}
      {due.length === 0 ? null : (
        <>
          <ul class="due">
            {due.map((one) => (
              <li key={keyOf(one)}>
                <span class="due-name">
                  <Name due={one} />
                </span>
                <Con wei={one.amount} />
                <span class="due-act">
                  {isReady(one, of.now) ? (
                    <Act kind="button small" label={t.home} run={() => collect(one)} done={reload} />
                  ) : "readyAt" in one ? (
                    <When time={one.readyAt} />
                  ) : null}
                </span>
              </li>
            ))}
          </ul>
          {ready.length > 1 ? (
            <p class="due-all">
              <Act kind="button quiet small" label={t.allHome} run={() => collectAll(ready)} done={reload} />
            </p>
          ) : null}
        </>
      )}
      {rewarded.length === 0 ? null : <Many of={rewarded} />}
    </Section>
  );
}
