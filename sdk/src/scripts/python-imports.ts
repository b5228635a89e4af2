/** A statement that imports. */
export interface PythonImport {
  /** With the dots before it where it is relative. */
  readonly module: string;
  /** What `from` takes of it; some may be modules. */
  readonly names: readonly string[];
  /** At the start of a line, within nothing; as the first thing in a `try`, or behind others there; or elsewhere. */
  readonly place: "top" | "tried" | "inner";
}

const COMMENTS_AND_STRINGS = /#.*|"""[\s\S]*?"""|'''[\s\S]*?'''|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'/g;
/** `lazy` counts as indentation: like an import in a function, it may never load its module. */
const IMPORT =
  /(^|[;:])([ \t]*(?:lazy[ \t]+)?)(?:from[ \t]+([\p{L}\p{N}_.]+)[ \t]+)?import\b[ \t]*(\([^)]*\)|[^;\n]+)/gmu;
const IMPORT_BY_NAME = /\b(?:import_module|__import__)\(\s*["']([\p{L}_][\p{L}\p{N}_.]*)["']/gu;
const AFTER_TRY = /\btry[ \t]*:?\s*$/;
/** Characters before a statement in which its `try` is looked for. */
const NEAR = 200;

/** What a text in Python imports, found without running it. */
export function pythonImports(text: string): PythonImport[] {
  const code = text.replace(/\\\r?\n/g, " ").replace(COMMENTS_AND_STRINGS, "");
  let before = { end: 0, place: "top" as PythonImport["place"] };
  const stated = [...code.matchAll(IMPORT)].flatMap(({ 0: all, 1: lead, 2: indent, 3: from, 4: list = "", index }) => {
    const between = code.slice(Math.max(before.end, index - NEAR), index);
    const follows = index - before.end <= NEAR && between.trim() === "" && lead !== ":";
    const isTop = lead === "" ? indent === "" : follows && before.place === "top" && !indent?.includes("lazy");
    const place = isTop ? "top" : AFTER_TRY.test(between) || (follows && before.place === "tried") ? "tried" : "inner";
    before = { end: index + all.length, place };
    const names = list.split(",").flatMap((one) => /[\p{L}\p{N}_.]+/u.exec(one) ?? []);
    return from === undefined
      ? names.map((module) => ({ module, names: [], place }))
      : [{ module: from, names, place }];
  });
  // Short strings stay, because they hold the names.
  const calls = text.replace(COMMENTS_AND_STRINGS, (match) => (/^(#|"""|''')/.test(match) ? "" : match));
  const named = [...calls.matchAll(IMPORT_BY_NAME)].map(([, module = ""]) => ({ module, names: [], place: "tried" }));
  return [...stated, ...named] as PythonImport[];
}
