import type { JSX } from "preact";
import { language } from "../../text/language.ts";

/** An amount with the three digits that count. */
export const roughly = (value: number): string => value.toLocaleString(language.value, { maximumSignificantDigits: 3 });

/** CON of a day, or of an hour. */
export interface Bar {
  readonly name: string;
  readonly con: number;
}

/** Amounts side by side, the highest as high as there is room; a loss is a red line. */
export function Bars({ of: bars }: { readonly of: readonly Bar[] }): JSX.Element {
  const most = Math.max(0, ...bars.map(({ con }) => con));
  return (
    <ol class="bars">
      {bars.map(({ name, con }) => {
        const text = `${name}: ${roughly(con)} CON`;
        return (
          <li
            key={name}
            class={con < 0 ? "loss" : ""}
            title={text}
            style={{ "--share": String(con > 0 ? con / most : 0) }}
          >
            <span class="unseen">{text}</span>
          </li>
        );
      })}
    </ol>
  );
}
