import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { go, href, place } from "../../browser/place.ts";
import { wholeNumber } from "../../core/format.ts";
import { isJobId } from "../../core/job.ts";
import type { JobsFilter } from "../../core/jobs.ts";
import { useJobs } from "../../data/jobs.ts";
import type { JobsList } from "../../data/jobs-feed.ts";
import { Answer, Empty, Loading } from "../../parts/answer.tsx";
import { Page } from "../../parts/page.tsx";
import { common } from "../../text/common.ts";
import { jobsWords as t } from "../../text/jobs.ts";
import { language } from "../../text/language.ts";
import { account, signer, unlessClosed } from "../../wallet/account.ts";
import { List } from "./list.tsx";
import "./jobs.css";

type Which = "all" | "open" | "mine";
const CHOICES: readonly Which[] = ["all", "open", "mine"];
/** Milliseconds without a key before a name is looked for. */
const PAUSE = 300;

/** What the address asks for: it can be sent to others, and the way back leads to it. */
function asked(): { readonly which: Which; readonly filter: JobsFilter } {
  const { query } = place.value;
  const which = CHOICES.find((one) => one === query.get("show")) ?? "all";
  const mine = which === "mine" ? (account.value?.address ?? "") : undefined;
  const requester = query.get("by") ?? mine;
  return { which, filter: { requester, isOpen: which === "open", name: query.get("name") ?? "" } };
}

function Filter({ which, list }: { readonly which: Which; readonly list: JobsList | undefined }): JSX.Element {
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  const name = place.value.query.get("name") ?? "";
  const typed = useSignal(name);
  // The way back, or a link of the page, may lead to another name than was typed.
  useEffect(() => {
    if (typed.peek().trim() !== name) typed.value = name;
  }, [name]);
  const set = (next: Readonly<Record<string, string>>): void => {
    // A wallet takes its time: whoever has gone on to a job meanwhile stays there.
    if (!location.hash.startsWith(href("/jobs"))) return;
    const query = { show: which === "all" ? "" : which, name, ...next };
    go("/jobs", query, true);
  };
  const choose = async (one: Which): Promise<void> => {
    if (one === "mine" && account.value === undefined && (await unlessClosed(signer())) === undefined) return;
    set({ show: one === "all" ? "" : one });
  };
  const find = (value: string): void => {
    typed.value = value;
    clearTimeout(timer.current);
    const text = value.trim();
    timer.current = setTimeout(() => (isJobId(text) ? go(`/job/${text}`) : set({ name: text })), PAUSE);
  };
  return (
    <div class="jobs-filter">
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset is for values that are sent */}
      <div role="group" aria-label={t.which}>
        {CHOICES.map((one) => (
          <button key={one} type="button" class="choice" aria-pressed={one === which} onClick={() => void choose(one)}>
            {t[one]}
          </button>
        ))}
      </div>
      <input
        type="search"
        aria-label={t.find}
        placeholder={t.find}
        value={typed.value}
        onInput={(event) => find(event.currentTarget.value)}
      />
      {list === undefined || list.total === 0 || !(list.isWhole || which === "all") || name !== "" ? null : (
        <p class="note">{list.total === 1 ? t.one : t.count(wholeNumber(list.total, language.value))}</p>
      )}
    </div>
  );
}

function Nothing({ which, filter }: ReturnType<typeof asked>): JSX.Element {
  const isFiltered = filter.name !== "" || which === "open";
  const [title, hint] = isFiltered
    ? [t.noneFound, t.noneFoundHint]
    : which === "mine"
      ? [t.noMine, t.noMineHint]
      : [t.none, t.noneHint];
  return (
    <Empty>
      <h2>{title}</h2>
      <p>{hint}</p>
      <a class="button" href={href(isFiltered ? "/jobs" : "/new")}>
        {isFiltered ? t.showAll : common.post}
      </a>
    </Empty>
  );
}

/** All jobs, newest first. */
export default function JobsPage(): JSX.Element {
  const { which, filter } = asked();
  const { feed, query } = useJobs(filter);
  const known = feed.list.value;
  return (
    <Page title={t.title} lead={t.lead}>
      <Filter which={which} list={known} />
      <Answer of={query} lines={9}>
        {() => {
          if (known === undefined) return <Loading lines={9} />;
          return known.total === 0 ? <Nothing which={which} filter={filter} /> : <List list={known} feed={feed} />;
        }}
      </Answer>
    </Page>
  );
}
