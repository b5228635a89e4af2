import { inputRegion, inputRoots, toHex } from "@conun/vm";
import { taskSeed, tasksRoot } from "@conun/vm/internal";
import { expect } from "chai";
import { peekInputs } from "../src/requester/plan/inputs.ts";
import { chooseSeed } from "../src/requester/plan/job-seed.ts";
import { seedingOf } from "../src/requester/submit/key.ts";

async function tasksOf(inputs, seed = 0, program = "sim.py") {
  const tasks = [];
  for await (const task of (await peekInputs(inputs, 2, program, seed)).all) {
    tasks.push(typeof task === "function" ? await task() : task);
  }
  return tasks;
}
const seedsOf = async (...given) => (await tasksOf(...given)).map(({ seed }) => seed);
const numbers = (from, count) => Array.from({ length: count }, (_, i) => String(from + i));

describe("the seeds of a job's tasks", () => {
  it("differ between equal inputs, between jobs over other inputs or arguments, and between job seeds", async () => {
    const jobs = await Promise.all([
      seedsOf(Array(12).fill("same")),
      seedsOf(numbers(0, 12)),
      seedsOf(numbers(12, 12)),
      seedsOf(numbers(0, 12).map((n) => ({ args: ["sim.py", n] }))),
      seedsOf(numbers(12, 12).map((n) => ({ args: ["sim.py", n] }))),
      seedsOf(numbers(0, 12), 1),
      seedsOf(numbers(0, 12), 2n ** 256n - 1n),
    ]);
    expect(new Set(jobs.flat()).size).to.equal(7 * 12);
  });

  it("repeat for the same seed, whatever the program is called and however the input is given", async () => {
    const blobs = numbers(0, 5).map((text) => new Blob([text]));
    expect(await seedsOf(blobs, 7n, "renamed.py")).to.deep.equal(await seedsOf(numbers(0, 5), 7));
  });

  it("follow from a new job seed, unless one is given or follows from a key or a measurement", () => {
    const [one, other] = [`0x${"1".repeat(40)}`, `0x${"2".repeat(40)}`];
    const keyed = [chooseSeed(one, { key: "a" }), chooseSeed(one, { key: "b" }), chooseSeed(other, { key: "a" })];
    expect(new Set([...keyed, chooseSeed(one, {}), chooseSeed(one, {})]).size).to.equal(5);
    expect(chooseSeed(one, { key: "a", measured: { seed: 5n } })).to.equal(keyed[0]);
    expect(chooseSeed(one, { measured: { seed: 5n } })).to.equal(5n);
    expect(chooseSeed(one, { seed: 0, key: "a", measured: { seed: 5n } })).to.equal(0);
  });

  it("are the tasks' indices where a stored job has that seed", async () => {
    expect(await seedsOf(numbers(5, 3), "index")).to.deep.equal([0, 1, 2].map((index) => toHex(taskSeed(index))));
  });

  it("leave a task's own seed as it is", async () => {
    expect(await seedsOf([{ stdin: "a", seed: taskSeed(9) }], 7)).to.deep.equal([taskSeed(9)]);
  });

  it("refuse a job seed that is no whole number from 0", async () => {
    for (const seed of [-1, 1.5, Number.NaN, 2n ** 256n, "other"]) {
      expect(await seedsOf(["a"], seed).catch(({ code }) => code)).to.equal("ARGUMENT_INVALID");
    }
  });

  it("make a job with another seed other work, and one that was seeded by index the same", async () => {
    const inputs = numbers(0, 3);
    const specOf = (tasks) => ({ taskCount: 3n, tasksRoot: toHex(tasksRoot(inputRoots(tasks.map(inputRegion)))) });
    const found = (spec, seed) => seedingOf(spec, { name: "sim.py" }, inputs, { seed });
    const tasks = await tasksOf(inputs, 7);
    const [derived, byIndex] = [specOf(tasks), specOf(tasks.map((task, i) => ({ ...task, seed: taskSeed(i) })))];
    expect(await Promise.all([found(derived, 7), found(derived, 8), found(derived, undefined)])).to.deep.equal([
      ...[7, undefined, undefined],
    ]);
    expect(await Promise.all([found(byIndex, undefined), found(byIndex, 7)])).to.deep.equal(["index", undefined]);
  });
});
