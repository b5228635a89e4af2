// How many wrong results the rule that draws checks leaves, with one liar among three workers. The liar knows which tasks were
// measured before posting and spares them; its lies look like any result. One lie that is drawn corrects all of them.
// Arguments: --jobs N (for each figure).
import { parseArgs } from "node:util";
import { CHECKED_SHARE, Sampling } from "../sdk/src/requester/verify/sampling.ts";
import type { Bench, Row } from "./lib/report.ts";
import { seeded } from "./lib/seeded.ts";

const WORKERS = 3;
const BATCHES = 12;
const TASKS = [40, 1_000, 10_000];
/** The liar lies in one of so many results. */
const ONE_IN = [1, 10, 100];

/** One job: the lies that were told, whether one was drawn, and how many tasks were. */
function play(tasks: number, oneIn: number, random: () => number) {
  const size = Math.ceil(tasks / BATCHES);
  const sampling = new Sampling({ taskCount: BigInt(tasks), batchSize: size }, CHECKED_SHARE, random);
  const liar = Math.floor(random() * WORKERS);
  let [lies, drawn, isCaught] = [0, 0, false];
  for (let first = 0; first < tasks; first += size) {
    const worker = (first / size) % WORKERS;
    const count = Math.min(size, tasks - first);
    const wrong = worker === liar ? Array.from({ length: count }, () => random() * oneIn < 1) : [];
    lies += wrong.filter(Boolean).length;
    const checked = sampling.arrived(`${worker}`, first / size, new Array<boolean>(count).fill(false));
    drawn += checked.length;
    isCaught ||= checked.some((task) => wrong[task - first]);
  }
  return { lies, drawn, isCaught };
}

export const run: Bench = async ({ args, log, signal }) => {
  const { values } = parseArgs({ args: [...args], options: { jobs: { type: "string", default: "1000" } } });
  const jobs = Number(values.jobs);
  const rows: Row[] = [];
  for (const tasks of TASKS) {
    for (const oneIn of ONE_IN) {
      signal.throwIfAborted();
      const random = seeded(`${tasks} ${oneIn}`);
      const all = Array.from({ length: jobs }, () => play(tasks, oneIn, random));
      const mean = (of: (job: (typeof all)[number]) => number): number =>
        Number((all.reduce((sum, job) => sum + of(job), 0) / jobs).toPrecision(2));
      const spoiled = mean(({ lies, isCaught }) => (lies > 0 && !isCaught ? 100 : 0));
      const told = `of ${mean(({ lies }) => lies)} lies; some are left in ${spoiled} % of ${jobs} jobs`;
      const note = `${told}; ${mean(({ drawn }) => drawn)} tasks drawn`;
      const value = mean(({ lies, isCaught }) => (isCaught ? 0 : lies));
      const name = `left_of_${tasks}_one_in_${oneIn}`;
      log(`${name}: ${value}`);
      rows.push({ name, value, unit: "wrong results", goal: oneIn === 1 ? 0 : null, note });
    }
  }
  return { rows };
};
