import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { percent, wholeNumber } from "../../core/format.ts";
import { Con } from "../../parts/amount.tsx";
import { Facts } from "../../parts/page.tsx";
import { computeWords as t } from "../../text/compute.ts";
import { language } from "../../text/language.ts";
import "./compute.css";
import { Done } from "./done.tsx";
import { Night, type Tally } from "./night.tsx";
import { allowBattery, battery, canStayOn, onBattery } from "./power.ts";

interface DeviceProps extends Tally {
  readonly state: string;
  /** The state in words. */
  readonly now: ComponentChildren;
  readonly runs: boolean;
  readonly toggle: () => void;
  /** Leads to other ways to earn, once this one is closed. */
  readonly leave: (() => void) | undefined;
  /** Further amounts beside `earned`. */
  readonly amounts: readonly (readonly [name: string, wei: string | undefined])[];
  /** How it is paid. */
  readonly note: string;
}

/** A figure that has not arrived yet must not read as zero. */
const UNKNOWN = "–";
const amount = (wei: string | undefined): JSX.Element | string =>
  wei === undefined ? UNKNOWN : <Con wei={BigInt(wei)} />;

/** This device at work, with its owner's controls. */
export function Device(props: DeviceProps): JSX.Element {
  const { state, now, runs, toggle, leave, seeds, tasks, earned, amounts, note } = props;
  const night = useSignal(false);
  const charge = battery.value;
  return (
    <>
      <div class="device">
        <figure>
          <Done seeds={seeds} />
          <figcaption class="note">{t.flowerNote}</figcaption>
        </figure>
        <div>
          <p class="now" role="status" data-state={state}>
            {now}
          </p>
          <div class="actions">
            <button type="button" class="button" onClick={toggle}>
              {runs ? t.stop : t.start}
            </button>
            {runs ? (
              <button
                type="button"
                class="button quiet"
                onClick={() => {
                  night.value = true;
                }}
              >
                {t.night}
              </button>
            ) : null}
            {leave ? (
              <button type="button" class="button quiet" onClick={leave}>
                {t.others}
              </button>
            ) : null}
          </div>
          <Facts
            of={[
              [t.tasks, tasks === undefined ? UNKNOWN : wholeNumber(tasks, language.value)],
              [t.earned, amount(earned)],
              ...amounts.map(([name, wei]) => [name, amount(wei)] as const),
            ]}
          />
          <p class="note">{note}</p>
          <label class="choice">
            <input
              type="checkbox"
              checked={onBattery.value}
              onChange={(event) => allowBattery(event.currentTarget.checked)}
            />{" "}
            {t.onBattery}
            {charge === undefined ? null : <small> {t.charge(percent(charge.level, language.value))}</small>}
          </label>
          <p class="note">{canStayOn ? t.staysOn : t.goesOff}</p>
        </div>
      </div>
      {night.value ? (
        <Night
          of={props}
          leave={() => {
            night.value = false;
          }}
        />
      ) : null}
    </>
  );
}
