import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { compile } from "../../sdk/src/node/compile/compile.ts";
import { ENGINE_FLAGS } from "../../vm/src/pool/isolation.ts";
import { geomean, median, round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";

const MAY_THROW = ["calls", "streams", "containers", "patterns"];

/** C++ with its exceptions lowered, against the same with the engine's own. */
export async function exceptionRows(rounds: number, { log, signal }: BenchContext): Promise<Row[]> {
  const [folder, name] = [import.meta.dirname, "exceptions.cpp"];
  const program = await compile({ folder, files: [name] }, { name, signal, onNotice: log });
  const side = ["--conditions=conun-source", "--no-warnings", ...ENGINE_FLAGS, join(folder, "exceptions-side.ts")];
  const rows: Row[] = [];
  for (const work of [...MAY_THROW, "throws"]) {
    const running = promisify(execFile)(process.execPath, [...side, work, `${rounds}`], { signal });
    running.child.stdin?.end(program);
    const { stdout, stderr } = await running;
    if (new Set(stdout.trim().split("\n")).size !== 1) throw new Error(`${work} gives several results:\n${stdout}`);
    rows.push({
      name: `exceptions_${work}`,
      value: round(median(JSON.parse(stderr))),
      unit: "x not lowered",
      goal: null,
    });
  }
  const value = round(geomean(rows.slice(0, MAY_THROW.length).map((row) => row.value)));
  const note = `geometric mean of ${MAY_THROW.join(", ")}; each the median of ${rounds} turns`;
  return [{ name: "exceptions_slowdown", value, unit: "x not lowered", goal: 1.05, note }, ...rows];
}
