import type { JSX } from "preact";
import type { RunStep } from "../../../../worker-node/src/page/owner-view.ts";
import { joinWords } from "../../text/machine-join.ts";
import { runWords as t } from "../../text/machine-run.ts";
import { Rests, Switches } from "./switches.tsx";

/** A machine that has joined a closed network with an invitation. */
export function Lab({ step, host }: { readonly step: RunStep; readonly host: string }): JSX.Element {
  const { running, paused, rests, withMachine } = step;
  return (
    <section class="setup">
      <div role="status">
        <h2>{running ? (paused ? t.isPaused : t.isOn) : t.isOff}</h2>
        <p>{joinWords.labLead(host)}</p>
      </div>
      {running ? (
        <p>
          {paused ? t.pausedLead : t.onLead} {withMachine ? t.startsWithMachine : t.endsWithMachine}
        </p>
      ) : null}
      {running && !paused && rests !== undefined ? <Rests isNow={rests.isNow} anywayUntil={rests.anywayUntil} /> : null}
      <Switches of={step} />
    </section>
  );
}
