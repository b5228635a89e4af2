// Each Python program as the body of a function: called on this machine, and by `conun.map` in a pool.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { usePythonPool } from "../../lib/python-pool.ts";
import { pythonWithRequirements } from "../../lib/python-requirements.ts";
import type { Case } from "../cases.ts";
import { COMPUTATIONS, expectAgreement, nameOf, SURROUNDINGS } from "./compare.ts";
import { indented, isPython } from "./jobs.ts";
import { folderWith, type Run, runLocally, withoutParents } from "./local.ts";

/** A function has no script, arguments or standard input of its own, and does not end its process. */
const isForScripts = (one: Case): boolean =>
  one.topic === "exit" ||
  one.isScriptOnly ||
  one.fails ||
  one.stdin.length + one.args.length + Object.keys(one.beside).length > 0 ||
  Boolean(one.reports) ||
  /__main__|__file__|exit\(/.test(one.source);

// One large folder would change how the worker provides the files of all programs.
const PROGRAMS = [...SURROUNDINGS, ...COMPUTATIONS]
  .filter((one) => isPython(one) && !isForScripts(one) && !one.hasFiller)
  .map((one, index) => ({ ...one, id: `program_${index}` }));
const functionOf = ({ id, source }: Case): string => `def ${id}():\n${indented(source)}`;

/** A map does not return files, so the task reads them. All programs share a job, and each has a folder of its own. */
const MAPPING = `import contextlib, io, json, os, sys
from pathlib import Path
import conun

${PROGRAMS.map(functionOf).join("\n")}
def content():
    return {f"{path}/" if path.is_dir() else str(path): b"" if path.is_dir() else path.read_bytes() for path in Path().rglob("*")}

def call(name):
    os.makedirs(name, exist_ok=True)
    os.chdir(name)
    before = content()
    programs[name]()
    return {path: data.decode("latin-1") for path, data in content().items() if before.get(path) != data}

programs = {${PROGRAMS.map(({ id }) => `"${id}": ${id}`).join(", ")}}
names = [name for name in programs for _ in range(2)]
# Random programs would fail their spot checks.
results = iter(conun.map(call, names, pool="lab", native=True, files=sys.argv[1], return_exceptions=True, options=["--check", "0"]))
runs = {name: [] for name in programs}
for name in names:
    with contextlib.redirect_stdout(io.TextIOWrapper(io.BytesIO(), "utf-8", "surrogateescape", write_through=True)) as printed:
        files = next(results)
    has_failed = isinstance(files, Exception)
    result = {"exit": int(has_failed), "stdout": printed.buffer.getvalue().decode("latin-1"), "files": {} if has_failed else files}
    runs[name].append({"result": result, "messages": str(files) if has_failed else ""})
Path(sys.argv[2]).write_text(json.dumps(runs))
`;

describe("this machine and conun.map with native=True", function () {
  this.timeout(1_200_000);
  const { python } = usePythonPool();
  let root: string;
  let mapped: Record<string, Run[]>;

  before(async () => {
    root = mkdtempSync(join(tmpdir(), "conun-differential-"));
    const sent = PROGRAMS.flatMap(({ id, files }) =>
      Object.entries(files).map(([name, text]) => [`${id}/${name}`, text]),
    );
    const [script, results] = [join(folderWith(root, { "main.py": MAPPING }), "main.py"), join(root, "results.json")];
    await python(script, folderWith(root, Object.fromEntries(sent)), results);
    mapped = JSON.parse(readFileSync(results, "utf8"));
  });
  after(() => rmSync(root, { recursive: true }));

  for (const one of PROGRAMS) {
    it(nameOf(one), async () => {
      const folder = folderWith(root, { ...one.files, "main.py": `${functionOf(one)}\n${one.id}()\n` });
      const local = runLocally(root, folder, [await pythonWithRequirements(), "main.py"], one.stdin);
      const tasks = mapped[one.id].map(({ result, messages }) => ({
        result: { ...result, files: withoutParents(result.files) },
        messages,
      }));
      expectAgreement({ ...one, reports: one.reportsInMap }, local, tasks, []);
    });
  }
});
