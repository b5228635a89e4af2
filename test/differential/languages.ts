// How each language's programs are run natively, and how they are packed. Packing is slow, so the programs of a language
// share one packed program, which has the usual snapshot, start and exit.
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { at } from "../../scripts/lib/workspace.ts";
import { digestOf } from "../../sdk/src/node/packages/download.ts";
import { folderOnce } from "../../sdk/src/node/packages/folders.ts";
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

let venv: Promise<string> | undefined;
async function installPython() {
  const wanted = (await readFile(at("python/tests/requirements.txt"), "utf8")).match(/^(numpy|pandas)==.*/gm);
  const { stdout: version } = await run("python3", ["-VV"]);
  const folder = await folderOnce(join("tests", digestOf(`${version}${wanted}`).slice(0, 16)), async (empty) => {
    await run("python3", ["-m", "venv", empty]);
    await run(join(empty, "bin/python"), ["-m", "pip", "install", "--no-compile", ...wanted]);
  });
  return join(folder, "bin/python");
}

function python(name: string, languages: string[]): Language {
  const files = (): [string, string][] => {
    const sources = CASES.filter(({ language }) => languages.includes(language)).map(({ source }) => source);
    const imports = new Set(sources.flatMap((source) => source.match(/^(import|from) .*/gm) ?? []));
    return [["main.py", [...imports, "import sys", 'exec(compile(sys.argv.pop(), __file__, "exec"))'].join("\n")]];
  };
  return {
    file: ({ source }) => ["main.py", source],
    async native(path) {
      venv ??= installPython();
      return [await venv, "-E", "-X", "utf8", path];
    },
    shared: { name, files, select: ({ source }) => source },
  };
}

const HEADERS = "assert errno inttypes math setjmp stdio stdlib string time unistd".split(" ");
const withHeaders = (source: string) => `${HEADERS.map((name) => `#include <${name}.h>\n`).join("")}${source}`;

/** One translation unit, in which each program's `main` has another name. */
function allOfC(): [string, string][] {
  const cases = CASES.filter(({ language }) => language === "c");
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
