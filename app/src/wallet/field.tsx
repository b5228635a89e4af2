import type { JSX } from "preact";
import { useMemo } from "preact/hooks";

export interface FieldProps {
  readonly label: string;
  readonly note?: string;
  /** What is wrong with what was typed. */
  readonly wrong?: string | undefined;
  readonly type?: "text" | "password";
  readonly value: string;
  readonly autocomplete?: "off" | "new-password" | "current-password";
  readonly inputMode?: "decimal" | "text";
  readonly onInput: (value: string) => void;
}

/** Preact's own ids begin anew in a dialog, where a label would then lead to a field of the page below. */
let fields = 0;

/** A line to type into, with what it is, what to know of it, and what is wrong with it. */
export function Field({
  label,
  note,
  wrong,
  type = "text",
  value,
  autocomplete = "off",
  ...input
}: FieldProps): JSX.Element {
  const id = useMemo(() => `field-${++fields}`, []);
  const told = [note === undefined ? "" : `${id}-note`, wrong === undefined ? "" : `${id}-wrong`].join(" ").trim();
  const attributes = {
    id,
    value,
    autocomplete,
    autocapitalize: "none",
    spellcheck: false,
    inputMode: input.inputMode ?? "text",
    "aria-invalid": wrong !== undefined,
    "aria-describedby": told === "" ? undefined : told,
    onInput: (event: { readonly currentTarget: HTMLInputElement }) => input.onInput(event.currentTarget.value),
  } as const;
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {type === "password" ? <input type="password" {...attributes} /> : <input type="text" {...attributes} />}
      {note === undefined ? null : (
        <p class="note" id={`${id}-note`}>
          {note}
        </p>
      )}
      {wrong === undefined ? null : (
        <p class="wrong" id={`${id}-wrong`} role="alert">
          {wrong}
        </p>
      )}
    </div>
  );
}
