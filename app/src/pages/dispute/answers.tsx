import type { JSX } from "preact";
import type { Replay, Shown } from "../../core/dispute-evidence.ts";
import { bytes } from "../../core/format.ts";
import { Section } from "../../parts/page.tsx";
import { Picture } from "../../parts/picture.tsx";
import { save } from "../../parts/save.ts";
import { disputeWords as t } from "../../text/dispute.ts";
import { language } from "../../text/language.ts";

/** Bytes as text where they are some. */
export function Value({ of }: { readonly of: Shown | undefined }): JSX.Element {
  if (of === undefined) return <em>{t.notStored}</em>;
  if (of.picture !== undefined) return <Picture {...of.picture} label={t.picture} />;
  if (of.size === 0 || of.text === "") return <em>{t.nothing}</em>;
  return of.text === undefined ? <em>{t.dataOf(bytes(of.size, language.value))}</em> : <samp>{of.text}</samp>;
}

const saveEvidence = ({ evidence }: Replay): void =>
  save([new Blob([JSON.stringify(evidence, undefined, 2)])], `conun-evidence-${evidence.gameId.slice(2, 10)}.json`);

/** What was asked, what the worker answered, and what is right. */
export function Answers({ of }: { readonly of: Replay }): JSX.Element {
  const isSame = of.said?.text !== undefined && of.said.text === of.truth.text;
  return (
    <Section title={t.answers} note={t.answersNote}>
      <dl class="answers">
        <div>
          <dt>{t.asked}</dt>
          <dd>
            <Value of={of.asked} />
          </dd>
        </div>
        <div class={isSame ? "" : "said"}>
          <dt>{t.said}</dt>
          <dd>
            <Value of={of.said} />
          </dd>
        </div>
        <div class="truth">
          <dt>{t.truth}</dt>
          <dd>{of.isStopped ? <em>{t.stopped}</em> : <Value of={of.truth} />}</dd>
        </div>
      </dl>
      <p class="note">
        <button type="button" class="plain" onClick={() => saveEvidence(of)}>
          {t.save}
        </button>{" "}
        {t.saveNote}
      </p>
    </Section>
  );
}
