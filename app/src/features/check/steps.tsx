import type { ComponentChildren, JSX } from "preact";
import { href } from "../../browser/place.ts";
import type { CellState } from "../../core/cells.ts";
import { bytes, duration, numberOf, shortNumber } from "../../core/format.ts";
import { Cell } from "../../parts/cells.tsx";
import { checkWords as t } from "../../text/check.ts";
import { language } from "../../text/language.ts";
import type { Asked, Checking } from "./check.ts";

function Step({
  state,
  name,
  children,
}: {
  readonly state: CellState;
  readonly name: string;
  readonly children?: ComponentChildren;
}): JSX.Element {
  return (
    <li class={state}>
      <Cell state={state} />
      <div>
        {name}
        <small>{children}</small>
      </div>
    </li>
  );
}

/** What is done to check a result, and how far it is. */
export function Steps({ asked, now }: { readonly asked: Asked; readonly now: Checking }): JSX.Element {
  const { task, name, work, found, seconds } = now;
  const isOn = [task, work, found, found].map((known) => known !== undefined);
  const at = isOn.indexOf(false);
  const stateOf = (step: number): CellState => (isOn[step] ? "done" : step === at ? "working" : "waiting");
  const steps = found?.result.steps ?? work?.steps;
  const many = steps === undefined ? "" : shortNumber(steps, language.value);
  return (
    <ol class="check-steps" aria-live="polite">
      <Step state={stateOf(0)} name={t.find}>
        {task === undefined ? null : (
          <>
            {t.found(numberOf(task))} <a href={href(`/job/${asked.jobId}`, { task: String(task) })}>{name || t.aJob}</a>
          </>
        )}
      </Step>
      <Step state={stateOf(1)} name={t.fetch}>
        {work && t.fetched(bytes(work.programBytes, language.value), bytes(work.inputBytes, language.value))}
      </Step>
      <Step state={stateOf(2)} name={t.compute}>
        {seconds !== undefined ? t.computed(many, duration(seconds, language.value)) : work && t.computing(many)}
      </Step>
      <Step state={found?.isEqual === false ? "wrong" : stateOf(3)} name={t.compare}>
        {found && (found.isEqual ? t.equal : t.different)}
      </Step>
    </ol>
  );
}
