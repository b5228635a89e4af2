import type { DataRequest } from "@conun/sdk/internal";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { shown } from "../../core/dispute-evidence.ts";
import { subjectOf } from "../../core/dispute-words.ts";
import { relativeTime } from "../../core/format.ts";
import { loadShownBytes } from "../../data/disputes.ts";
import { now } from "../../data/now.ts";
import { useQuery } from "../../data/query.ts";
import { Account } from "../../parts/account.tsx";
import { Answer } from "../../parts/answer.tsx";
import { Coin } from "../../parts/coin.tsx";
import { Facts, Page, Section } from "../../parts/page.tsx";
import { disputeWords } from "../../text/dispute.ts";
import { disputesWords as t } from "../../text/disputes.ts";
import { language } from "../../text/language.ts";
import { Value } from "./answers.tsx";

const ASKED = { output: "whatOutput", input: "whatInput", code: "whatCode" } as const;

function verdictOf({ outcome, answerBy }: DataRequest): string {
  if (outcome === "waiting") return t.requestWaiting(relativeTime(answerBy, now.value, language.value));
  return { shown: t.requestShown, silent: t.requestSilent, void: t.requestVoid }[outcome];
}

const bytesOf = (hex: string): Uint8Array =>
  Uint8Array.from(hex.slice(2).match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));

/** Somebody asks a computer to show a part of what its result speaks of. */
export function Request({ of }: { readonly of: DataRequest }): JSX.Element {
  const bytes = useQuery(of.outcome === "shown" ? `shown ${of.id}` : undefined, (signal) =>
    loadShownBytes(of.id, signal),
  );
  return (
    <Page
      title={t.requestTitle}
      lead={verdictOf(of)}
      actions={
        <a class="button quiet" href={href(`/job/${of.jobId}`)}>
          {disputeWords.job}
        </a>
      }
    >
      <p class="subject">{subjectOf(of)}</p>
      <Facts
        of={[
          [t.asker, <Account address={of.asker} />],
          [t.askedOf, of.worker === undefined ? disputeWords.nobody : <Account address={of.worker} />],
          [t.askedFor, t[ASKED[of.kind]]],
          [t.paid, <Coin wei={of.payment} />],
        ]}
      />
      {of.outcome === "shown" ? (
        <Section title={t.bytes}>
          <Answer of={bytes} lines={1}>
            {(found) => (
              <p class="shown">
                <Value of={found === undefined ? undefined : shown(bytesOf(found))} />
              </p>
            )}
          </Answer>
        </Section>
      ) : null}
      {of.dispute === undefined ? null : (
        <p class="section">
          <a href={href(`/dispute/${of.dispute}`)}>{t.ledTo}</a>
        </p>
      )}
    </Page>
  );
}
