import { effect, signal } from "@preact/signals";
import { remembered } from "../browser/remembered.ts";

export type Language = "en" | "ko";

export const LANGUAGES: readonly { readonly code: Language; readonly name: string }[] = [
  { code: "en", name: "English" },
  { code: "ko", name: "한국어" },
];

const preferred = (): Language =>
  globalThis.navigator?.languages?.some((one) => one.toLowerCase().startsWith("ko")) ? "ko" : "en";

/** The reader's language: what was chosen, or else what the browser asks for. */
export const language = signal<Language>(remembered.get("language") === "ko" ? "ko" : preferred());

export function chooseLanguage(code: Language): void {
  language.value = code;
  remembered.set("language", code);
}

if (typeof document !== "undefined") {
  effect(() => {
    document.documentElement.lang = language.value;
  });
}

type Entry = string | ((...values: never[]) => string);
/** The same entries, with any text. */
type Same<T> = {
  readonly [Key in keyof T]: T[Key] extends (...values: infer Values) => string
    ? (...values: Values) => string
    : string;
};

/**
 * The words of a page in both languages; an entry that takes values is a function. Reading one while a page is drawn
 * draws it again in the other language.
 *
 * @example
 * const t = texts({ en: { jobs: (n: number) => `${n} jobs` }, ko: { jobs: (n: number) => `작업 ${n}개` } });
 */
export function texts<const T extends Readonly<Record<string, Entry>>>(words: { en: T; ko: Same<T> }): Same<T> {
  return new Proxy(words.en as unknown as Same<T>, {
    get: (_, key: string) => words[language.value][key as keyof T],
  });
}
