import type { JSX } from "preact";
import { bytes } from "../../core/format.ts";
import { type Brought, isProgram, isScript, programFrom } from "../../core/new-draft.ts";
import { language } from "../../text/language.ts";
import { newWords as t } from "../../text/new.ts";
import type { Desk } from "./desk.ts";
import { Editor } from "./editor.tsx";
import { Overwritten, Pick, sizeOf } from "./files.tsx";

const ACCEPTED = ".wasm,.js,.mjs,.cjs,.ts,.mts,.cts,.py,.rb";
const BEGINNING = `const input = require("fs").readFileSync(0, "utf8");\nconsole.log(input);\n`;

/** Takes a file as the program, if it can be one. */
export async function takeProgram(desk: Desk, file: Brought): Promise<void> {
  const name = file.path.split("/").at(-1) ?? file.path;
  desk.refused.value = isProgram(name) ? undefined : name;
  if (!isProgram(name)) return;
  const program = await programFrom(new File([file.content], name));
  desk.replace({ program, title: name, columns: undefined });
}

function Data({ desk }: { readonly desk: Desk }): JSX.Element {
  const data = desk.draft.value?.data ?? [];
  const add = (files: readonly Brought[]): void => desk.addFiles("data", files);
  return (
    <div class="new-data" data-drop="data">
      <h3>{t.data}</h3>
      <p class="note">{data.length === 0 ? t.dataNone : t.dataNote(...sizeOf(data))}</p>
      <div class="actions">
        <Pick label={t.addFiles} what="several" take={add} />
        <Pick label={t.addFolder} what="folder" take={add} />
        {data.length === 0 ? null : (
          <button type="button" class="plain" onClick={() => desk.change({ data: [] })}>
            {t.remove}
          </button>
        )}
      </div>
      <Overwritten desk={desk} part="data" />
    </div>
  );
}

/** What is to run: a script that is written here, or a file; and the files that it reads. */
export function ProgramPart({ desk }: { readonly desk: Desk }): JSX.Element {
  const program = desk.draft.value?.program;
  const wrong = desk.trial.value.tried.find(({ failure }) => failure !== undefined)?.failure?.line;
  const choose = (
    <Pick label={t.choose} accept={ACCEPTED} take={([file]) => void (file && takeProgram(desk, file))} strong />
  );
  return (
    <section class="section" aria-labelledby="new-what">
      <div class="new-head">
        <h2 id="new-what">{t.what}</h2>
        {choose}
      </div>
      <p class="note">{t.orDrop}</p>
      {desk.refused.value === undefined ? null : (
        <p class="notice trouble" role="alert">
          {t.notRunnable(desk.refused.value)}
        </p>
      )}
      {program === undefined ? null : typeof program.content === "string" ? (
        <>
          <input
            class="file-name"
            aria-label={t.nameOf}
            value={program.name}
            spellcheck={false}
            onChange={({ currentTarget }) => {
              const name = currentTarget.value.trim().replace(/[/\\]/g, "");
              if (isScript(name)) desk.change({ program: { ...program, name } });
              else currentTarget.value = program.name;
            }}
          />
          <Editor
            label={t.code(program.name)}
            text={program.content}
            change={(content) => desk.change({ program: { ...program, content } })}
            wrong={wrong}
          />
        </>
      ) : (
        <div class="new-file">
          <strong>{program.name}</strong>
          <span>{t.fileIs(bytes(program.content.size, language.value))}</span>
          <button
            type="button"
            class="plain"
            onClick={() =>
              desk.replace({ program: { name: "script.js", content: BEGINNING }, title: "", columns: undefined })
            }
          >
            {t.write}
          </button>
        </div>
      )}
      <Data desk={desk} />
    </section>
  );
}
