// What CI runs: each topic, language, reuse mode and worker at least once.
import { expect } from "chai";
import { type Cell, describeCells, nameOf, SURROUNDINGS } from "./compare.ts";
import { MODES, type Mode } from "./jobs.ts";
import { WORKERS, type Worker } from "./workers.ts";

const CHOSEN: readonly [name: string, worker: Worker, mode?: Mode][] = [
  ["python, exit: an unclosed file in a script with a function", "root", "imports"],
  ["python, exit: unclosed gzip and CSV writers in a script with a class", "rootless", "process"],
  ["python, files: four ways to walk the sent files", "root", "nothing"],
  ["python, files: renaming a sent file and a sent folder", "rootless", "imports"],
  ["python, files: walking and changing a large sent folder", "root", "setup"],
  ["python, processors: the number of processors", "root", "imports"],
  ["python, random: random.seed without an argument in the setup", "root", "setup"],
  ["python, signals: an alarm without a handler", "rootless", "nothing"],
  ["python, users: the user has one name and a home", "rootless", "setup"],
  ["r, files: changing, renaming, copying and deleting sent files", "rootless"],
  ["shell, archives: unpacking another user's tar archive", "rootless"],
  ["shell, children: background jobs and their exit codes", "root"],
  ["shell, links: a link to a result", "root"],
  ["shell, locale: sorting and counting characters", "root"],
  ["shell, permissions: a copy of an input file is writable", "root"],
  ["shell, times: dates, zones and the age of files", "root"],
];

const CELLS = CHOSEN.map(([name, worker, mode]): Cell => {
  const one = SURROUNDINGS.find((one) => nameOf(one) === name);
  if (one === undefined) throw new Error(`No program is named "${name}".`);
  return { one, mode, worker };
});

describe("the programs that CI runs in containers", () => {
  it("cover each topic, reuse mode and worker", () => {
    const covered = CELLS.flatMap(({ one, mode, worker }) => [one.topic, mode, worker]);
    expect(covered).to.include.members([...SURROUNDINGS.map(({ topic }) => topic), ...MODES, ...WORKERS]);
  });
});

describeCells(CELLS);
