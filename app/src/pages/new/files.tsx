import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { bytes, wholeNumber } from "../../core/format.ts";
import type { Brought } from "../../core/new-draft.ts";
import { language } from "../../text/language.ts";
import { newWords as t } from "../../text/new.ts";
import { uploadWords } from "../../text/upload.ts";
import { chosenFiles } from "./brought.ts";
import type { Desk } from "./desk.ts";

export interface PickProps {
  readonly label: string;
  readonly take: (files: readonly Brought[]) => void;
  readonly what?: "one" | "several" | "folder";
  readonly accept?: string;
  readonly strong?: boolean;
}

/** A button that has the reader choose files of this device. */
export function Pick({ label, take, what = "one", accept, strong = false }: PickProps): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" class={strong ? "button quiet small" : "plain"} onClick={() => input.current?.click()}>
        {label}
      </button>
      <input
        ref={input}
        type="file"
        hidden
        accept={accept}
        multiple={what === "several"}
        {...(what === "folder" ? { webkitdirectory: true } : {})}
        onChange={async ({ currentTarget }) => {
          const files = await chosenFiles(currentTarget.files);
          currentTarget.value = ""; // the same file may be chosen again
          if (files.length > 0) take(files);
        }}
      />
    </>
  );
}

/** Says which data files the last addition replaced, or why no input files were added. */
export function Overwritten({
  desk,
  part,
}: {
  readonly desk: Desk;
  readonly part: "data" | "inputs";
}): JSX.Element | null {
  const last = desk.overwritten.value;
  if (last?.part !== part || last.paths[0] === undefined) return null;
  return (
    <p class="notice stale" role="status">
      {(part === "data" ? uploadWords.overwritten : uploadWords.nameTaken)(last.paths.length, last.paths[0])}
    </p>
  );
}

/** "12 files, 3.4 MB" */
export function sizeOf(files: readonly Brought[]): readonly [count: string, size: string] {
  const size = files.reduce((sum, { content }) => sum + content.size, 0);
  return [t.files(files.length, wholeNumber(files.length, language.value)), bytes(size, language.value)];
}
