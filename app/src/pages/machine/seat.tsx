import { signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { SeatStep } from "../../../../worker-node/src/page/owner-view.ts";
import { runWords as t } from "../../text/machine-run.ts";
import { setupWords } from "../../text/machine-setup.ts";
import { Ask, Do, Picked, Tick, Typed } from "./controls.tsx";
import { Reason } from "./reason.tsx";
import { PauseOrResume, Start } from "./run.tsx";

/** What was typed stays until it has worked, so that a slip can be mended; then no customer is to read it. */
const line = signal("");

/** Takes the line of a café's main machine. */
export function Join(): JSX.Element {
  const withMachine = useSignal(true);
  const request = { act: "join", line: line.value.slice(0, 2000), withMachine: withMachine.value } as const;
  return (
    <Ask label={t.join} request={request} isReady={line.value.trim() !== ""} busy={t.starting}>
      <Typed label={t.line} note={t.lineNote} into={line} />
      <Picked label={t.lineFile} into={line} />
      <Tick label={t.withMachine} into={withMachine} />
    </Ask>
  );
}

type Link = "off" | "seeks" | "fails" | "joined";

function linkOf({ state }: SeatStep): Link {
  if (state === undefined) return "off";
  if (state.code === "seeks-hub") return "seeks";
  return state.code === "wrong-code" || state.code === "no-hub" ? "fails" : "joined";
}

/** Connected or not, before all else. */
function Linked({ step }: { readonly step: SeatStep }): JSX.Element {
  const { hub, state } = step;
  const link = linkOf(step);
  if (state === undefined || link === "seeks") {
    return (
      <div class="notice stale unjoined">
        <h2>{link === "seeks" ? t.seeksHub : t.notJoined}</h2>
        <p>{link === "seeks" ? t.hubAt(hub) : t.isOff}</p>
      </div>
    );
  }
  if (link === "joined") {
    return (
      <div class="notice joined">
        <h2>{t.joined}</h2>
        <p>
          <Reason of={{ code: state.code, what: state.text, todo: "" }} />
        </p>
        <p>{t.seatLead}</p>
      </div>
    );
  }
  return (
    <div class="notice trouble unjoined">
      <h2>{t.notJoined}</h2>
      <p>{state.code === "wrong-code" ? t.wrongLine : t.noHub(hub)}</p>
      <details>
        <summary>{setupWords.details}</summary>
        <p lang="en">{state.text}</p>
      </details>
    </div>
  );
}

/** A machine that computes for another. */
export function Seat({ step }: { readonly step: SeatStep }): JSX.Element {
  const { running, withMachine, paused } = step;
  const link = linkOf(step);
  useEffect(() => {
    if (link === "joined") line.value = "";
  }, [link]);
  return (
    <section class="setup">
      <div role="status">
        <Linked step={step} />
      </div>
      {link === "fails" ? <Join /> : null}
      {running ? (
        <div class="actions">
          <PauseOrResume paused={paused} />
          <Do kind="button quiet" label={t.stop} request={{ act: "stop" }} />
        </div>
      ) : (
        <Start withMachine={withMachine} />
      )}
      {link === "fails" ? null : (
        <details>
          <summary>{t.otherLine}</summary>
          <Join />
        </details>
      )}
      <p class="way-back">
        <Do kind="plain" label={t.leave} request={{ act: "leave" }} />
      </p>
    </section>
  );
}
