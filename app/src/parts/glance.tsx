import type { JSX } from "preact";
import { bytes } from "../core/format.ts";
import type { Output } from "../core/outputs.ts";
import { checkWords as t } from "../text/check.ts";
import { language } from "../text/language.ts";
import { faceOf, Picture } from "./picture.tsx";

const LONGEST = 160;

/** The beginning of a text, in one line. */
export function brief(text: string): string {
  const line = text.trim().replace(/\s+/g, " ");
  return line.length <= LONGEST ? line : `${line.slice(0, LONGEST)}…`;
}

/** What a task gave, at a glance: its picture, or its first words. */
export function Glance({ of }: { readonly of: Output }): JSX.Element {
  const face = faceOf(of);
  if (face === undefined) return <>{t.nothing}</>;
  if (face.kind === "picture") return <Picture bytes={face.bytes} type={face.type} label={t.picture} />;
  return <>{"text" in face ? brief(face.text) : t.data(bytes(face.bytes.length, language.value))}</>;
}
