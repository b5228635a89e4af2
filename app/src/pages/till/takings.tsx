import type { Till, TillStatus } from "@conun/sdk/pay";
import type { JSX } from "preact";
import { day } from "../../core/format.ts";
import { webAddress } from "../../core/pay.ts";
import { Kept } from "../../features/pay/kept.tsx";
import { Lines } from "../../features/pay/lines.tsx";
import { Money, moneyText } from "../../features/pay/money.tsx";
import { inPayWords } from "../../features/pay/task.tsx";
import { Account } from "../../parts/account.tsx";
import { Section } from "../../parts/page.tsx";
import { save } from "../../parts/save.ts";
import { language } from "../../text/language.ts";
import { payWords } from "../../text/pay/shared.ts";
import { tillWords as t } from "../../text/pay/till.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import { Form } from "../../wallet/form.tsx";
import { ask, type ModalProps } from "../../wallet/modal.tsx";
import { feeText } from "./approval.tsx";
import "./till.css";

interface Props {
  readonly till: Till;
  readonly status: TillStatus;
}

/** A look at the chain lasts 30 days: with fewer seconds than these left, the last one is a week old. */
const SOON = 23 * 86_400;

/** What a merchant must not overlook. */
export function Warnings({ till, status: { state, takings, collectBy, until } }: Props): JSX.Element | null {
  const date = (time: number): string => day(time, language.value);
  const left = until - Date.now() / 1000;
  const stale = left > SOON ? undefined : left > 0 ? t.staleSoon(date(until)) : t.stale;
  const warning = { closed: t.closed, ending: t.ending, open: stale }[state];
  return warning === undefined ? null : (
    <p class={`notice ${state === "closed" ? "stale" : "trouble"}`} role="alert">
      {warning} {takings === 0n ? null : t.collectBy(moneyText(takings, till.token), date(collectBy))}
    </p>
  );
}

const closeTill = (till: Till): Promise<undefined> =>
  ask(({ answer, close }: ModalProps<undefined>) => (
    <Form
      title={t.closeTill}
      act={t.closeTill}
      busy={payWords.waitingForChain}
      run={() => inPayWords(till.close()).then(() => answer(undefined))}
      close={close}
    >
      <p>{t.closeNote}</p>
    </Form>
  ));

/** What the till is owed and can still take, and what to do without its hub. */
export function Takings({ till, status: { state, takings, room } }: Props): JSX.Element {
  const { token, line } = till;
  const owed = [t.takings, <Money amount={takings} token={token} />] as const;
  const merchant = [t.merchant, <Account address={line.merchant} />] as const;
  const collect = (): Promise<bigint> =>
    approve({ title: t.collectTitle, lines: [owed, merchant], note: t.collectNote, act: t.collect }, ({ client }) =>
      inPayWords(till.collect(client)),
    );
  const keep = async (): Promise<void> => save([new Blob([`${await till.exportTakings()}\n`])], "takings.txt");
  return (
    <Section title={t.money}>
      <Lines
        of={[
          owed,
          [t.room, <Money amount={room} token={token} />],
          merchant,
          [payWords.hub, webAddress(till.hubUrl)?.host],
          [t.fee, feeText(line.feeBps)],
        ]}
      />
      <p class="note">{t.takingsNote}</p>
      <div class="actions till-acts">
        <Act kind="button quiet small" label={t.collectTitle} disabled={takings === 0n} run={collect} />
        <Act kind="button quiet small" label={t.saveTakings} disabled={takings === 0n} run={keep} />
        {state === "closed" ? null : <Act kind="button quiet small" label={t.closeTill} run={() => closeTill(till)} />}
      </div>
      <Kept ifCleared={t.ifCleared} />
    </Section>
  );
}
