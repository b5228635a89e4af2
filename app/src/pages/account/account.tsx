import { type AccountView, account as accountQuestion, MOST_JOBS, partOf } from "@conun/sdk/history";
import type { ComponentChildren, JSX } from "preact";
import { isAddress } from "../../core/events/filter.ts";
import { capital } from "../../core/events/sentence.ts";
import { addressPage } from "../../core/explorer.ts";
import { shortHex, wholeNumber } from "../../core/format.ts";
import type { PageParameters } from "../../core/match.ts";
import { type Periods, periodsOf } from "../../core/periods.ts";
import { ask } from "../../data/history.ts";
import { nameOf, network } from "../../data/network.ts";
import { chainTime } from "../../data/now.ts";
import { useQuery } from "../../data/query.ts";
import { Account, Mark } from "../../parts/account.tsx";
import { Con } from "../../parts/amount.tsx";
import { Answer, Empty } from "../../parts/answer.tsx";
import { Copy } from "../../parts/copy.tsx";
import { wordsOf } from "../../parts/event-line.tsx";
import { Facts, Page } from "../../parts/page.tsx";
import { accountWords as t } from "../../text/account.ts";
import { language } from "../../text/language.ts";
import { Jobs } from "./jobs.tsx";
import { LastActivity } from "./last.tsx";
import { Work } from "./work.tsx";
import "./account.css";

const EVERY_MS = 15_000;

const sum = (amounts: readonly bigint[]): bigint => amounts.reduce((all, one) => all + one, 0n);

function Figures({ balance, jobs, provider }: AccountView): JSX.Element {
  const number = (n: number): string => wholeNumber(n, language.value);
  const facts: (readonly [string, ComponentChildren])[] = [[t.holds, <Con key="holds" wei={balance} bare />]];
  if (jobs.length > 0) {
    const isAll = jobs.length < MOST_JOBS;
    facts.push([t.posted, `${number(jobs.length)}${isAll ? "" : "+"}`]);
    if (isAll) facts.push([t.spent, <Con key="spent" wei={sum(jobs.map(({ spent }) => spent))} bare />]);
  }
  if (provider !== undefined) {
    facts.push([t.deposit, <Con key="deposit" wei={provider.deposit} bare />]);
    facts.push([t.earned, <Con key="earned" wei={provider.earned} bare />]);
    facts.push([t.accepted, number(provider.accepted)]);
  }
  return <Facts of={facts} />;
}

function Known({ id, view }: { readonly id: string; readonly view: AccountView<Periods> }): JSX.Element {
  const { worksFor, jobs, provider } = view;
  return (
    <>
      {worksFor === undefined ? null : (
        <p class="note">
          {t.worksFor} <Account address={worksFor} />
        </p>
      )}
      <Figures {...view} />
      {provider === undefined ? null : <Work provider={provider} />}
      {jobs.length === 0 ? null : <Jobs jobs={jobs} />}
      <LastActivity id={id} />
    </>
  );
}

/** Anybody's account: what it had computed, what it computed for others, and what it did last. */
export default function AccountPage({ of: { address = "" } }: { readonly of: PageParameters }): JSX.Element {
  const id = address.toLowerCase();
  const isValid = isAddress(id);
  const account = useQuery(
    isValid ? `account ${id}` : undefined,
    (signal) =>
      ask(
        accountQuestion(id, (first) => periodsOf(first, chainTime())),
        signal,
      ),
    {
      every: EVERY_MS,
    },
  );
  if (!isValid) {
    return (
      <Page title={t.noAddress}>
        <Empty>{t.noAddressHint}</Empty>
      </Page>
    );
  }
  const { deployment, explorer } = network();
  const part = partOf(id, deployment);
  const name = part === undefined ? undefined : wordsOf(part);
  const page = addressPage(explorer, id);
  const lead = (
    <span class="whose">
      <Mark address={id} /> <code>{address}</code> <Copy text={address} />{" "}
      {page === undefined ? null : (
        <a href={page} target="_blank" rel="noreferrer">
          {t.explorer}
        </a>
      )}
    </span>
  );
  return (
    <Page title={name === undefined ? (nameOf(id) ?? shortHex(address)) : capital(name)} lead={lead}>
      {part === undefined ? null : <p class="note">{t.contract}</p>}
      <Answer of={account} lines={8}>
        {(view) => <Known id={id} view={view} />}
      </Answer>
    </Page>
  );
}
