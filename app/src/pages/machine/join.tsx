import { signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import type { FleetTerms } from "../../../../worker-node/src/page/owner-view.ts";
import { joinWords as t } from "../../text/machine-join.ts";
import { runWords } from "../../text/machine-run.ts";
import { nodeWords } from "../../text/node.ts";
import { Ask, Busy, Do, Picked, Tick, Typed } from "./controls.tsx";
import { offeredTerms } from "./owner.ts";
import { conText, spanText } from "./told.ts";

/** What was pasted stays until it has worked, so that a slip can be corrected. Then nobody else should read it. */
export const pasted = signal("");

function Outlook({ of: { firstDay, later, waitSeconds } }: { readonly of: FleetTerms }): JSX.Element {
  if (firstDay === undefined && later === undefined) return <p>{t.noOutlook}</p>;
  if (!firstDay?.busyPercent && !later?.busyPercent) return <p>{t.noWork}</p>;
  return (
    <p>
      {waitSeconds === undefined ? "" : t.wait(spanText(Math.max(1, waitSeconds)))}{" "}
      {firstDay && t.firstDay(conText(firstDay.hourlyCon), firstDay.busyPercent)}{" "}
      {later && t.later(conText(later.hourlyCon), later.busyPercent)}
    </p>
  );
}

/** What a public fleet keeps and pays, before the machine joins it. */
function Terms({ of: terms, withMachine }: { readonly of: FleetTerms; readonly withMachine: boolean }): JSX.Element {
  const cancel = (): void => {
    offeredTerms.value = undefined;
  };
  return (
    <div class="notice next" role="status">
      <p class="whole">
        <strong>{t.termsOf(terms.url)}</strong>
      </p>
      <p>
        {nodeWords.terms(terms.sharePercent, terms.holdBackPercent, terms.holdBackDays)} {nodeWords.trust}
      </p>
      <Outlook of={terms} />
      <div class="actions">
        <Do label={t.accept} request={{ act: "join", line: terms.url, withMachine, acceptsTerms: true }} />
        <button type="button" class="button quiet" onClick={cancel}>
          {t.cancel}
        </button>
      </div>
      <Busy with="join" text={t.joining} />
    </div>
  );
}

/** Takes a public coordinator's URL, an invitation or a fleet's join code. */
export function Join(): JSX.Element {
  const withMachine = useSignal(true);
  if (offeredTerms.value !== undefined) return <Terms of={offeredTerms.value} withMachine={withMachine.value} />;
  const request = { act: "join", line: pasted.value.slice(0, 2000), withMachine: withMachine.value } as const;
  return (
    <Ask label={runWords.join} request={request} isReady={pasted.value.trim() !== ""} busy={t.joining}>
      <Typed label={t.field} note={t.fieldNote} into={pasted} />
      <details>
        <summary>{t.hasFile}</summary>
        <Picked label={t.file} into={pasted} />
      </details>
      <Tick label={runWords.withMachine} into={withMachine} />
    </Ask>
  );
}
