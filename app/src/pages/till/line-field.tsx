import type { Signal } from "@preact/signals";
import type { JSX } from "preact";
import { tillWords as t } from "../../text/pay/till.ts";
import { Field } from "../../wallet/field.tsx";

interface LineFieldProps {
  readonly label: string;
  readonly note?: string;
  readonly text: Signal<string>;
  /** The most that fits into an order's code, in UTF-8. */
  readonly bytes: number;
}

/** A field for a text that goes into an order. It states its limit, and says when the text exceeds it. */
export function LineField({ label, note = "", text, bytes }: LineFieldProps): JSX.Element {
  const isLong = new TextEncoder().encode(text.value.trim()).length > bytes;
  return (
    <Field
      label={label}
      note={`${note} ${t.longest(bytes)}`.trim()}
      wrong={isLong ? t.tooLong : undefined}
      value={text.value}
      onInput={(value) => (text.value = value)}
    />
  );
}
