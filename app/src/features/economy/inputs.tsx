import type { Signal } from "@preact/signals";
import type { JSX } from "preact";
import { useId } from "preact/hooks";
import { parseAmount } from "../../core/amounts.ts";
import { amountProblem } from "../../wallet/amount-field.tsx";
import "./economy.css";

interface TextProps {
  readonly label: string;
  readonly value: string;
  readonly set: (value: string) => void;
  readonly note?: string | undefined;
  /** Several lines may be typed. */
  readonly rows?: number;
  readonly type?: "text" | "date";
  /** Digits are typed: phones show them. */
  readonly numeric?: boolean;
}

/** A field to type into, with its label. */
export function Text({ label, value, set, note, rows, type = "text", numeric = false }: TextProps): JSX.Element {
  const id = useId();
  const shared = { id, value, "aria-describedby": note === undefined ? undefined : `${id}-note` };
  const typed = (event: { readonly currentTarget: { readonly value: string } }): void => set(event.currentTarget.value);
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {rows !== undefined ? (
        <textarea {...shared} rows={rows} onInput={typed} />
      ) : type === "date" ? (
        <input {...shared} type="date" onInput={typed} />
      ) : (
        <input {...shared} type="text" inputMode={numeric ? "decimal" : "text"} autocomplete="off" onInput={typed} />
      )}
      {note === undefined ? null : (
        <p class="note" id={`${id}-note`}>
          {note}
        </p>
      )}
    </div>
  );
}

/** The value and the setter of a field whose text a signal holds. */
export const held = (of: Signal<string>): Pick<TextProps, "value" | "set"> => ({
  value: of.value,
  set: (value) => {
    of.value = value;
  },
});

interface AmountProps {
  readonly label: string;
  readonly of: Signal<string>;
  /** Of the asset; those of CON if left out. */
  readonly decimals?: number | undefined;
}

/** A field for an amount, which says so where something else is typed. */
export function Amount({ label, of, decimals }: AmountProps): JSX.Element {
  const isWrong = of.value.trim() !== "" && !parseAmount(of.value, decimals);
  return <Text label={label} numeric note={isWrong ? amountProblem(of.value) : undefined} {...held(of)} />;
}

interface ChoiceProps {
  readonly label: string;
  readonly value: string;
  readonly options: readonly (readonly [value: string, name: string])[];
  readonly set: (value: string) => void;
}

/** One of several, with its label. */
export function Choice({ label, value, options, set }: ChoiceProps): JSX.Element {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <select id={id} value={value} onChange={(event) => set(event.currentTarget.value)}>
        {options.map(([one, name]) => (
          <option key={one} value={one}>
            {name}
          </option>
        ))}
      </select>
    </div>
  );
}
