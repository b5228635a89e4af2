import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import type { SeatStep } from "../../../../worker-node/src/page/owner-view.ts";
import { runWords as t } from "../../text/machine-run.ts";
import { Ask, Busy, Do, Tick } from "./controls.tsx";
import { timeText } from "./told.ts";

export function Start({ withMachine }: { readonly withMachine: boolean }): JSX.Element {
  const wanted = useSignal(withMachine);
  return (
    <Ask label={t.start} request={{ act: "start", withMachine: wanted.value }} busy={t.starting}>
      <Tick label={t.withMachine} into={wanted} />
    </Ask>
  );
}

export function PauseOrResume({ paused }: { readonly paused: boolean }): JSX.Element {
  return paused ? (
    <Do label={t.resume} request={{ act: "resume" }} />
  ) : (
    <Do kind="button quiet" label={t.pause} request={{ act: "pause" }} />
  );
}

/** Start, pause and stop, for a machine whose owner has no stake to lose. */
export function Switches({
  of: { running, paused, withMachine },
}: {
  readonly of: Pick<SeatStep, "running" | "paused" | "withMachine">;
}): JSX.Element {
  if (!running) return <Start withMachine={withMachine} />;
  return (
    <>
      <div class="actions">
        <PauseOrResume paused={paused} />
        <Do kind="button quiet" label={t.stop} request={{ act: "stop" }} />
      </div>
      <Busy with="stop" text={t.stopping} />
    </>
  );
}

/** Says that it follows its schedule, and offers to compute all the same. */
export function Rests({
  isNow = false,
  anywayUntil,
}: {
  readonly isNow?: boolean;
  readonly anywayUntil: number | undefined;
}): JSX.Element {
  const waits = anywayUntil === undefined;
  return (
    <p>
      {waits ? (isNow ? t.restsNow : t.rests) : t.computesUntil(timeText(anywayUntil))}{" "}
      <Do kind="plain" label={waits ? t.computeNow : t.restAgain} request={{ act: "computeNow", on: waits }} />
    </p>
  );
}
