// What an R script needs, as far as its text tells.

export interface RNeeds {
  /** Without those that are part of R. */
  readonly packages: readonly string[];
  /** The paths that it gives to `source`. */
  readonly sources: readonly string[];
  /** Whether it computes the name of a package, or the path of a source file. */
  readonly computesPackage: boolean;
  readonly computesSource: boolean;
}

const PART_OF_R =
  /^(base|compiler|datasets|graphics|grDevices|grid|methods|parallel|splines|stats4?|tcltk|tools|utils)$/;
const COMMENT_OR_STRING = /#.*|\b[rR](["'])(-*)[([{]([\s\S]*?)[)\]}]\2\1|(["'`])((?:\\[\s\S]|[^\\])*?)\4/g;
const LOADING = /(?<![\w.$@])(library|require|requireNamespace|loadNamespace|p_load)\s*\(([^)]+)/g;
const APPLIED_LOADING = /,\s*(FUN\s*=\s*)?(library|require)\s*,/;
const SOURCING = /(?<![\w.$@])(?:sys\.)?source\s*\((?:\s*file\s*=)?\s*("\d+"|file\.path\([\s"\d,]+\))?/g;
const PACKAGE_NAME = /^[A-Za-z][A-Za-z\d.]*$/;

export function needsOf(script: string): RNeeds {
  // Each string becomes its number in quotes, so that its content is not taken for code.
  const strings: string[] = [];
  const code = script.replace(COMMENT_OR_STRING, (whole, _quote, _dashes, raw, _mark, plain) =>
    whole.startsWith("#") ? "" : `"${strings.push(raw ?? plain) - 1}"`,
  );
  const stringsIn = (text: string): string[] => (text.match(/\d+/g) ?? []).map((index) => strings[Number(index)] ?? "");

  const loaded = [...code.matchAll(LOADING)].flatMap(([, call = "", list = ""]) => {
    const words = list.split(",").map((word) => word.trim().replace(/^package\s*=\s*/, ""));
    const names = words.filter((word) => !word.includes("=")).slice(0, call === "p_load" ? undefined : 1);
    const takesSymbols = !call.endsWith("Namespace") && !/character\.only\s*=\s*T/.test(list);
    return names.flatMap((word) => (/^"\d+"$/.test(word) ? stringsIn(word) : takesSymbols ? word : ""));
  });
  const qualified = code.match(/(?<![\w.])[\w.]+(?=\s*::)/g) ?? [];
  const sourced = [...code.matchAll(SOURCING)].map(([, path = ""]) => stringsIn(path).join("/"));
  return {
    packages: [...new Set([...loaded, ...qualified])].filter(
      (name) => PACKAGE_NAME.test(name) && !PART_OF_R.test(name),
    ),
    sources: sourced.filter(Boolean),
    computesPackage: APPLIED_LOADING.test(code) || !loaded.every((name) => PACKAGE_NAME.test(name)),
    computesSource: sourced.includes(""),
  };
}
