/** Finds code whose result depends on the locale's order of text. */
import type { CodeLine } from "./code.ts";

const QUOTED_OR_COMMENT = /\\.|'[^']*'|"(?:\\.|[^"\\])*"|\$\{[^}]*\}|\s#.*/g;
const RUNNING_QUOTED_CODE = /\b((ba|da|z)?sh +-\w*c|eval|parallel|system)\b/;
/** The shell sorts the names that match a pattern. */
const PATTERN = /\/\*|\*\.\w/;
const SORTING_COMMAND = /(?<!tools +)(?<![\w.$=-])(sort|ls|join|comm)(?!\S)/;
const NUMERIC_SORT = / -[bdfrsuz]*[nghV]| --(numeric|general-numeric|human-numeric|version)-sort/;
const LISTING_IN_OTHER_ORDER = / -\w*[vtS]/;
const COUNTED_LISTING = /\bls\b[^|;&]*\| *wc\b/g;

/** Quoted text is data, unless a shell runs it. */
function withoutData(line: string): string {
  if (RUNNING_QUOTED_CODE.test(line)) return line;
  return line.replace(QUOTED_OR_COMMENT, (text) => (/^".*(\$\(|`)|\| *"?sort\b/.test(text) ? text : "_"));
}

function sortsNumbers(command: string): boolean {
  const keys = command.match(/ (-[a-z]*k *|--key[= ])\S+/g) ?? [];
  return NUMERIC_SORT.test(command) || (keys.length > 0 && keys.every((key) => /\d[a-z]*[nghV]/.test(key)));
}

function commandSortsText(command: string): boolean {
  const name = SORTING_COMMAND.exec(command)?.[1];
  if (name === "ls") return !LISTING_IN_OTHER_ORDER.test(command);
  if (name === "sort") return !sortsNumbers(command);
  return name !== undefined || (PATTERN.test(command) && !/^\s*(rm|cp|mv|chmod|touch) /.test(command));
}

export function sortsText({ language, text }: CodeLine): boolean {
  // R's other functions sort with ICU, also in tasks.
  if (language !== "shell") return language === "r" && /\bSys\.glob\(/.test(text);
  const code = withoutData(text)
    .replace(COUNTED_LISTING, "")
    .replace(/["'<>]/g, " ");
  return code.split(/[|;&()`]/).some(commandSortsText);
}
