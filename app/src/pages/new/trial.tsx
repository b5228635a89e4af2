import type { ComponentChildren, JSX } from "preact";
import { bytes, numberOf, shortNumber, wholeNumber } from "../../core/format.ts";
import { faceOf, Picture } from "../../parts/picture.tsx";
import { language } from "../../text/language.ts";
import { newWords as t } from "../../text/new.ts";
import type { Desk, Trial } from "./desk.ts";
import type { Tried } from "./messages.ts";
import { LANGUAGES, ProblemNote } from "./problem.tsx";

/** Pieces of a picture that are drawn before they are there. */
const MOST_PIECES = 400;

const size = (value: number): string => bytes(value, language.value);
const number = (value: number): string => wholeNumber(value, language.value);

function Face({ of }: { readonly of: Tried }): JSX.Element {
  const face = faceOf(of);
  if (face === undefined) return <span class="note">{t.printedNothing}</span>;
  if (face.kind === "picture") return <Picture bytes={face.bytes} type={face.type} label={t.task(numberOf(of.task))} />;
  return face.kind === "data" ? <span>{t.data_bytes(size(face.bytes.length))}</span> : <pre>{face.text.trimEnd()}</pre>;
}

/** The first pieces of a picture, where they will be in the whole. */
function Pieces({ tried, count, columns }: { tried: readonly Tried[]; count: number; columns: number }): JSX.Element {
  const done = new Map(tried.map((one) => [one.task, one]));
  return (
    <div class="pieces" style={{ "--columns": columns }}>
      {Array.from({ length: Math.min(count, MOST_PIECES) }, (_, task) => {
        const one = done.get(task);
        return <div key={task}>{one === undefined ? null : <Face of={one} />}</div>;
      })}
    </div>
  );
}

function Results({ trial, columns }: { readonly trial: Trial; readonly columns: number | undefined }): JSX.Element {
  const { tried, seen } = trial;
  const well = tried.filter(({ ending }) => ending === "well");
  const isPictures = well.length > 0 && well.every((one) => faceOf(one)?.kind === "picture");
  if (isPictures && columns !== undefined) return <Pieces tried={well} count={seen?.count ?? 0} columns={columns} />;
  return (
    <ul class={isPictures ? "tried pictures" : "tried"}>
      {well.map((one) => (
        <li key={one.task}>
          {seen === undefined || seen.first.length === 0 ? null : <code>{seen.first[one.task] ?? t.largest}</code>}
          <Face of={one} />
        </li>
      ))}
    </ul>
  );
}

/** The machine's word for a task that ran longer than is tried. */
const TOO_LONG = "outOfSteps";

const trapWords = (trap: string): string =>
  trap === "unreachable" || trap === "stackOverflow" || trap === "outputLimit" || trap === "memoryLimit"
    ? t[trap]
    : t.fault;

/** A task that failed: what it said, in which line, and what to do about it. */
function Failure({ of: { failure, missing, log, code, trap } }: { readonly of: Tried }): JSX.Element {
  const line = failure?.line;
  return (
    <div class="notice trouble" role="alert">
      <p>
        <strong>{line === undefined ? t.failed : t.failedIn(number(line))}</strong>
      </p>
      {failure === undefined ? null : <code>{failure.message}</code>}
      <p>
        {trap === undefined ? (failure === undefined ? t.exit(String(code)) : "") : trapWords(trap)}{" "}
        {missing === undefined ? "" : t[missing]} {t.nothingPaid}
      </p>
      {log.trim().includes("\n") ? (
        <details>
          <summary>{t.details}</summary>
          <pre>{log}</pre>
        </details>
      ) : null}
    </div>
  );
}

function note({ state, language: engine, mostSteps = 0n, tried, seen }: Trial): ComponentChildren {
  if (state === "engine") return t.engine(LANGUAGES[engine ?? "javascript"]);
  if (state === "making") return t.making;
  if (state === "running") return t.running;
  if (state === "long") return t.long(shortNumber(mostSteps, language.value));
  return state === "done" && tried.length > 0 ? t.triedNote(number(tried.length), number(seen?.count ?? 0)) : "";
}

/** The first tasks, computed in this browser: what they give is seen before anything is paid. */
export function TrialPart({ desk }: { readonly desk: Desk }): JSX.Element {
  const trial = desk.trial.value;
  const failed = trial.tried.find(({ ending, trap }) => ending !== "well" && trap !== TOO_LONG);
  const isBusy = trial.state !== "done" && trial.state !== "failed";
  return (
    <section aria-labelledby="new-tried" aria-busy={isBusy}>
      <h2 id="new-tried">{t.tried}</h2>
      <p class="note" role="status">
        {note(trial)}
      </p>
      {trial.problem === undefined ? null : (
        <ProblemNote of={trial.problem} name={desk.draft.value?.program.name ?? ""} retry={() => desk.retry()} />
      )}
      {failed === undefined ? null : <Failure of={failed} />}
      <Results trial={trial} columns={desk.draft.value?.columns} />
    </section>
  );
}
