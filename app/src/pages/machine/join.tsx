import { signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { joinWords as t } from "../../text/machine-join.ts";
import { runWords } from "../../text/machine-run.ts";
import { Ask, Picked, Tick, Typed } from "./controls.tsx";

/** What was pasted stays until it has worked, so that a slip can be corrected. Then nobody else should read it. */
export const pasted = signal("");

/** Takes a public coordinator's URL, an invitation or a fleet's join code. */
export function Join(): JSX.Element {
  const withMachine = useSignal(true);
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
