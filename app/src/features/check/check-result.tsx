import { useSignal } from "@preact/signals";
import type { FunctionComponent, JSX } from "preact";
import { Loading, Trouble } from "../../parts/answer.tsx";
import { checkWords as t } from "../../text/check.ts";
import type { Asked } from "./check.ts";
import type { RunProps } from "./run.tsx";

export interface CheckProps {
  /** Which result to check; asked whenever somebody presses the button. Nothing happens if there is none. */
  readonly draw: () => Asked | undefined;
  readonly start: string;
  readonly again: string;
}

/** A button that computes a result again in this browser. The code for it is loaded when somebody presses it. */
export function CheckButton({ draw, start, again }: CheckProps): JSX.Element {
  const asked = useSignal<Asked | undefined>(undefined);
  const Run = useSignal<{ readonly of: FunctionComponent<RunProps> } | undefined>(undefined);
  const failure = useSignal<unknown>(undefined);
  const begin = async (): Promise<void> => {
    const drawn = draw();
    asked.value = drawn && { ...drawn };
    failure.value = undefined;
    try {
      Run.value ??= { of: (await import("./run.tsx")).Run };
    } catch (error) {
      failure.value = error;
    }
  };
  const button = (label: string): JSX.Element => (
    <button type="button" class="button" onClick={() => void begin()}>
      {label}
    </button>
  );
  if (asked.value === undefined) return button(start);
  if (failure.value !== undefined) return <Trouble error={failure.value} retry={() => void begin()} />;
  if (Run.value === undefined) return <Loading lines={4} />;
  const stop = (): void => {
    asked.value = undefined;
  };
  return <Run.value.of asked={asked.value} again={button(again)} stop={stop} />;
}

/** Computes a task of a job again here, and compares with the chain; any accepted one if none is named. */
export function CheckResult({ jobId, task }: { readonly jobId: string; readonly task?: number }): JSX.Element {
  return <CheckButton draw={() => ({ jobId, task })} start={t.startThis} again={t.againThis} />;
}
