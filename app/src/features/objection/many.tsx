import type { JSX } from "preact";
import type { Objection } from "../../core/objection.ts";
import { Con } from "../../parts/amount.tsx";
import { objectionWords as t } from "../../text/objection.ts";
import { Lines, markRead, needsReader, stayFor } from "./line.tsx";

/** Objections that stand line by line. */
const FEW = 2;

/** Many objections in one sentence. Their lines unfold by themselves where the reader has to do something. */
export function Many({ of }: { readonly of: readonly Objection[] }): JSX.Element {
  if (of.length <= FEW) return <Lines of={of} />;
  const running = of.filter(({ end }) => end === undefined);
  const won = of.filter(({ end }) => end?.won === true).length;
  const reward = of.reduce((sum, { end }) => sum + BigInt(end?.reward?.amount ?? 0), 0n);
  const isUrgent = of.some(needsReader);
  return (
    <div class="objection-lines">
      <div>
        <p role="status">
          <strong>{t.many(of.length, won, running.length)}</strong>
        </p>
        {reward === 0n ? null : (
          <p>
            {t.reward}: <Con wei={reward} />
          </p>
        )}
        {running.length === 0 ? null : <p class="note">{stayFor(running)}</p>}
        {of.some(({ pledged }) => pledged === "sealed") && running.length === 0 ? (
          <p class="note">{t.comeBack}</p>
        ) : null}
        {running.length > 0 || isUrgent || of.every(({ isRead }) => isRead) ? null : (
          <button type="button" class="button quiet small" onClick={() => of.forEach(markRead)}>
            {t.read}
          </button>
        )}
      </div>
      <details open={isUrgent}>
        <summary>{t.each}</summary>
        <Lines of={of} />
      </details>
    </div>
  );
}
