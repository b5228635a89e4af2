import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { href, place } from "../../browser/place.ts";
import { isJobId } from "../../core/job.ts";
import { isText } from "../../core/new-draft.ts";
import { reader } from "../../data/conun.ts";
import { network } from "../../data/network.ts";
import { Page } from "../../parts/page.tsx";
import { newWords as t } from "../../text/new.ts";
import { uploadWords } from "../../text/upload.ts";
import { droppedFiles } from "./brought.ts";
import { CostPart } from "./cost.tsx";
import { Desk } from "./desk.ts";
import { EXAMPLES, type Example, exampleOf } from "./examples.ts";
import { InputsPart, inputsFrom } from "./inputs.tsx";
import { PayerPart } from "./payer.tsx";
import { PostPart } from "./post.tsx";
import { ProgramPart, takeProgram } from "./program.tsx";
import { SettingsPart } from "./settings.tsx";
import { Sketch } from "./sketch.tsx";
import { TrialPart } from "./trial.tsx";
import "./new.css";

function Examples({ desk }: { readonly desk: Desk }): JSX.Element {
  const pick = (example: Example): void => void exampleOf(example).then((draft) => desk.replace(draft));
  return (
    <nav class="examples" aria-label={t.examples}>
      <p class="note">
        {t.examples}{" "}
        {desk.replaced.value === undefined ? null : (
          <button type="button" class="plain" onClick={() => desk.bringBack()}>
            {t.undo}
          </button>
        )}
      </p>
      <ul>
        {EXAMPLES.map((example) => (
          <li key={example}>
            <button type="button" onClick={() => pick(example)}>
              <Sketch of={example} />
              <span>
                {t[example]}
                <small>{t[`${example}Note`]}</small>
              </span>
            </button>
          </li>
        ))}
      </ul>
    </nav>
  );
}

/** What an earlier visit posted while nobody saw it arrive. */
function PostedBefore({ desk }: { readonly desk: Desk }): JSX.Element | null {
  const posted = useSignal<string | undefined>(undefined);
  const sending = desk.sending.value;
  useEffect(() => {
    if (sending === undefined || sending.network !== network().id) return;
    reader()
      .then((conun) => conun.resume(sending))
      .then((job) => {
        if (job === undefined) return;
        posted.value = job.id;
        desk.renew();
      })
      // It is asked again before anything is posted.
      .catch(() => undefined);
  }, [sending]);
  return posted.value === undefined ? null : (
    <p class="notice stale" role="status">
      {t.postedBefore} <a href={href(`/job/${posted.value}`)}>{t.see}</a>
    </p>
  );
}

/** Takes what is dropped: onto the part that it was dropped on, else by what it is. */
async function drop(desk: Desk, event: DragEvent): Promise<void> {
  event.preventDefault();
  if (event.dataTransfer === null || desk.isPosting.value) return;
  const target = (event.target as Element).closest<HTMLElement>("[data-drop]")?.dataset.drop;
  const dropped = await droppedFiles(event.dataTransfer).catch(() => undefined);
  desk.isDropUnreadable.value = dropped === undefined;
  if (dropped === undefined) return;
  const { files, isMany } = dropped;
  const [only] = files;
  if (only === undefined) return;
  if (target === "data") desk.addFiles("data", files);
  else if (target === "inputs" || isMany || isText(only.path)) desk.replace({ inputs: inputsFrom(files, isMany) });
  else await takeProgram(desk, only);
}

/** Keeps a program or inputs that the user has chosen while the example was loading. */
function beginWith(desk: Desk, example: Parameters<Desk["change"]>[0]): void {
  const chosen = desk.draft.peek();
  if (chosen === undefined) desk.replace(example);
  else for (const part of [example, chosen]) desk.change(part);
}

export default function New(): JSX.Element {
  const desk = useMemo(() => new Desk(), []);
  useEffect(() => {
    void desk.restore().then(async (found) => {
      if (!found) beginWith(desk, await exampleOf("script"));
      const project = place.peek().query.get("project") ?? "";
      if (isJobId(project)) desk.change({ project });
    });
    const over = (event: DragEvent): void => event.preventDefault();
    const dropped = (event: DragEvent): void => void drop(desk, event);
    addEventListener("dragover", over);
    addEventListener("drop", dropped);
    return () => {
      removeEventListener("dragover", over);
      removeEventListener("drop", dropped);
      desk.close();
    };
  }, []);
  return (
    <Page title={t.title} lead={t.lead}>
      <PostedBefore desk={desk} />
      {desk.isDropUnreadable.value ? (
        <p class="notice trouble" role="alert">
          {uploadWords.unreadable}
        </p>
      ) : null}
      <div class="new">
        <fieldset class="new-work" disabled={desk.isPosting.value}>
          <legend class="unseen">{t.title}</legend>
          <Examples desk={desk} />
          <ProgramPart desk={desk} />
          <InputsPart desk={desk} />
          <SettingsPart desk={desk} />
          <PayerPart desk={desk} />
        </fieldset>
        <aside class="new-outcome" aria-label={t.tried}>
          <TrialPart desk={desk} />
          <CostPart desk={desk} />
          <PostPart desk={desk} />
        </aside>
      </div>
    </Page>
  );
}
