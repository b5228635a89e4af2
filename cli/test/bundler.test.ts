import { expect } from "chai";
import { useFakeClock } from "../../test/lib/fake-clock.ts";
import { Bundler } from "../src/commands/job/bundles/bundler.ts";
import { decodeParts, encodeParts } from "../src/commands/job/bundles/format.ts";

const range = (count, first = 0) => Array.from({ length: count }, (_, index) => first + index);
const text = (bytes) => Buffer.from(bytes).toString();

describe("the bundles of an executor's calls", () => {
  const clock = useFakeClock();
  let bundler: Bundler;
  /** The tasks that have neither a result nor been withdrawn, oldest first. A call's input is its number. */
  let open: { index: number; seeds: string[]; calls: number[]; bytes: number }[];
  let delivered: { index: number; code: number; answer: number }[];
  let isEnded: boolean;

  beforeEach(() => {
    [open, delivered, isEnded] = [[], [], false];
    let count = 0;
    const job = {
      add({ stdin, seed }) {
        const parts = decodeParts(stdin)?.map(text) ?? [seed, text(stdin)];
        const [seeds, calls] = [0, 1].map((side) => parts.filter((_, place) => place % 2 === side));
        open.push({ index: count++, seeds, calls: calls.map(Number), bytes: stdin.length });
      },
      withdraw(index) {
        open = open.filter((task) => task.index !== index);
      },
      end() {
        isEnded = true;
      },
    };
    bundler = new Bundler(job, { seed: 7 }, async ({ index, code, output }, stdout = output) => {
      delivered.push({ index, code, answer: Number(text(stdout)) });
    });
  });
  afterEach(() => bundler[Symbol.dispose]());

  function add(numbers, width = 0) {
    for (const number of numbers) bundler.add({ stdin: Buffer.from(String(number).padStart(width)), args: ["p"] });
  }

  async function finish(task, { ran = task.calls.length, callMicros = 300, ...fields } = {}) {
    open = open.filter((one) => one !== task);
    const answers = task.calls.slice(0, ran).map((call) => Buffer.from(String(call)));
    const output = task.calls.length === 1 ? answers[0] : encodeParts(answers);
    const steps = BigInt(ran * callMicros);
    await bundler.receive({ index: task.index, kind: "halted", code: 0, output, steps, ...fields });
    await clock.advance(1);
  }

  /** Finishes the tasks in their order, and returns them. */
  async function drain(isWanted = (_) => true, fields = {}) {
    const tasks = [];
    for (let task = open.find(isWanted); task !== undefined; task = open.find(isWanted)) {
      tasks.push(task);
      await finish(task, fields);
    }
    return tasks;
  }

  async function firstBundle() {
    add(range(300));
    await drain(({ calls }) => calls.length === 1);
    return open[0];
  }

  function expectAnswers(numbers) {
    const pairs = delivered.map(({ index, answer }) => [index, answer]).sort(([one], [other]) => one - other);
    expect(pairs).to.deep.equal(numbers.map((number) => [number, number]));
  }

  it("gives each of many short calls its answer and its own seed, in few tasks", async () => {
    add(range(3000));
    bundler.end();
    expect(isEnded).to.equal(false);
    const tasks = await drain();
    expectAnswers(range(3000));
    expect(tasks.length).to.be.lessThan(200);
    expect(new Set(tasks.flatMap(({ seeds }) => seeds)).size).to.equal(3000);
    expect(isEnded).to.equal(true);
  });

  it("sends a few calls at once and singly, also right after bundles", async () => {
    add(range(1000));
    await drain();
    add(range(9, 1000));
    expect(open.map(({ calls }) => calls)).to.deep.equal(range(9, 1000).map((number) => [number]));
  });

  it("sends calls that give no result to ever more machines, although earlier ones were short", async () => {
    add(range(20));
    await drain();
    add(range(300, 20));
    await clock.advance(1200);
    expect(open.map(({ calls }) => calls)).to.deep.equal(range(300, 20).map((number) => [number]));
  });

  it("never bundles long calls", async () => {
    add(range(500));
    expect(await drain(undefined, { callMicros: 50_000 })).to.have.length(500);
  });

  it("sends more tasks at once the longer the calls take", async () => {
    add(range(1000));
    expect(open).to.have.length(32);
    for (const task of open.slice(0, 10)) await finish(task, { callMicros: 2e6 });
    expect(open).to.have.length(256);
  });

  it("keeps a bundle small enough for a message", async () => {
    add(range(300), 10_000);
    const sizes = (await drain()).map(({ bytes }) => bytes);
    expect(Math.max(...sizes)).to.be.within(40_000, 50_000);
  });

  it("gives the exit code to the last call that has run, and sends the rest again", async () => {
    const bundle = await firstBundle();
    await finish(bundle, { ran: 2, code: 1 });
    await drain();
    expectAnswers(range(300));
    expect(delivered.filter(({ code }) => code !== 0).map(({ index }) => index)).to.deep.equal([bundle.calls[1]]);
  });

  const failures = {
    "met a limit": { kind: "trapped" },
    crashed: { code: 139, output: new Uint8Array(0) },
    "lost a part of its output": { output: encodeParts([Buffer.from("1000")]).subarray(0, -1) },
    "its output in storage": { stored: {} },
  };
  for (const [what, fields] of Object.entries(failures)) {
    it(`runs the calls singly if their bundle has ${what}`, async () => {
      const bundle = await firstBundle();
      await finish(bundle, fields);
      const singles = (await drain()).filter(({ calls }) => calls.length === 1).flatMap(({ calls }) => calls);
      expect(singles).to.include.members(bundle.calls);
      expectAnswers(range(300));
    });
  }

  it("frees the neighbours of a slow call after two seconds", async () => {
    const slow = (await firstBundle()).calls[1];
    const isFast = ({ calls }) => !calls.includes(slow);
    await drain(isFast);
    await clock.advance(2000);
    await drain(isFast);
    expectAnswers(range(300).filter((number) => number !== slow));
    expect(open.map(({ calls }) => calls)).to.deep.equal([[slow]]);
  });

  it("keeps a bundle that only waits behind others", async () => {
    await firstBundle();
    const last = open.at(-1);
    for (const task of open.slice(0, 3)) {
      await clock.advance(1000);
      await finish(task);
    }
    expect(open).to.include(last);
  });

  it("withdraws a bundle with its last call, and never sends a waiting call that is withdrawn", async () => {
    const bundle = await firstBundle();
    const partly = open[1];
    const withdrawn = [...bundle.calls, partly.calls[0], 299];
    for (const number of withdrawn) bundler.withdraw(number);
    expect(open).to.include(partly).and.not.include(bundle);
    expect((await drain()).flatMap(({ calls }) => calls)).not.to.include(299);
    expectAnswers(range(300).filter((number) => !withdrawn.includes(number)));
  });
});
