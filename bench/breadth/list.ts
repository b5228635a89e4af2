// `job list` and `status` in a lab whose scheduler has many finished jobs.
import { randomBytes } from "node:crypto";
import { globSync } from "node:fs";
import { Database, SCHEDULER_FILE } from "../../network-node/src/scheduler/database.ts";
import { TaskTable } from "../../network-node/src/scheduler/table.ts";
import { startLab } from "../../test/lib/lab.ts";
import { median, round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { repeat, secondsRow } from "../python/lab.ts";
import { secondsOf } from "./commands.ts";

const JOBS = 100_000;
const START_SECONDS = 300;

function fillTable(path: string, user: string): void {
  using database = new Database(path);
  const table = new TaskTable(database);
  database.transaction(() => {
    for (let job = 0; job < JOBS; job++) {
      const name = `0x${randomBytes(32).toString("hex")}`;
      const row = table.addJob({ user, name, title: `job-${job}` }, randomBytes(1_000), Date.now());
      table.saveJob({ ...row, status: "finished", tasks: 1, results: 1, fetched: 1, freed: 1 });
    }
    database.run("DELETE FROM unsettled");
  });
}

export async function listRows(context: BenchContext): Promise<Row[]> {
  await using lab = await startLab("conun network start lab --closed --trusted");
  const user = await lab.user("student");
  await lab.validator.end();
  fillTable(globSync(`${lab.server.folder}/**/${SCHEDULER_FILE}`)[0] as string, "student");
  await lab.server.start("conun network start lab").line(START_SECONDS);
  const { out } = await user.run("conun job list");
  if (!out.includes(`job-${JOBS - 1}`)) throw new Error(`The list lacks the newest job:\n${out}`);
  // The first run of a command fills its code cache.
  for (const line of ["conun --version", "conun status"]) await user.run(line);
  const runs = await repeat(context, async () => ({
    start: await secondsOf(() => user.run("conun --version")),
    list: await secondsOf(() => user.run("conun job list")),
    status: await secondsOf(() => user.run("conun status")),
  }));
  const slower = Math.max(median(runs.list), median(runs.status));
  return [
    { name: "list_s", value: round(slower), unit: "s", goal: 0.5 },
    secondsRow("list_jobs", runs.list),
    secondsRow("list_status", runs.status),
    secondsRow("list_start", runs.start),
  ];
}
