// What an R script needs, as far as its text tells.

export interface RNeeds {
  /** Without those that are part of R. */
  readonly packages: readonly string[];
  /** The paths that it gives to `source`. Those of `here` begin with {@link PROJECT_ROOT}. */
  readonly sources: readonly string[];
  /** Whether it computes the name of a package, or the path of a source file. */
  readonly computesPackage: boolean;
  readonly computesSource: boolean;
}

export const PROJECT_ROOT = "<root>/";

const PART_OF_R =
  /^(base|compiler|datasets|graphics|grDevices|grid|methods|parallel|splines|stats4?|tcltk|tools|utils)$/;
const COMMENT_OR_STRING = /#.*|\b[rR](["'])(-*)[([{]([\s\S]*?)[)\]}]\2\1|(["'`])((?:\\[\s\S]|[^\\])*?)\4/g;
const LOADING = /(?<![\w.$@])(library|require|requireNamespace|loadNamespace|p_load)\s*\(([^)]+)/g;
const APPLIED_LOADING = /,\s*(FUN\s*=\s*)?(library|require)\s*,/;
/** A string, or a call that joins strings to a path. */
const LITERAL_PATH = /"\d+"|(?<![\w.])(?:file\.path|(?:fs::)?path|(?:here::)?here)\([\s"\d,]+\)/g;
const SOURCING = new RegExp(
  String.raw`(?<![\w.$@])(?:sys\.source|source|debugSource)\s*\((?:\s*file\s*=)?\s*(?:(${LITERAL_PATH.source})\s*[,)])?`,
  "g",
);
/** These source a whole folder. The last two default to the folder R. */
const FOLDER_SOURCING = /(?<![\w.$@])(?:sourceDirectory|(tar_source|load_all))\s*\(/;
const PIPED_OR_RENAMED = /(?:%>%|<-)\s*(?:base::)?(?:sys\.)?source[ \t]*(?:$|[;)}%])/m;
/** Functions that take a function. In other calls, `source` is usually the name of a column. */
const FUNCTIONAL =
  /(?:apply|[al][adl_]ply|(?:^|_)[ip]?(?:map|walk)2?(?:_\w+)?)$|^(?:Map|do\.call|exec|match\.fun|Vectorize|partial|safely|possibly|quietly)$/i;
const PACKAGE_NAME = /^[A-Za-z][A-Za-z\d.]*$/;

interface Code {
  /** Without comments. Each string is its number in quotes, so that its content is not taken for code. */
  readonly code: string;
  /** The strings in a part of the code. */
  stringsIn(text: string): string[];
}

function codeOf(script: string): Code {
  const strings: string[] = [];
  const code = script.replace(COMMENT_OR_STRING, (whole, _quote, _dashes, raw, _mark, plain) =>
    whole.startsWith("#") ? "" : `"${strings.push(raw ?? plain) - 1}"`,
  );
  return { code, stringsIn: (text) => (text.match(/\d+/g) ?? []).map((index) => strings[Number(index)] ?? "") };
}

const pathOf = (literal: string, { stringsIn }: Code): string =>
  (literal.startsWith("here") ? PROJECT_ROOT : "") + stringsIn(literal).join("/");

/** Whether `source` is an argument of a function that calls it, as in `lapply(files, source)`. */
function passesSource({ code, stringsIn }: Code): boolean {
  const calls: string[] = [];
  for (const [token, called] of code.matchAll(/([\w.]*)\s*[([{]|[)\]}]|"\d+"|[$@]?[\w.]+(?=\s*[,)])/g)) {
    if (called !== undefined) calls.push(called);
    else if (/^[)\]}]$/.test(token)) calls.pop();
    else {
      const [word = ""] = token.startsWith('"') ? stringsIn(token) : [token];
      if (/^(sys\.)?source$/.test(word) && FUNCTIONAL.test(calls.at(-1) ?? "")) return true;
    }
  }
  return false;
}

/** The literal texts of a script, from which it may compute the paths that it sources. */
export function pathPartsOf(script: string): string[] {
  const parsed = codeOf(script);
  const literals = (parsed.code.match(LITERAL_PATH) ?? []).map((literal) => pathOf(literal, parsed));
  return [...new Set([...literals, ...(FOLDER_SOURCING.exec(parsed.code)?.[1] ? ["R"] : [])])];
}

export function needsOf(script: string): RNeeds {
  const parsed = codeOf(script);
  const { code, stringsIn } = parsed;
  const loaded = [...code.matchAll(LOADING)].flatMap(([, call = "", list = ""]) => {
    const words = list.split(",").map((word) => word.trim().replace(/^package\s*=\s*/, ""));
    const names = words.filter((word) => !word.includes("=")).slice(0, call === "p_load" ? undefined : 1);
    const takesSymbols = !call.endsWith("Namespace") && !/character\.only\s*=\s*T/.test(list);
    return names.flatMap((word) => (/^"\d+"$/.test(word) ? stringsIn(word) : takesSymbols ? word : ""));
  });
  const qualified = code.match(/(?<![\w.])[\w.]+(?=\s*::)/g) ?? [];
  const sourced = [...code.matchAll(SOURCING)].map(([, literal = ""]) => pathOf(literal, parsed));
  return {
    packages: [...new Set([...loaded, ...qualified])].filter(
      (name) => PACKAGE_NAME.test(name) && !PART_OF_R.test(name),
    ),
    sources: sourced.filter(Boolean),
    computesPackage: APPLIED_LOADING.test(code) || !loaded.every((name) => PACKAGE_NAME.test(name)),
    computesSource:
      sourced.includes("") || FOLDER_SOURCING.test(code) || PIPED_OR_RENAMED.test(code) || passesSource(parsed),
  };
}
