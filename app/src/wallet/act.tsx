import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { Trouble } from "../parts/answer.tsx";
import { unlessClosed } from "./account.ts";
import { inWords } from "./failure.ts";

export interface ActProps {
  readonly label: string;
  /** What is done, by way of `approve`, which says how it went. */
  readonly run: () => Promise<unknown>;
  /** After it was done: whoever shows what changed asks again. */
  readonly done?: () => void;
  readonly kind?: "button" | "button quiet" | "button small" | "button quiet small" | "plain";
  readonly disabled?: boolean;
}

/** A button that does something with the reader's account. */
export function Act({ label, run, done, kind = "button", disabled = false }: ActProps): JSX.Element {
  const busy = useSignal(false);
  const failed = useSignal<unknown>(undefined);
  const start = async (): Promise<void> => {
    busy.value = true;
    failed.value = undefined;
    try {
      await unlessClosed(run().then(() => done?.()));
    } catch (error) {
      failed.value = inWords(error);
    } finally {
      busy.value = false;
    }
  };
  return (
    <>
      <button type="button" class={kind} disabled={disabled || busy.value} onClick={() => void start()}>
        {label}
      </button>
      {failed.value === undefined ? null : <Trouble error={failed.value} />}
    </>
  );
}
