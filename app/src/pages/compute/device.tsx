import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { percent, shortHex, wholeNumber } from "../../core/format.ts";
import { remembered } from "../../data/remembered.ts";
import { go, href } from "../../frame/place.ts";
import { Mark } from "../../parts/account.tsx";
import { Con } from "../../parts/amount.tsx";
import { Facts, Page } from "../../parts/page.tsx";
import { computeWords as t } from "../../text/compute.ts";
import { language } from "../../text/language.ts";
import { Done } from "./done.tsx";
import { Helper } from "./helper.ts";
import { Night } from "./night.tsx";
import { allowBattery, battery, canStayOn, hold, onBattery } from "./power.ts";

/** What goes on, in a line. */
function Now({ of: { state, task, refusal } }: { readonly of: Helper }): JSX.Element | string {
  const job = task.value?.job;
  switch (state.value) {
    case "computing":
      if (job === undefined) return t.waiting;
      return (
        <>
          {t.computing}{" "}
          <a class="account" href={href(`/job/${job}`)}>
            <Mark address={job} />
            <code>{shortHex(job)}</code>
          </a>
        </>
      );
    case "held":
      return t[hold.value ?? "waiting"];
    case "refused":
      return refusal.value === 401 ? t.code : refusal.value === 410 ? t.dropped : t.nobody;
    default:
      return t[state.value];
  }
}

/** This device at work for the worker whose code was scanned. */
export function Device({ token }: { readonly token: string }): JSX.Element {
  const helper = useMemo(() => new Helper(token), [token]);
  const night = useSignal(false);
  useEffect(() => {
    // Whoever started it once finds it at work after the page was loaded again.
    if (remembered.get("computes") === token) helper.start();
    return () => helper.stop();
  }, [helper]);
  const toggle = (): void => {
    remembered.set("computes", runs ? "" : token);
    if (runs) helper.stop();
    else helper.start();
  };
  const forget = (): void => {
    remembered.set("join", "");
    go("/earn", {}, true);
  };
  const { seeds, standing, state } = helper;
  const runs = state.value !== "off" && state.value !== "refused";
  const { tasks = 0, earned = "0", awaited = "0" } = standing.value ?? {};
  const charge = battery.value;
  return (
    <Page title={t.title} lead={t.lead}>
      <div class="device">
        <figure>
          <Done seeds={seeds.value} />
          <figcaption class="note">{t.flowerNote}</figcaption>
        </figure>
        <div>
          <p class="now" role="status" data-state={state.value}>
            <Now of={helper} />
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
            {state.value === "refused" ? (
              <button type="button" class="button quiet" onClick={forget}>
                {t.others}
              </button>
            ) : null}
          </div>
          <Facts
            of={[
              [t.tasks, wholeNumber(tasks, language.value)],
              [t.earned, <Con key="earned" wei={BigInt(earned)} />],
              [t.awaited, <Con key="awaited" wei={BigInt(awaited)} />],
            ]}
          />
          <p class="note">{t.earnedNote}</p>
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
          helper={helper}
          leave={() => {
            night.value = false;
          }}
        />
      ) : null}
    </Page>
  );
}
