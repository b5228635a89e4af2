// The manual's plain `console` blocks. test/guides cannot run them, so the tests that start their machines compare them.
import { at } from "../../scripts/lib/workspace.ts";
import { linesOf, matchOutput, type Step, stepsOf } from "../guides/lib/transcript.ts";
import { blocksOf } from "./documents.ts";

/** For each example value on a page, such as a host name, the text that stands in its place in this run. */
export type Examples = Readonly<Record<string, string | RegExp>>;

/** The page's first command that begins with these words. */
export function stepOf(page: string, beginning: string): Step {
  const step = blocksOf(page)
    .flatMap(({ info, code }) => (info.startsWith("console") ? stepsOf(code) : []))
    .find(({ command }) => command.startsWith(beginning));
  if (step === undefined) throw new Error(`${page} shows no command that begins with "${beginning}".`);
  return step;
}

/** Throws unless the page shows what its command has printed. */
export function expectShown({ command, shown }: Step, printed: string, examples: Examples = {}): void {
  // A checkout that is not on the search path names its command by its path.
  const replacements = Object.entries({ conun: at("bin", "conun"), ...examples });
  const text = replacements.reduce((text, [example, real]) => text.replaceAll(real, example), printed);
  if (matchOutput(shown, linesOf(text)) !== undefined) return;
  throw new Error(`The real output differs from the manual's:\n$ ${command}\n${text}`);
}
