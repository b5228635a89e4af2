import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { bytes, wholeNumber } from "../../core/format.ts";
import {
  type Brought,
  INPUT_KINDS,
  type InputKind,
  type Inputs,
  inputsOfKind,
  isText,
  textKindOf,
} from "../../core/new-draft.ts";
import { language } from "../../text/language.ts";
import { newWords as t } from "../../text/new.ts";
import type { Desk } from "./desk.ts";
import { Overwritten, Pick, sizeOf } from "./files.tsx";
import { TablePart } from "./table.tsx";

const NAMES = {
  numbers: "numbers",
  lines: "lines",
  table: "tableRows",
  files: "filesKind",
  nothing: "nothing",
} as const;

/** Dropped or chosen files as inputs: one text by its lines or rows, else each file by itself. */
export function inputsFrom(files: readonly Brought[], isMany: boolean): Inputs {
  const [only] = files;
  if (isMany || only === undefined || !isText(only.path)) return { from: "files", files };
  return { from: textKindOf(only.path), text: only.content, name: only.path };
}

function Numbers({ desk, inputs }: { desk: Desk; inputs: Extract<Inputs, { from: "numbers" }> }): JSX.Element {
  const field = (name: "first" | "last"): JSX.Element => (
    <label>
      {t[name]}
      <input
        type="number"
        inputMode="numeric"
        value={inputs[name]}
        onInput={({ currentTarget: { valueAsNumber: value } }) => {
          if (Number.isSafeInteger(value)) desk.change({ inputs: { ...inputs, [name]: value } });
        }}
        onBlur={({ currentTarget }) => {
          currentTarget.value = String(inputs[name]); // what counts, where it was left empty
        }}
      />
    </label>
  );
  return (
    <div class="new-range">
      {field("first")}
      {field("last")}
    </div>
  );
}

function Text({ desk, inputs }: { desk: Desk; inputs: Extract<Inputs, { text: unknown }> }): JSX.Element {
  const { from, text, name } = inputs;
  const take = ([file]: readonly Brought[]): void => {
    if (file !== undefined) desk.change({ inputs: { from, text: file.content, name: file.path } });
  };
  return (
    <div class="field">
      <label for="new-text">{from === "lines" ? t.linesLabel : t.rowsLabel}</label>
      {typeof text === "string" ? (
        <textarea
          id="new-text"
          class="mono"
          wrap="off"
          value={text}
          onInput={({ currentTarget }) => desk.change({ inputs: { ...inputs, text: currentTarget.value } })}
        />
      ) : (
        <div class="new-file" id="new-text">
          <strong>{name}</strong>
          <span>{bytes(text.size, language.value)}</span>
          <button type="button" class="plain" onClick={() => desk.change({ inputs: { from, text: "" } })}>
            {t.remove}
          </button>
        </div>
      )}
      <div>
        <Pick label={t.fromFile} accept=".txt,.csv,.tsv,text/*" take={take} />
      </div>
    </div>
  );
}

function Files({ desk, inputs }: { desk: Desk; inputs: Extract<Inputs, { from: "files" }> }): JSX.Element {
  const { files } = inputs;
  const take = (more: readonly Brought[]): void => desk.addFiles("inputs", more);
  return (
    <div class="new-file">
      {files.length === 0 ? null : (
        <>
          <strong>{files.length === 1 ? files[0]?.path : sizeOf(files)[0]}</strong>
          <span>{sizeOf(files)[1]}</span>
        </>
      )}
      <Pick label={t.addFiles} what="several" take={take} />
      <Pick label={t.addFolder} what="folder" take={take} />
      {files.length === 0 ? null : (
        <button type="button" class="plain" onClick={() => desk.change({ inputs: { from: "files", files: [] } })}>
          {t.remove}
        </button>
      )}
    </div>
  );
}

function Seen({ desk }: { readonly desk: Desk }): JSX.Element | null {
  const { seen, state, problem } = desk.trial.value;
  if (seen === undefined || (state === "failed" && problem?.problem === "noText")) return null;
  if (seen.count === 0) return <p class="new-seen">{t.noTasks}</p>;
  return (
    <p class="new-seen">
      <strong>{t.tasks(seen.count, wholeNumber(seen.count, language.value))}</strong>{" "}
      {seen.first[0] === undefined ? null : (
        <>
          {t.firstGets} <code>{seen.first[0]}</code>
        </>
      )}
    </p>
  );
}

/** What tasks are made of, and how many that makes. */
export function InputsPart({ desk }: { readonly desk: Desk }): JSX.Element | null {
  const left = useRef(new Map<InputKind, Inputs>());
  const inputs = desk.draft.value?.inputs;
  if (inputs === undefined) return null;
  const choose = (kind: InputKind): void => {
    left.current.set(inputs.from, inputs);
    desk.change({ inputs: inputsOfKind(kind, inputs, left.current) });
  };
  return (
    <section class="section" aria-labelledby="new-on" data-drop="inputs">
      <h2 id="new-on">{t.on}</h2>
      <p class="note">{t.onNote}</p>
      <div class="choices" role="radiogroup" aria-labelledby="new-on">
        {INPUT_KINDS.map((kind) => (
          <label key={kind}>
            <input type="radio" name="inputs" checked={inputs.from === kind} onChange={() => choose(kind)} />
            <span>{t[NAMES[kind]]}</span>
          </label>
        ))}
      </div>
      {inputs.from === "numbers" ? <Numbers desk={desk} inputs={inputs} /> : null}
      {inputs.from === "lines" || inputs.from === "table" ? <Text desk={desk} inputs={inputs} /> : null}
      {inputs.from === "files" ? <Files desk={desk} inputs={inputs} /> : null}
      {inputs.from === "nothing" ? <p class="note">{t.nothingNote}</p> : null}
      <Overwritten desk={desk} part="inputs" />
      <Seen desk={desk} />
      {inputs.from === "table" ? <TablePart desk={desk} inputs={inputs} /> : null}
    </section>
  );
}
