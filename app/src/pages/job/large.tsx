import type { JSX } from "preact";
import { endingOf } from "../../core/ending.ts";
import { numberOf, bytes as sizeText } from "../../core/format.ts";
import type { Content, Output } from "../../core/outputs.ts";
import { shownTable } from "../../core/shown-table.ts";
import { Picture } from "../../parts/picture.tsx";
import { save } from "../../parts/save.ts";
import { jobWords as t } from "../../text/job.ts";
import { language } from "../../text/language.ts";
import { Sheet } from "./sheet.tsx";

export const sizeOf = ({ bytes, storedBytes }: Content): string =>
  sizeText(storedBytes ?? bytes.length, language.value);

/** One thing that a task gave, as large as there is room. */
function Shown({ content, task, label }: { readonly content: Content; readonly task: number; readonly label: string }) {
  if (content.kind === "picture") return <Picture bytes={content.bytes} type={content.type} label={label} />;
  if (content.kind === "data") return <p class="note">{t.data(sizeOf(content))}</p>;
  const table = shownTable([content], t.answer);
  return (
    <>
      {table !== undefined ? (
        <Sheet table={table} results={[{ task }]} />
      ) : (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to be reached by keyboard
        <pre tabIndex={0}>{content.text}</pre>
      )}
      {content.isCut ? <p class="note">{t.cut}</p> : null}
    </>
  );
}

/** All that a task gave: what it printed, then its files. `suffix` is appended to the name of a saved file. */
export function Large({ output, suffix = "" }: { readonly output: Output; readonly suffix?: string }): JSX.Element {
  const { task, printed, files } = output;
  const ending = endingOf(output);
  const label = t.pictureOf(numberOf(task));
  return (
    <div class="large">
      {ending === undefined ? null : <p>{ending}</p>}
      {printed === undefined ? null : <Shown content={printed} task={task} label={label} />}
      {printed === undefined && files.length === 0 && ending === undefined ? <p class="note">{t.noOutput}</p> : null}
      {files.map(({ path, content }, at) => (
        <details key={path} open={at === 0}>
          <summary>
            {path} <small>{sizeOf(content)}</small>
          </summary>
          <Shown content={content} task={task} label={path} />
          {output.isStored ? null : (
            <button
              type="button"
              class="plain"
              onClick={() => save([content.bytes], path.slice(path.lastIndexOf("/") + 1) + suffix)}
            >
              {t.download}
            </button>
          )}
        </details>
      ))}
    </div>
  );
}
