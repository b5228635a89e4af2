import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { Seed } from "../../core/compute.ts";
import { wholeNumber } from "../../core/format.ts";
import { Con } from "../../parts/amount.tsx";
import { computeWords as t } from "../../text/compute.ts";
import { language } from "../../text/language.ts";
import { Done } from "./done.tsx";

/** What this device has done. Figures are undefined until they are known. */
export interface Tally {
  readonly seeds: readonly Seed[];
  readonly tasks: number | undefined;
  /** Wei as decimal text. */
  readonly earned: string | undefined;
}

/** A dark screen for a device that computes while people sleep. It keeps on moving a little, and spares the display. */
export function Night({ of, leave }: { readonly of: Tally; readonly leave: () => void }): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    const element = dialog.current;
    element?.showModal();
    // Not every browser fills the screen; it is dark all the same.
    void element?.requestFullscreen?.().catch(() => undefined);
    return () => {
      if (document.fullscreenElement !== null) void document.exitFullscreen();
    };
  }, []);
  const { seeds, tasks = 0, earned = 0 } = of;
  return (
    <dialog ref={dialog} class="night" aria-label={t.night} onClose={leave}>
      <button type="button" onClick={() => dialog.current?.close()}>
        <Done seeds={seeds} dim />
        <span>
          {wholeNumber(tasks, language.value)} · <Con wei={BigInt(earned)} bare />
        </span>
        <small>{t.leaveNight}</small>
      </button>
    </dialog>
  );
}
