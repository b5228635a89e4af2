import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { MachineReport } from "../../../../worker-node/src/page/machine-report.ts";
import type { AtRisk, RunStep } from "../../../../worker-node/src/page/owner-view.ts";
import { runWords as t } from "../../text/machine-run.ts";
import { setupWords } from "../../text/machine-setup.ts";
import { Cafe } from "./cafe.tsx";
import { Busy, Do } from "./controls.tsx";
import { Funds } from "./funds.tsx";
import { act } from "./owner.ts";
import { Stages } from "./stages.tsx";
import { PauseOrResume, Rests, Start } from "./switches.tsx";
import { conText, timeText } from "./told.ts";

/** Jobs that the page posts by itself on a local network, and the time between two. */
const PRACTICE = { most: 5, restMs: 20_000 } as const;

export const riskText = ({ con, backBy }: AtRisk): string =>
  backBy * 1000 <= Date.now() ? t.backAtOnce(conText(con)) : t.backBy(conText(con), timeText(backBy));

function switchOffText({ atRisk }: RunStep): string {
  if (atRisk === undefined) return t.offNow;
  return atRisk.safeAt === undefined
    ? t.onUntilFinal(conText(atRisk.con))
    : t.onUntil(conText(atRisk.con), timeText(atRisk.safeAt));
}

function Off({ step, isFirst }: { readonly step: RunStep; readonly isFirst: boolean }): JSX.Element {
  const { atRisk, cafe, funds, isLocal, withMachine } = step;
  if (funds?.staked === 0 && funds.bound === 0) return <p>{t.noStake}</p>;
  return (
    <>
      {isFirst ? <Stages at={3} /> : null}
      <h2>{isFirst ? t.ready : t.isOff}</h2>
      {atRisk === undefined ? null : <p class="notice trouble">{riskText(atRisk)}</p>}
      <p>
        {t.startLead} {step.rests === undefined ? "" : t.rests}
      </p>
      <Start withMachine={withMachine || (isFirst && (cafe !== undefined || !isLocal))} />
    </>
  );
}

/** @param isNewcomer Who waits at the machine for its first pay, and so keeps it from working. */
function On({ step, isNewcomer }: { readonly step: RunStep; readonly isNewcomer: boolean }): JSX.Element {
  const { atRisk, finishing = false, paused, rests, unpaid, withMachine } = step;
  const asks = useSignal(false);
  const toggle = (): void => {
    asks.value = !asks.value;
  };
  const until = rests?.anywayUntil;
  return (
    <>
      <h2>{paused ? t.isPaused : t.isOn}</h2>
      <p>
        {paused ? t.pausedLead : finishing ? t.finishingLead : t.onLead}{" "}
        {withMachine ? t.startsWithMachine : t.endsWithMachine} {unpaid === 0 ? "" : t.unpaid(unpaid)}
      </p>
      <p>{switchOffText(step)}</p>
      {rests === undefined || paused || finishing ? null : isNewcomer && rests.isNow && until === undefined ? (
        <div class="notice next">
          <p>
            <strong>{t.oneMoreStep}</strong> {t.restsNow} {t.computeNowLead}
          </p>
          <Do label={t.computeNow} request={{ act: "computeNow", on: true }} />
        </div>
      ) : (
        <Rests isNow={rests.isNow} anywayUntil={until} />
      )}
      {asks.value ? (
        <div class="notice stale" role="alert">
          <p>{atRisk === undefined ? t.stopSafely : `${riskText(atRisk)} ${t.finishInstead}`}</p>
          <div class="actions">
            {atRisk === undefined || finishing ? null : <Do label={t.finish} request={{ act: "finish" }} />}
            <Do label={t.stopNow} request={{ act: "stop" }} />
            <button type="button" class="button quiet" onClick={toggle}>
              {t.goOn}
            </button>
          </div>
        </div>
      ) : (
        <div class="actions">
          <PauseOrResume paused={paused || finishing} />
          <button type="button" class="button quiet" onClick={toggle}>
            {t.stop}
          </button>
        </div>
      )}
      <Busy with="stop" text={t.stopping} />
    </>
  );
}

/** On a local network nobody else has work for a newcomer: the page posts some, until the first pay has come. */
function Practice({ isDue }: { readonly isDue: boolean }): JSX.Element {
  const posted = useRef({ times: 0, at: 0 });
  // Each view draws this anew, which is often enough.
  useEffect(() => {
    const { times, at } = posted.current;
    if (!isDue || times >= PRACTICE.most || Date.now() - at < PRACTICE.restMs) return;
    posted.current = { times: times + 1, at: Date.now() };
    void act({ act: "practise" }).then(() => {
      posted.current.at = Date.now();
    });
  });
  return (
    <>
      <p class="note practice">
        {t.practiceLead} <Do kind="plain" label={t.practise} request={{ act: "practise" }} />
      </p>
      <Busy with="practise" text={t.practising} />
    </>
  );
}

/** A machine that was set up: its switches, then `children`, then its seats and its money. */
export function Run({
  step,
  machine,
  settings,
  children,
}: {
  readonly step: RunStep;
  readonly machine: MachineReport | undefined;
  readonly settings: ComponentChildren;
  readonly children: ComponentChildren;
}): JSX.Element {
  const { cafe, funds, isLocal, isNew, mayChange, running, wantsPractice } = step;
  const paid = machine?.earned?.paid;
  const isFirst = isNew && !running && !step.hasRun;
  return (
    <>
      <section class="setup">
        {isNew && paid ? (
          <p class="notice first" role="status">
            <strong>{t.first}</strong>
          </p>
        ) : null}
        {running ? <On step={step} isNewcomer={isNew && !paid} /> : <Off step={step} isFirst={isFirst} />}
        {running && isLocal && funds?.staked ? <Practice isDue={wantsPractice && paid === 0} /> : null}
        {mayChange && !isFirst ? (
          <p class="way-back">
            <Do kind="plain" label={setupWords.back} request={{ act: "back" }} />
          </p>
        ) : null}
      </section>
      {cafe === undefined || isFirst ? null : <Cafe cafe={cafe} />}
      {isFirst ? null : children}
      {settings}
      <Funds of={funds} app={step.app} running={running} />
    </>
  );
}
