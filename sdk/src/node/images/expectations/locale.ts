/** Tasks have UTC and the C locale on every worker, and most users have neither. */
import { type CodeLine, quotedLine } from "./code.ts";
import { sortsText } from "./sorting.ts";

type Patterns = Partial<Record<CodeLine["language"], RegExp>>;

const USING_LOCAL_TIME: Patterns = {
  python: /\b(fromtimestamp|mktime|localtime|ctime)\b|\.(timestamp|astimezone)\(\)/,
  r: /\b(POSIX[cl]t|strptime|ISOdatetime)\b/,
  shell: /\bdate\b.* (-d|-f|--date)|\b(mktime|strftime)\(/,
};
const NAMING_ZONE = /\btz(info)? *=|\butc\b|\bdate +-u/i;
const FORMATTING: Patterns = {
  python: /\bsetlocale\(.*(""|'')/,
  r: /\b(format|strftime)\(.*%[cxX]|\bpostscript\((?!.*paper)/,
  shell: /%'|--grouping|\bdate\b.*%[cxX]|\b(grep|sed)\b.*\[[^\]]*(a-z|A-Z)/,
};
/** These differ from the C locale in other languages than English. */
const TRANSLATING: Patterns = {
  r: /\b(weekdays|months)\(|%[aAbB]\b/,
  shell: /\bdate\b.*%[aAbB]|\bprintf\b.*%[\d.]*f/,
};

interface Locale {
  readonly zone: string | undefined;
  readonly collation: string;
}

function ownLocale(): Locale {
  const { LC_ALL, LC_COLLATE, LANG } = process.env;
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  return { zone: timeZone, collation: LC_ALL || LC_COLLATE || LANG || "C" };
}

/** @param environment The text of the file of --env, which may set variables. */
export function localeWarnings(
  code: readonly CodeLine[],
  environment: string,
  { zone = "UTC", collation }: Locale = ownLocale(),
): string[] {
  const sets = (pattern: RegExp): boolean => pattern.test(environment) || code.some(({ text }) => pattern.test(text));
  const timed = code.find(({ language, text }) => USING_LOCAL_TIME[language]?.test(text) && !NAMING_ZONE.test(text));
  const sorting = code.find(sortsText);
  const formats = collation.startsWith("en") ? [FORMATTING] : [FORMATTING, TRANSLATING];
  const formatting = code.find(({ language, text }) => formats.some((patterns) => patterns[language]?.test(text)));
  const hasOtherLocale = !/^(C|POSIX)\b/.test(collation);
  const warnings: string[] = [];
  if (timed && !/^(Etc\/)?(UTC|GMT)$/.test(zone) && !sets(/\bTZ\b/)) {
    warnings.push(
      `local time is UTC in tasks and ${zone} here, which may change ${quotedLine(timed)}. Name the zone in the code, or set TZ in the variables of --env`,
    );
  }
  if (sorting && hasOtherLocale && !sets(/\b(LC_ALL|LC_COLLATE)\b/)) {
    warnings.push(
      `tasks sort text by character codes (Z before a) and not as ${collation} does, which may change ${quotedLine(sorting)}. For the same order in both places, set LC_ALL=C.UTF-8 on this machine`,
    );
  }
  if (formatting && hasOtherLocale && !sets(/\bLC_ALL *[=:]/)) {
    warnings.push(
      `tasks treat letters, paper sizes, numbers and dates as the C locale does and not as ${collation} does, which may change ${quotedLine(formatting)}`,
    );
  }
  return warnings;
}
