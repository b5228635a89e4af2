import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { Trouble } from "../parts/answer.tsx";
import { common } from "../text/common.ts";
import { inWords } from "./failure.ts";
import { HEADING } from "./modal.tsx";

export interface FormProps {
  readonly title: string;
  readonly act: string;
  /** What is said while it runs. Closing the dialog then does not undo it, so the button does not say "Cancel". */
  readonly busy?: string;
  /** Throws what the reader should see. */
  readonly run: () => Promise<void> | void;
  readonly close: () => void;
  readonly children: ComponentChildren;
}

/** A dialog's one question: what is asked, and two buttons. It runs once at a time. */
export function Form({ title, act, busy, run, close, children }: FormProps): JSX.Element {
  const running = useSignal(false);
  const failed = useSignal<unknown>(undefined);
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (running.value) return;
    running.value = true;
    failed.value = undefined;
    // The browser draws what is said now, before work that may keep it busy.
    await new Promise((resolve) => setTimeout(resolve, 30));
    try {
      await run();
    } catch (error) {
      failed.value = error;
    } finally {
      running.value = false;
    }
  };
  return (
    <form onSubmit={(event) => void submit(event)} noValidate>
      <h2 id={HEADING}>{title}</h2>
      {children}
      <div role="status">{running.value && busy !== undefined ? <p>{busy}</p> : null}</div>
      {failed.value === undefined ? null : <Trouble error={inWords(failed.value)} />}
      <div class="actions">
        <button type="submit" class="button" aria-disabled={running.value}>
          {act}
        </button>
        <button type="button" class="button quiet" onClick={close}>
          {running.value && busy !== undefined ? common.close : common.cancel}
        </button>
      </div>
    </form>
  );
}
