import { type Disputes as Data, disputes as disputesQuestion } from "@conun/sdk/history";
import type { DataRequest, Dispute } from "@conun/sdk/internal";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { type Outcome, outcomeOf } from "../../core/dispute.ts";
import { subjectOf } from "../../core/dispute-words.ts";
import { wholeNumber } from "../../core/format.ts";
import { ask } from "../../data/history.ts";
import { useQuery } from "../../data/query.ts";
import { Account } from "../../parts/account.tsx";
import { Con } from "../../parts/amount.tsx";
import { Answer, Empty } from "../../parts/answer.tsx";
import { Facts, Page, Section } from "../../parts/page.tsx";
import { When } from "../../parts/time.tsx";
import { common } from "../../text/common.ts";
import { disputesWords as t } from "../../text/disputes.ts";
import { language } from "../../text/language.ts";
import "./disputes.css";
import { Glyph } from "./glyph.tsx";

const EVERY_MS = 10_000;
const STEP = 20;

/** `/disputes`: all disagreements about results. */
export default function Disputes(): JSX.Element {
  const first = useSignal(STEP);
  const all = useQuery(`disputes ${first.value}`, (signal) => ask(disputesQuestion(first.value), signal), {
    every: EVERY_MS,
  });
  return (
    <Page title={t.title} lead={t.lead}>
      <Answer of={all} lines={8}>
        {(data) =>
          data.disputes.length + data.requests.length === 0 ? (
            <Empty>
              <p>
                <strong>{t.empty}</strong>
              </p>
              <p>{t.emptyHint}</p>
              <a class="button" href={href("/jobs")}>
                {t.look}
              </a>
            </Empty>
          ) : (
            <All of={data} first={first.value} onMore={() => (first.value += STEP)} />
          )
        }
      </Answer>
    </Page>
  );
}

function All({
  of: { disputes, requests, totals },
  first,
  onMore,
}: {
  readonly of: Data;
  readonly first: number;
  readonly onMore: () => void;
}): JSX.Element {
  const open = disputes.filter(({ end }) => end === undefined).length;
  return (
    <>
      <Facts
        of={[
          [t.refuted, wholeNumber(totals.refuted, language.value)],
          [t.taken, <Con wei={totals.taken} />],
          [t.open, wholeNumber(open, language.value)],
        ]}
      />
      <ul class="disputes section" aria-label={t.title}>
        {disputes.map((dispute) => (
          <Line key={dispute.id} of={dispute} />
        ))}
      </ul>
      {disputes.length < first && requests.length < first ? null : (
        <button type="button" class="button quiet" onClick={onMore}>
          {common.more}
        </button>
      )}
      {requests.length === 0 ? null : (
        <Section title={t.requests} note={t.requestsNote}>
          <ul class="disputes">
            {requests.map((request) => (
              <Request key={request.id} of={request} />
            ))}
          </ul>
        </Section>
      )}
    </>
  );
}

const HEADLINES = {
  open: "isOpen",
  wrong: "isWrong",
  right: "isRight",
  silent: "isSilent",
  dropped: "isDropped",
  void: "isVoid",
} as const satisfies Readonly<Record<Outcome, string>>;

function Line({ of }: { readonly of: Dispute }): JSX.Element {
  const { id, end, worker, began } = of;
  const outcome = outcomeOf(of);
  const loser = end?.doubterWon === true ? worker : undefined;
  return (
    <li class={outcome}>
      <Glyph of={of} />
      <div>
        <a href={href(`/dispute/${id}`)}>{t[HEADLINES[outcome]]}</a>
        <small>{subjectOf(of)}</small>
      </div>
      <div class="loss">
        {loser === undefined || end === undefined || end.taken === 0n ? null : (
          <>
            <Account address={loser} /> {t.lost} <Con wei={end.taken} bare />
          </>
        )}
      </div>
      <When time={end?.time ?? began} />
    </li>
  );
}

const ASKED = { output: "whatOutput", input: "whatInput", code: "whatCode" } as const;
const STATES = { waiting: "isWaiting", shown: "isShown", silent: "isUnshown", void: "isMoot" } as const;

function Request({ of }: { readonly of: DataRequest }): JSX.Element {
  return (
    <li class="request">
      <div>
        <a href={href(`/dispute/${of.id}`)}>{t[STATES[of.outcome]]}</a>
        <small>
          {subjectOf(of)}: {t[ASKED[of.kind]]}
        </small>
      </div>
      <div class="loss">
        <Account address={of.asker} /> → {of.worker === undefined ? "?" : <Account address={of.worker} />}
      </div>
      <When time={of.time} />
    </li>
  );
}
