import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import type { SeatStep } from "../../../../worker-node/src/page/owner-view.ts";
import { runWords as t } from "../../text/machine-run.ts";
import { Ask, Do, Picked, Tick, Typed } from "./controls.tsx";
import { Reason } from "./reason.tsx";
import { PauseOrResume, Start } from "./run.tsx";

/** Takes the line of a café's main machine. */
export function Join(): JSX.Element {
  const [line, withMachine] = [useSignal(""), useSignal(true)];
  const request = { act: "join", line: line.value.slice(0, 2000), withMachine: withMachine.value } as const;
  return (
    <Ask label={t.join} request={request} isReady={line.value.trim() !== ""} busy={t.starting}>
      <Typed label={t.line} note={t.lineNote} into={line} />
      <Picked label={t.lineFile} into={line} />
      <Tick label={t.withMachine} into={withMachine} />
    </Ask>
  );
}

/** A machine that computes for another. */
export function Seat({ step: { hub, running, withMachine, paused, state } }: { readonly step: SeatStep }): JSX.Element {
  return (
    <section class="setup">
      <h2>{t.isSeat(hub)}</h2>
      <p class="note">{t.seatLead}</p>
      <p role="status">
        {state === undefined ? t.isOff : <Reason of={{ code: state.code, what: state.text, todo: "" }} />}
      </p>
      {running ? (
        <div class="actions">
          <PauseOrResume paused={paused} />
          <Do kind="button quiet" label={t.stop} request={{ act: "stop" }} />
        </div>
      ) : (
        <Start withMachine={withMachine} />
      )}
      <details open={state?.code === "wrong-code"}>
        <summary>{t.otherLine}</summary>
        <Join />
      </details>
      <p class="way-back">
        <Do kind="plain" label={t.leave} request={{ act: "leave" }} />
      </p>
    </section>
  );
}
