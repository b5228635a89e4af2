import { rejects } from "node:assert/strict";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { unpackTar } from "modern-tar";
import { appendFolder, listOutFolder } from "../src/node/containers/out-folder.ts";
import { con } from "../src/protocol/amounts.ts";
import { NOBODY } from "../src/protocol/primitives.ts";
import type { Job } from "../src/requester/job.ts";
import { loadedOutputs } from "../src/requester/pipeline/large-outputs.ts";
import type { Finder } from "../src/requester/pipeline/options.ts";
import { Purse } from "../src/requester/pipeline/purse.ts";
import { inputOf } from "../src/requester/pipeline/reads.ts";
import type { PipelineStep } from "../src/requester/pipeline/step.ts";
import { placeSteps } from "../src/requester/pipeline/steps.ts";
import { storageError } from "../src/storage/errors.ts";

const LIMITS = { steps: 1000n, pages: 16n, outputBytes: 100n };

/** Of a chain without logs. */
const client = {
  address: NOBODY,
  signer: {},
  tx: {},
  deployment: { market: NOBODY },
  provider: { getBlockNumber: async () => 0 },
};

/** Jobs by their keys; programs are known by their names. */
function requester(jobs: Readonly<Record<string, { done?: boolean; settled?: number }>>): Finder & { asked: string[] } {
  const asked: string[] = [];
  return {
    asked,
    client,
    load: async (program) => ({ id: program, bytes: new Uint8Array(), traits: { isDeterministic: true } }) as never,
    find: async (key) => {
      asked.push(key);
      const found = jobs[key];
      if (found === undefined) return undefined;
      const progress = { done: true, settled: 1, spent: found.settled === 0 ? 0n : 1n, ...found };
      const spec = { requester: NOBODY, limits: LIMITS, replicas: 1, resolver: NOBODY, taskCount: 1n, batchSize: 1 };
      return {
        id: key,
        spec,
        client,
        state: async () => ({
          postedBlock: 1,
          batches: new Map(found.claimed && [[0n, { status: found.status, assignments: [] }]]),
        }),
        longRun: async () => undefined,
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
    const last = `k > a 1 > b 2 > c 1 seed ${placed[2].step.seed}`;
    expect(placed.map(({ key }) => key)).to.deep.equal(["k > a 1", "k > a 1 > b 2", last]);
    expect(placed.map(({ job }) => job !== undefined)).to.deep.equal([true, true, false]);
  });

  it("get a seed of their own from the pipeline's key, and are found with it", async () => {
    const steps = [{ program: "a" }, { program: "b", from: [] }];
    const [first, other] = [await place({}, ...steps), await placeSteps(requester({}), steps, { key: "other" })];
    expect(new Set([...first, ...other].map(({ step }) => step.seed)).size).to.equal(4);
    const [again] = await place({ [first[0].key]: {} }, ...steps);
    expect([again.job.id, again.step.seed]).to.eql([first[0].key, first[0].step.seed]);
  });

  it("are other ones with other settings, and so are those that read their outputs", async () => {
    const limits = { steps: 2000n, memoryBytes: undefined };
    const placed = await place({ "k > a 1": {}, "k > a 1 > b 1": {} }, { program: "a", limits }, { program: "b" });
    expect(placed.map(({ job }) => job)).to.deep.equal([undefined, undefined]);
    expect(placed[0]?.key).to.match(/^k > a 1 seed \d+ steps 2000$/);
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

  it("keep an unpaid job whose batches may have been backed up, unless an earlier release has replaced it", async () => {
    const jobs = { "k > a 1": { settled: 0, claimed: true } };
    const failed = { "k > a 1": { ...jobs["k > a 1"], status: "refunded" } };
    expect((await place(failed, { program: "a" }))[0].isVoid, "no quorum").to.equal(true);
    expect((await place(jobs, { program: "a" }))[0]).to.include({ key: "k > a 1", isVoid: false });
    expect((await place({ ...jobs, "k > a 1 attempt 2": {} }, { program: "a" }))[0].key).to.equal("k > a 1 attempt 2");
  });

  it("keep a job that was seeded by index", async () => {
    const [placed] = await place({ "k > a 1 seed index": {} }, { program: "a" });
    expect([placed.key, placed.step.seed]).to.deep.equal(["k > a 1 seed index", "index"]);
  });

  it("have another key only for settings that change results or privacy", async () => {
    const jobs = { "k > a 1": {}, "k > a 1 > b 1": {} };
    const keyWith = async (settings) =>
      (await place(jobs, { program: "a" }, { program: "b", seed: 0, ...settings }))[1].key;
    const same = { pool: 1, private: false, reads: "stdout", seed: 0n, prepaid: true, checkpoints: {}, tolerance: 0 };
    expect(await keyWith(same)).to.equal("k > a 1 > b 1");
    const others = [{ pool: 1, private: true }, { reads: "/out/a" }, { seed: 7 }];
    expect(await Promise.all(others.map(keyWith))).to.deep.equal(
      ["private 1", 'reads "/out/a"', "seed 7"].map((words) => `k > a 1 > b 1 ${words}`),
    );
  });

  it("publish the inputs or outputs of a private step only if they say so", async () => {
    const secret = { program: "a", pool: 1, private: true };
    for (const from of [[0], []]) {
      const error = await place({}, secret, { program: "b", from }).catch((thrown) => thrown);
      expect(error.message).to.match(/^Step 2: .* inputs of a public one/);
      expect(await place({}, secret, { program: "b", from, private: false }, { program: "c" })).to.have.length(3);
    }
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

describe("the files that a step reads", () => {
  const NAME = `deep/${"é".repeat(80)}`;
  let outputs = [];
  before(async () => {
    const folder = await mkdtemp(join(tmpdir(), "conun-reads-"));
    for (const name of ["deep", "empty"]) await mkdir(join(folder, name));
    await writeFile(join(folder, NAME), "file;");
    const output = await appendFolder(Buffer.from("printed;"), await listOutFolder(folder));
    outputs = [4, 5].map((task) => [task, output]);
    await rm(folder, { recursive: true });
  });

  it("are concatenated by name, or archived", async () => {
    expect(Buffer.from(await inputOf(outputs, `/out/${NAME}`, 2)).toString()).to.equal("file;file;");
    const names = async (group) =>
      (await unpackTar(await inputOf(outputs.slice(0, group), "/out", group))).map(({ header }) => header.name);
    expect(await names(1)).to.deep.equal(["empty/", NAME]);
    expect(await names(2)).to.deep.equal(["4/empty/", `4/${NAME}`, "5/empty/", `5/${NAME}`]);
  });

  it("must exist, and be in /out", async () => {
    const error = await inputOf(outputs, "/out/other", 2).catch((thrown) => thrown);
    expect(error.message).to.contain("Task 4").and.contain(NAME);
    for (const reads of ["a.txt", "/out/", "/out/../a", "/outer", ""]) {
      const refused = await place({}, { program: "a" }, { program: "b", reads }).catch(({ code }) => code);
      expect(refused, reads).to.equal("ARGUMENT_INVALID");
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
    expect(await refusal({}, { private: true })).to.contain("give it to each step");
    expect(await refusal({ reads: "/out" }, {})).to.contain("reads the pipeline's inputs");
  });
});

describe("an output that is stored as files", () => {
  const sizes = { small: 5, huge: 2 ** 30, lost: 1 };
  const stored = {
    stdout: { cid: "printed", size: 7 },
    files: new Map(Object.entries(sizes).map(([cid, size]) => [cid, { cid, size }])),
    folders: [],
    async *read({ cid, size }) {
      if (cid.length !== size) throw storageError("STORAGE_NOT_FOUND", "It is gone.");
      yield Buffer.from(cid);
    },
  };
  const group = [[0, { jobId: "0x12", output: new Uint8Array(0), stored }]];
  const read = async (reads) => Buffer.from(await inputOf(await loadedOutputs(group, reads), reads, 1)).toString();

  it("is downloaded only as far as a step reads it, and stops a step that cannot have it", async () => {
    expect([await read("stdout"), await read("/out/small")]).to.deep.equal(["printed", "small"]);
    for (const reads of ["/out", "/out/huge"]) await rejects(read(reads), /1 GiB of job 0x12.*at most 256 MiB/);
    await rejects(read("/out/lost"), { code: "PIPELINE_STOPPED", message: /not in storage/ });
    await rejects(read("/out/typo"), /include "small", "huge"/);
  });
});
