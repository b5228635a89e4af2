import { expect } from "chai";
import { con } from "../src/protocol/amounts.ts";
import { NOBODY } from "../src/protocol/primitives.ts";
import type { Job } from "../src/requester/job.ts";
import { Purse } from "../src/requester/pipeline/purse.ts";
import { type Finder, type PipelineStep, placeSteps } from "../src/requester/pipeline/steps.ts";

const LIMITS = { steps: 1000n, pages: 16n, outputBytes: 100n };

/** Jobs by their keys; programs are known by their names. */
function requester(jobs: Readonly<Record<string, { done?: boolean; settled?: number }>>): Finder & { asked: string[] } {
  const asked: string[] = [];
  return {
    asked,
    load: async (program) => ({ id: program }) as never,
    find: async (key) => {
      asked.push(key);
      const found = jobs[key];
      if (found === undefined) return undefined;
      const progress = { done: true, settled: 1, spent: found.settled === 0 ? 0n : 1n, ...found };
      const spec = { limits: LIMITS, replicas: 1, resolver: NOBODY, taskCount: 1n, batchSize: 1 };
      return {
        id: key,
        spec,
        state: async () => ({ batches: new Map() }),
        wait: async () => progress,
      } as unknown as Job;
    },
  };
}

const place = async (
  jobs: Parameters<typeof requester>[0],
  ...steps: readonly (Omit<PipelineStep, "program"> & { readonly program: string })[]
) => placeSteps(requester(jobs), steps, { key: "k" });

describe("the steps of a pipeline", () => {
  it("are found by all that they are made from", async () => {
    const steps = [{ program: "a" }, { program: "b", group: 2 }, { program: "c" }];
    const placed = await place({ "k > a 1": {}, "k > a 1 > b 2": {} }, ...steps);
    expect(placed.map(({ key }) => key)).to.deep.equal(["k > a 1", "k > a 1 > b 2", "k > a 1 > b 2 > c 1"]);
    expect(placed.map(({ job }) => job !== undefined)).to.deep.equal([true, true, false]);
  });

  it("are other ones with other settings, and so are those that read their outputs", async () => {
    const limits = { steps: 2000n, memoryBytes: undefined };
    const placed = await place({ "k > a 1": {}, "k > a 1 > b 1": {} }, { program: "a", limits }, { program: "b" });
    expect(placed.map(({ job }) => job)).to.deep.equal([undefined, undefined]);
    expect(placed[0]?.key).to.equal("k > a 1 steps 2000");
    const [priced] = await place({ "k > a 1": {} }, { program: "a", price: { stepPrice: 7n } });
    expect(priced?.job?.id, "what is posted keeps its price").to.equal("k > a 1");
  });

  it("are found under keys without settings, where the job has these", async () => {
    const own = { limits: { steps: LIMITS.steps, memoryBytes: 2 ** 20, outputBytes: 100 }, replicas: 1 };
    const [found] = await place({ "k > a 1": {} }, { program: "a", ...own, resolver: "votes" });
    expect(found?.job?.id).to.equal("k > a 1");
    for (const other of [{ replicas: 2 }, { resolver: "proofs" }, { limits: { outputBytes: 99 } }] as const) {
      const [placed] = await place({ "k > a 1": {} }, { program: "a", ...own, ...other });
      expect(placed?.job, Object.keys(other).join()).to.equal(undefined);
    }
  });

  it("are posted anew where a job ended without a result and without cost", async () => {
    const jobs = { "k > a 1": { settled: 0 }, "k > a 1 attempt 2": { settled: 0 } };
    const [placed] = await place(jobs, { program: "a" });
    expect(placed).to.include({ key: "k > a 1 attempt 3", isVoid: true });
    expect(placed?.job?.id).to.equal("k > a 1 attempt 2");
    const [running] = await place({ "k > a 1": { settled: 0, done: false } }, { program: "a" });
    expect(running).to.include({ key: "k > a 1", isVoid: false });
  });

  it("read outputs of steps before them alone", async () => {
    const [, , last] = await place({}, { program: "a" }, { program: "b", from: [] }, { program: "c", from: [0, 1] });
    expect(last?.sources).to.deep.equal([0, 1]);
    for (const from of [[1], [2], [-1], [0.5]]) {
      const failing = place({}, { program: "a" }, { program: "b", from });
      expect(await failing.catch(({ code }) => code), String(from)).to.equal("ARGUMENT_INVALID");
    }
  });
});

describe("the money that jobs share", () => {
  it("is lent to a holder without waiting for that holder", async () => {
    const purse = new Purse(5n);
    await purse.take(3n);
    expect(await purse.takeMore(4n)).to.equal(2n);
    purse.add(2n);
    purse.giveBack(1n);
    expect(await purse.take(9n)).to.equal(3n);
  });

  it("is waited for where others hold it, and all that is left is enough where nobody does", async () => {
    const purse = new Purse(con("5"));
    const taken: string[] = [];
    const take = async (name: string, wished: bigint) => {
      const amount = await purse.take(wished);
      taken.push(`${name} ${amount / con("1")}`);
    };
    await take("first", con("3"));
    const second = take("second", con("4"));
    const third = take("third", con("9"));
    await take("small", con("1"));
    expect(taken).to.deep.equal(["first 3", "small 1"]);
    purse.giveBack(con("2"));
    purse.giveBack(con("1"));
    await second;
    expect(taken.slice(2)).to.deep.equal(["second 4"]);
    purse.giveBack(0n);
    await third;
    expect(taken.slice(3)).to.deep.equal(["third 0"]);
  });
});

describe("a pipeline option in a place where it would not apply", () => {
  it("is refused", async () => {
    const refusal = (step, options) =>
      placeSteps(requester({}), [{ program: "a", ...step }], { key: "k", ...options }).catch(({ message }) => message);
    expect(await refusal({}, { pool: "lab" })).to.contain("give it to each step");
    expect(await refusal({ budget: 0n }, {})).to.contain("give it to the pipeline");
    expect(await refusal({ private: true }, {})).to.contain("cannot be private");
  });
});
