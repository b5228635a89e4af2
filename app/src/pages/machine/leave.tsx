import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { joinWords as t } from "../../text/machine-join.ts";
import { Busy, Do } from "./controls.tsx";

/** Leaves a fleet, after the owner has read `note` and confirmed. */
export function Leave({ label, note }: { readonly label: string; readonly note: string }): JSX.Element {
  const asks = useSignal(false);
  const toggle = (): void => {
    asks.value = !asks.value;
  };
  if (!asks.value) {
    return (
      <p class="way-back">
        <button type="button" class="plain" onClick={toggle}>
          {label}
        </button>
      </p>
    );
  }
  return (
    <div class="notice stale" role="alert">
      <p class="whole">{note}</p>
      <div class="actions">
        <Do label={t.leaveNow} request={{ act: "leave" }} />
        <button type="button" class="button quiet" onClick={toggle}>
          {t.cancel}
        </button>
      </div>
      <Busy with="leave" />
    </div>
  );
}
