import { TEXT_BYTES } from "@conun/sdk/internal/pay";
import type { Till } from "@conun/sdk/pay";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useId } from "preact/hooks";
import { go } from "../../browser/place.ts";
import { KEYS, pressed } from "../../core/pay.ts";
import { tokenName, typedAmount } from "../../features/pay/money.tsx";
import { Problem, useTask } from "../../features/pay/task.tsx";
import { payWords } from "../../text/pay/shared.ts";
import { tillWords as t } from "../../text/pay/till.ts";
import { LineField } from "./line-field.tsx";
import { showStanding } from "./standing.tsx";
import "./till.css";

/** Amount and text of the next order. */
export function Keypad({ till }: { readonly till: Till }): JSX.Element {
  const [typed, text] = [useSignal(""), useSignal("")];
  const task = useTask();
  const id = useId();
  const order = (standing: boolean) =>
    till.order({ amount: typedAmount(typed.value, till.token), text: text.value.trim(), standing });
  const charge = (event: Event): void => {
    event.preventDefault();
    // In the address, so that it is still there after the page was loaded again.
    task.run(async () => go("/till", { order: (await order(false)).code }, true));
  };
  return (
    <form class="keypad" onSubmit={charge}>
      <div class="field">
        <label for={id}>
          {payWords.amount} · {tokenName(till.token)}
        </label>
        <input
          id={id}
          type="text"
          inputMode="none"
          autocomplete="off"
          placeholder="0"
          value={typed.value}
          onInput={(event) => (typed.value = event.currentTarget.value)}
        />
      </div>
      <div class="keys">
        {KEYS.map((key) => (
          <button
            key={key}
            type="button"
            aria-label={key === "⌫" ? t.erase : key}
            onClick={() => (typed.value = pressed(typed.value, key))}
          >
            {key}
          </button>
        ))}
      </div>
      <LineField label={t.forWhat} text={text} bytes={TEXT_BYTES} />
      <Problem error={task.failed} />
      <button type="submit" class="button" aria-disabled={task.busy}>
        {task.busy ? t.askingForCover : t.charge}
      </button>
      <button
        type="button"
        class="plain"
        onClick={() => task.run(async () => void showStanding(till, await order(true)))}
      >
        {t.makeLink}
      </button>
    </form>
  );
}
