import type { Hex } from "@conun/sdk";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { parseAmount } from "../../core/amounts.ts";
import { research as t } from "../../text/economy/research.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import { Exact } from "../../wallet/exact.tsx";
import { Amount } from "./inputs.tsx";
import "./research.css";

interface GiveProps {
  /** The project; all of them if left out. */
  readonly to?: { readonly id: Hex; readonly name: string };
  readonly done: () => void;
}

/** Gives CON to one project, or to all. */
export function Give({ to, done }: GiveProps): JSX.Element {
  const typed = useSignal("");
  const open = useSignal(to === undefined);
  const amount = parseAmount(typed.value) ?? 0n;
  const title = to === undefined ? t.giveAllTitle : t.giveTitle(to.name);
  const give = () =>
    approve(
      { title, lines: [[t.gift, <Exact key="gift" amount={amount} />]], note: t.giftNote, act: t.give },
      async ({ client }) => (await import("@conun/sdk/economy")).donate(client, { id: to?.id, amount }),
    );
  if (!open.value) {
    return (
      <button
        type="button"
        class="button quiet small"
        onClick={() => {
          open.value = true;
        }}
      >
        {t.give}
      </button>
    );
  }
  return (
    <div class="give">
      <Amount label={t.amount} of={typed} />
      <Act
        label={to === undefined ? t.giveAll : t.give}
        disabled={amount === 0n}
        run={give}
        done={() => {
          typed.value = "";
          done();
        }}
      />
    </div>
  );
}
