// How each language's programs are run natively, and how they are packed. Packing is slow, so the programs of a language
// share one packed program, which has the usual snapshot, start and exit.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { pythonWithRequirements } from "../lib/python-requirements.ts";
import { CASES, type Case } from "./cases.ts";

const run = promisify(execFile);

interface Language {
  /** The program's file name, and its text. */
  file(one: Case): [string, string];
  /** The command that runs that file natively. */
  native(path: string): Promise<string[]>;
  /** The files of the shared program, which is the first one, and the last argument, which selects a case. */
  shared?: { name: string; files(): [string, string][]; select(one: Case): string };
}

function python(name: string, languages: string[]): Language {
  const files = (): [string, string][] => {
    const sources = CASES.filter(({ language }) => languages.includes(language)).map(({ source }) => source);
    const imports = new Set(sources.flatMap((source) => source.match(/^(import|from) .*/gm) ?? []));
    return [["main.py", [...imports, "import sys", 'exec(compile(sys.argv.pop(), __file__, "exec"))'].join("\n")]];
  };
  return {
    file: ({ source }) => ["main.py", source],
    native: async (path) => [await pythonWithRequirements(), "-E", "-X", "utf8", path],
    shared: { name, files, select: ({ source }) => source },
  };
}

const HEADERS = "assert errno inttypes math setjmp stdio stdlib string time unistd".split(" ");
const withHeaders = (source: string) => `${HEADERS.map((name) => `#include <${name}.h>\n`).join("")}${source}`;

/** One translation unit, in which each program's `main` has another name. */
function allOfC(): [string, string][] {
  const cases = CASES.filter(({ language, refused }) => language === "c" && !refused);
  const programs = cases.map(({ id, source }) => source.replace("int main(", `static int ${id}(`));
  const calls = cases.map(({ id }) => `if (!strcmp(argv[argc - 1], "${id}")) return ${id}();`);
  const main = `int main(int argc, char **argv) {\n${calls.join("\n")}\nabort();\n}`;
  return [["main.c", withHeaders([...programs, main].join("\n"))]];
}

export const LANGUAGES: Record<string, Language> = {
  python: python("python", ["python"]),
  numpy: python("science", ["numpy", "pandas"]),
  pandas: python("science", ["numpy", "pandas"]),
  javascript: { file: ({ source }) => ["main.js", source], native: async (path) => [process.execPath, path] },
  c: {
    file: ({ source }) => ["main.c", withHeaders(source)],
    async native(path) {
      await run("gcc", ["-w", path, "-o", `${path}.out`, "-lm"]);
      return [`${path}.out`];
    },
    shared: { name: "c", files: allOfC, select: ({ id }) => id },
  },
};
