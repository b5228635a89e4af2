import { expect } from "chai";
import PQueue from "p-queue";
import type { PhoneReport } from "../../src/phones/messages.ts";
import { type Execute, type Outcome, type Task, taskOf } from "../../src/runtime/execute.ts";
import { MIGRATIONS } from "../../src/store/migrations.ts";
import { crewOf, journal } from "../lib/phones.ts";
import { account, jobOf } from "../lib/samples.ts";
import { seeded } from "../lib/seeded.ts";
import { VirtualTime } from "../lib/virtual-time.ts";

const CORES = 2;
const TASKS = 40;
const TASK_MS = 1_000;
const HOUR = 3_600_000;
const { signal } = new AbortController();
const PAY = 4n * 10n ** 17n;
/** By proofs: a single wrong task costs the bond, a hundred times what a batch pays. */
const job = jobOf({
  batchSize: TASKS,
  taskCount: 1_000_000n,
  resolver: account(5),
  taskFee: PAY / BigInt(TASKS),
  bond: 100n * PAY,
});

const truth = ({ index }: Task): Outcome => {
  return { kind: "halted", code: 0, output: Uint8Array.of(Number(index % 251n)), steps: 1000n + (index % 7n) };
};

/** How a phone behaves with its next answer or pile. */
interface Character {
  readonly name: string;
  readonly lies: (answers: number, draw: number) => boolean;
  readonly leaves: (draw: number) => boolean;
}

const honest: Character = { name: "honest", lies: () => false, leaves: () => false };
const sleepy: Character = { name: "sleepy", lies: () => false, leaves: (draw) => draw < 0.3 };
const liar: Character = { name: "liar", lies: (_, draw) => draw < 0.1, leaves: () => false };
const patient: Character = { name: "patient", lies: (answers) => answers > 150, leaves: (draw) => draw < 0.05 };

/** A worker with its crew, in a time of their own. @param risk What the owner puts up for new phones. */
function stage(seed: number, risk = 0n) {
  const time = new VirtualTime();
  const draw = seeded(seed);
  const pool = new PQueue({ concurrency: CORES });
  const execute: Execute = async (task) => {
    await pool.add(() => time.sleep(TASK_MS));
    return truth(task);
  };
  return { time, draw, ...crewOf(execute, { cores: CORES, risk, draw, clock: () => time.now }) };
}

type Stage = ReturnType<typeof stage>;

/** A phone that computes at a third of a core's speed for as long as the worker wants it. */
async function phone(
  { time, draw, crew }: Stage,
  { name, lies, leaves }: Character,
  isOver: () => boolean,
): Promise<void> {
  const id = crew.join(name, 2 ** 30) as string;
  let answers = 0;
  let report: PhoneReport = { pile: 0, answers: [] };
  while (!isOver() && crew.has(id)) {
    crew.report(id, report);
    await crew.judged(id);
    const { pile, tasks } = crew.hand(id);
    const seconds = (3 * TASK_MS) / 1000;
    await time.sleep(Math.max(10_000, tasks.length * seconds * 1000));
    if (leaves(draw())) await time.sleep(HOUR);
    report = {
      pile,
      answers: tasks.map((lent, task) => {
        const outcome = truth(lent.slot.task);
        const isLie = lies(++answers, draw());
        return { task, seconds, outcome: isLie ? { ...outcome, steps: outcome.steps + 1n } : outcome };
      }),
    };
  }
}

const tasksOf = (batch: bigint): readonly Task[] =>
  Array.from({ length: TASKS }, (_, i) => {
    const index = batch * BigInt(TASKS) + BigInt(i);
    return taskOf(job, job.spec.programId as never, { index, input: new Uint8Array(), timeoutSeconds: 60 });
  });

/** Has a worker compute batches with fifty phones. Returns how many results were wrong, and the seconds that it took. */
async function work(all: Stage, batches: number, characters: readonly Character[]) {
  const { computer, isDoubtful, roster, time } = all;
  let [next, wrong, isOver] = [0n, 0, false];
  const line = async (): Promise<void> => {
    while (next < batches) {
      const batch = next++;
      const tasks = tasksOf(batch);
      const run = {
        tasks,
        signal,
        taskSeconds: TASK_MS / 1000,
        work: { job, batch, program: new Uint8Array(), pay: () => 0n },
      };
      let { outcomes } = await computer.run(run);
      while (isDoubtful(job.id, batch)) ({ outcomes } = await computer.run(run));
      if (outcomes.some(({ steps }, i) => steps !== truth(tasks[i] as Task).steps)) wrong++;
      const steps = outcomes.reduce((sum, one) => sum + one.steps, 0n);
      void time.sleep(60_000).then(() => roster.paid(job.id, batch, { amount: PAY, steps }));
    }
  };
  const phones = Array.from({ length: 50 }, (_, i) =>
    phone(all, characters[i % characters.length] as Character, () => isOver),
  );
  await time.until(Promise.all(Array.from({ length: 30 }, line)));
  const seconds = time.now / 1000;
  isOver = true;
  await time.until(Promise.all(phones));
  return { wrong, seconds };
}

const secondsAlone = (batches: number): number => (batches * TASKS * TASK_MS) / CORES / 1000;

describe("a worker with fifty phones", function () {
  this.timeout(60_000);

  it("commits to nothing wrong and loses no time, whoever lies, leaves or sleeps", async () => {
    const all = stage(3);
    const characters = [honest, honest, sleepy, honest, liar, honest, sleepy, honest, patient, honest];
    const { wrong, seconds } = await work(all, 300, characters);
    expect(wrong).to.equal(0);
    expect(seconds).to.be.lessThan(1.01 * secondsAlone(300));
    const named = (name: string) => all.crew.status().filter((one) => one.name === name);
    expect([...named("honest"), ...named("sleepy")].filter(({ dropped }) => dropped)).to.deep.equal([]);
    expect(named("liar").every(({ dropped }) => dropped?.includes("was wrong"))).to.equal(true);
    expect(named("honest").every(({ earned }) => BigInt(earned) > 0n)).to.equal(true);
  });

  it("is several times as fast with phones that are trusted", async () => {
    const { wrong, seconds } = await work(stage(5, 10n * job.spec.bond), 300, [honest]);
    expect(wrong).to.equal(0);
    expect(seconds).to.be.lessThan(secondsAlone(300) / 3);
  });

  it("loses no time by a phone that never comes back", async () => {
    const { computer, crew, time } = stage(4);
    const done = computer.run({
      tasks: tasksOf(0n),
      signal,
      taskSeconds: 1,
      work: { job, batch: 0n, program: new Uint8Array(), pay: () => 0n },
    });
    const id = crew.join("gone", 2 ** 30) as string;
    crew.report(id, { pile: 0, answers: [] });
    expect(crew.hand(id).tasks).to.have.length.greaterThan(0);
    await time.until(done);
    expect(time.now / 1000).to.equal(secondsAlone(1));
  });

  it("gives a phone no task of a private job", async () => {
    const { computer, crew, time } = stage(4);
    const work = { job, batch: 0n, program: new Uint8Array(), pay: () => 0n, isPrivate: true };
    const done = computer.run({ tasks: tasksOf(0n), signal, taskSeconds: 1, work });
    const id = crew.join("curious", 2 ** 30) as string;
    crew.report(id, { pile: 0, answers: [] });
    expect(crew.hand(id).tasks).to.deep.equal([]);
    await time.until(done);
  });

  it("keeps the phones, their earnings and their unchecked answers from a journal of an earlier release", () => {
    const database = journal(6);
    database.exec(`
      INSERT INTO phone VALUES ('a', 'Pixel', 100, 200, 7, '70', '30', NULL), ('b', 'iPad', 150, 250, 1, '0', '0', 'it lied');
      INSERT INTO phone_share VALUES ('0x01', '0', 'a', '10', '4', '50'), ('0x01', '1', 'b', '10', '0', '9')`);
    for (const step of MIGRATIONS.slice(6)) database.exec(step);
    const { crew, isDoubtful, roster } = crewOf(async (task) => truth(task), { database });
    const away = { here: false, checked: 1 };
    expect(crew.status()).to.deep.equal([
      { name: "Pixel", since: 100, seen: 200, tasks: 7, earned: "70", awaited: "50", dropped: undefined, ...away },
      { name: "iPad", since: 150, seen: 250, tasks: 1, earned: "0", awaited: "9", dropped: "it lied", ...away },
    ]);
    expect([crew.join("Pixel", 1, "a"), crew.join("iPad", 1, "b"), roster.out]).to.deep.equal(["a", undefined, []]);
    expect([0n, 1n].map((batch) => isDoubtful("0x01", batch))).to.deep.equal([false, true]);
    roster.paid("0x01", 0n, { amount: 100n, steps: 20n });
    expect(roster.get("a")).to.include({ earned: 120n, credit: 50n });
  });
});
