// Runs ordinary programs on this machine and in containers, and compares exit code, standard output and files byte for byte.
import { isDeepStrictEqual } from "node:util";
import { expect } from "chai";
import { at } from "../../../scripts/lib/workspace.ts";
import { CASES, type Case, readCases } from "../cases.ts";
import { isPython, jobOf, MODES, type Mode } from "./jobs.ts";
import type { Result, Run } from "./local.ts";
import { openWorkers, WORKERS, type Worker } from "./workers.ts";

/** Programs about what surrounds a computation. */
export const SURROUNDINGS: readonly Case[] = readCases(at("test/differential/containers/programs"));
/** The programs of the sandbox, whose limits containers do not have. */
export const COMPUTATIONS: readonly Case[] = CASES.map((one) => ({ ...one, reports: undefined, differs: undefined }));

/** One way to run a program. */
export interface Cell {
  readonly one: Case;
  readonly mode: Mode | undefined;
  readonly worker: Worker;
}

/** The rootless worker's Podman is root's, which would mount a large folder in another way than a user's does. */
const workerOf = (one: Case, turn: number): Worker => (one.hasFiller ? "root" : WORKERS[turn % WORKERS.length]);

/** Every program runs on both workers. A Python program runs in every mode, and the workers take turns with those. */
export const cellsOf = (cases: readonly Case[]): Cell[] =>
  cases.flatMap((one, index): Cell[] =>
    isPython(one)
      ? MODES.map((mode, turn) => ({ one, mode, worker: workerOf(one, index + turn) }))
      : WORKERS.filter((worker) => !one.hasFiller || worker === "root").map((worker) => ({
          one,
          mode: undefined,
          worker,
        })),
  );

/** The other modes run a task in the container's own Python process. */
export const isForked = ({ mode }: Cell): boolean => mode === "imports" || mode === "setup";

export const nameOf = ({ language, topic, title }: Case): string => `${language}, ${topic}: ${title}`;

const abridged = (result: Result): string =>
  JSON.stringify(result, (_key, value) =>
    typeof value === "string" && value.length > 300 ? `${value.slice(0, 60)}… (${value.length} bytes)` : value,
  );

/** @param notices What the user is told before paying. */
export function expectAgreement(one: Case, local: Run, tasks: readonly Run[], notices: readonly string[]): void {
  // Two programs that fail alike for a typing error would compare nothing.
  if (one.fails) expect(local.result.exit).not.to.equal(0);
  else if (one.topic !== "exit") expect(local.result.exit, local.messages).to.equal(0);
  const expected = { ...local.result, stdout: one.prints ?? local.result.stdout };
  const isNamed = ({ result, messages }: Run): boolean => {
    // Of a task that succeeds, users see only the warnings, which the job's summary repeats.
    const shown = result.exit === 0 ? (messages.match(/^conun: warning: .*/gm) ?? []) : [messages];
    return Boolean(one.reports?.test([...notices, ...shown].join("\n")));
  };
  const agrees = ({ result }: Run, index: number): boolean =>
    one.varies
      ? result.exit === 0 && (index === 0 || !isDeepStrictEqual(result, tasks[0].result))
      : isDeepStrictEqual(result, expected);
  const all = tasks.map(({ result, messages }) => `${abridged(result)}, log ${JSON.stringify(messages.slice(-300))}`);
  const both = `this machine gives ${abridged(expected)}, the tasks ${all.join(" and ")}`;
  // A named difference may begin with the second task of a container.
  expect(tasks.every(agrees), both).to.equal(!one.differs && !one.reports);
  if (one.reports) expect(tasks.every(isNamed), both).to.equal(true);
}

export function describeCells(cells: readonly Cell[]): void {
  describe("this machine and containers", function () {
    this.timeout(600_000);
    let workers: Awaited<ReturnType<typeof openWorkers>>;
    const prepared = new Map<string, ReturnType<typeof prepare>>();

    before(async () => {
      workers = await openWorkers();
    });
    after(() => workers?.close());

    async function prepare({ one, mode }: Cell) {
      const job = jobOf(workers.folder, one, mode);
      const local = await job.locally();
      if (one.varies) expect((await job.locally()).result).not.to.deep.equal(local.result);
      return { local, ...(await job.build()) };
    }

    for (const cell of cells) {
      const { one, mode, worker } = cell;
      const name = [nameOf(one), ...(mode ? [`reuse=${mode}`] : [])].join(", ");
      it(`${name}, worker=${worker}`, async () => {
        const preparing = prepared.get(name) ?? prepare(cell);
        prepared.set(name, preparing);
        const { local, program, task, notices } = await preparing;
        const isReused = mode !== "nothing";
        const tasks = await workers.run(worker, program, task, isReused || one.varies ? 2 : 1);
        const reports = (mode === "process" && one.reportsInProcess) || one.reports;
        expectAgreement({ ...one, reports }, local, tasks, notices);
      });
    }
  });
}
