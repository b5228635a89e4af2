import { ORDINARY_STEPS } from "@conun/sdk/protocol";
import { signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { percent } from "../../core/format.ts";
import { Trouble } from "../../parts/answer.tsx";
import { yieldWords as t } from "../../text/earn-yield.ts";
import { language } from "../../text/language.ts";

/** Steps a second of a core of this computer, once they are measured. */
export const measured = signal<number | undefined>(undefined);

/** Says which speed is reckoned with, and measures this computer's at a click. */
export function Speed({ cores }: { readonly cores: number }): JSX.Element {
  const runs = useSignal(false);
  const failure = useSignal<unknown>(undefined);
  const over = useMemo(() => new AbortController(), []);
  useEffect(() => () => over.abort(), [over]);
  const measure = async (): Promise<void> => {
    runs.value = true;
    failure.value = undefined;
    try {
      measured.value = await (await import("./measure.ts")).measureCore(cores, over.signal);
    } catch (error) {
      failure.value = error;
    }
    runs.value = false;
  };
  const speed = measured.value;
  return (
    <>
      <div class="speed">
        <button type="button" class="button quiet small" disabled={runs.value} onClick={() => void measure()}>
          {runs.value ? t.measuring : speed === undefined ? t.measure : t.measureAgain}
        </button>
        <p class="note" role="status">
          {speed === undefined ? t.notMeasured : t.measured(percent(speed / Number(ORDINARY_STEPS), language.value))}
        </p>
      </div>
      {failure.value === undefined ? null : <Trouble error={failure.value} />}
    </>
  );
}
