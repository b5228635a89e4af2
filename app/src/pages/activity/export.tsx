import type { Happening } from "@conun/sdk/history";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { EventFilter } from "../../core/events/filter.ts";
import { rowOf } from "../../core/events/rows.ts";
import { wholeNumber } from "../../core/format.ts";
import { newestEvents } from "../../data/log-events.ts";
import { network } from "../../data/network.ts";
import { Trouble } from "../../parts/answer.tsx";
import { loadSentences, sentences } from "../../parts/event-line.tsx";
import { save } from "../../parts/save.ts";
import { activityWords as t } from "../../text/activity.ts";
import { language } from "../../text/language.ts";

/** Rows of one file at most. */
const MOST = 10_000;
const AT_ONCE = 1000;

async function collect(
  filter: EventFilter,
  signal: AbortSignal,
  onProgress: (count: number) => void,
): Promise<readonly Happening[]> {
  const found: Happening[] = [];
  while (found.length < MOST) {
    const page = await newestEvents(filter, AT_ONCE, signal, found.at(-1));
    found.push(...page);
    onProgress(found.length);
    if (page.length < AT_ONCE) break;
  }
  return found;
}

/** Everything that the filter finds, as a file for a spreadsheet. */
export function Export({ filter }: { readonly filter: EventFilter }): JSX.Element {
  const state = useSignal("");
  const isBusy = useSignal(false);
  const failed = useSignal<unknown>(undefined);
  const over = useRef(new AbortController());
  useEffect(() => () => over.current.abort(), []);
  const number = (n: number): string => wholeNumber(n, language.value);
  const start = async (): Promise<void> => {
    isBusy.value = true;
    failed.value = undefined;
    try {
      await loadSentences();
      const events = await collect(filter, over.current.signal, (n) => {
        state.value = t.saving(number(n));
      });
      const { deployment, coin = "ETH" } = network();
      const wording = { sentences, language: language.value, deployment, coin };
      const head = [t.time, t.what, "CON", t.job, t.transaction, t.block, t.contract, t.event];
      const { csv } = await import("../../core/csv.ts");
      const text = csv([head, ...events.map((event) => rowOf(event, wording))]);
      save([new Blob([text])], `conun-${new Date().toISOString().slice(0, 10)}.csv`);
      state.value = events.length >= MOST ? t.savedMost(number(events.length)) : t.saved(number(events.length));
    } catch (error) {
      state.value = "";
      if (!over.current.signal.aborted) failed.value = error;
    } finally {
      isBusy.value = false;
    }
  };
  return (
    <div class="export">
      <button type="button" class="button quiet small" disabled={isBusy.value} onClick={() => void start()}>
        {t.save}
      </button>
      <small role="status">{state.value}</small>
      {failed.value === undefined ? null : <Trouble error={failed.value} />}
    </div>
  );
}
