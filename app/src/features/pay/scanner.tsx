import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { payWords as t } from "../../text/pay/shared.ts";
import { Field } from "../../wallet/field.tsx";
import { Camera } from "./camera.tsx";
import "./pay.css";

/** Milliseconds within which a scanner types its next sign, and the signs that every code has. */
const TYPING_MS = 1_000;
const SHORTEST = 40;

/** Takes what is pasted, or typed by a scanner, while no field has the focus: with it a tablet's keyboard would hide the page. */
function useKeys(onCode: (text: string) => void): void {
  const told = useRef(onCode);
  told.current = onCode;
  useEffect(() => {
    const over = new AbortController();
    const isOurs = ({ target }: Event): boolean => !(target as Element).closest?.("input, textarea, select, dialog");
    let [typed, last] = ["", 0];
    const onKey = (event: KeyboardEvent): void => {
      if (!isOurs(event)) return;
      if (event.timeStamp - last > TYPING_MS) typed = "";
      last = event.timeStamp;
      if (event.key.length === 1) typed += event.key;
      if (event.key !== "Enter" || typed.length < SHORTEST) return;
      // Else it would press the button that has the focus.
      event.preventDefault();
      told.current(typed);
      typed = "";
    };
    const onPaste = (event: ClipboardEvent): void => {
      const text = event.clipboardData?.getData("text") ?? "";
      if (isOurs(event) && text.length >= SHORTEST) told.current(text.trim());
    };
    addEventListener("keydown", onKey, { signal: over.signal });
    document.addEventListener("paste", onPaste, { signal: over.signal });
    return () => over.abort();
  }, []);
}

export interface ScannerProps {
  /** What the camera's button says. */
  readonly label: string;
  readonly isMain?: boolean;
  readonly onCode: (text: string) => void;
}

/** Reads a code: by the camera, from a scanner that types, or pasted. */
export function Scanner({ label, isMain = false, onCode }: ScannerProps): JSX.Element {
  const camera = useSignal<"off" | "on" | "refused">("off");
  const typed = useSignal("");
  const take = (text: string): void => {
    camera.value = "off";
    typed.value = "";
    if (text.trim() !== "") onCode(text.trim());
  };
  useKeys(take);
  const submit = (event: Event): void => {
    event.preventDefault();
    take(typed.value);
  };
  const isOn = camera.value === "on";
  return (
    <div class="pay-scanner">
      {isOn ? <Camera onCode={take} onRefused={() => (camera.value = "refused")} /> : null}
      <button
        type="button"
        class={isMain && !isOn ? "button" : "button quiet"}
        onClick={() => (camera.value = isOn ? "off" : "on")}
      >
        {isOn ? t.cameraOff : label}
      </button>
      {camera.value === "refused" ? (
        <p class="wrong" role="alert">
          {t.noCamera}
        </p>
      ) : null}
      <form onSubmit={submit}>
        <Field label={t.paste} value={typed.value} onInput={(text) => (typed.value = text)} />
        <button type="submit" class="button quiet">
          {t.read}
        </button>
      </form>
    </div>
  );
}
