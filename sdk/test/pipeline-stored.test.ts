import { expect } from "chai";
import * as fc from "fast-check";
import type { Job } from "../src/requester/job.ts";
import { joinOutputs } from "../src/requester/pipeline/outputs.ts";
import { outputSource } from "../src/requester/pipeline/source.ts";
import { type LazyBytes, seeded, toTask } from "../src/requester/plan/inputs.ts";
import { storageError } from "../src/storage/errors.ts";
import { httpStorage, type ServiceClient } from "../src/storage/http/http-storage.ts";
import { publishInputs } from "../src/storage/publish/inputs.ts";
import type { Storage } from "../src/storage/storage.ts";
import { Bench, failsWith, noise } from "./storage/helpers.ts";
import { finishedJob } from "./support/finished-job.ts";

const PROGRAM = "sum.wasm";
const SEED = 2n ** 200n + 7n;
const TOKEN = "secret";

const bench = new Bench();
after(() => bench.clean());

/** CID of what the first batch gave. */
async function bundleOf(job: Job): Promise<string> {
  const [revealed] = (await job.state()).timeline;
  return revealed?.name === "ResultRevealed" ? (revealed.hint.split(" ")[0] ?? "") : "";
}

const tasksOf = (inputs: Iterable<Uint8Array | LazyBytes>) =>
  [...inputs].map((input, index) => seeded(toTask(input, PROGRAM), index, SEED));

describe("outputs that become inputs where they are stored", () => {
  let url: string;
  let storage: ServiceClient;
  /** The storage with other answers. */
  const altered = (answers: object): Storage =>
    new Proxy<Storage>(storage, {
      get(target, name) {
        if (name in answers) return answers[name as never];
        const own = target[name as keyof Storage];
        return typeof own === "function" ? own.bind(target) : own;
      },
    });
  before(async () => {
    ({ url } = await bench.service({ token: TOKEN }));
    storage = httpStorage({ url, token: TOKEN });
  });

  it("are the same inputs as those that are read and stored here", async () => {
    const outcome = fc.option(fc.oneof({ weight: 5, arbitrary: fc.string({ maxLength: 40 }) }, fc.constant("failed")), {
      freq: 12,
      nil: undefined,
    });
    const job = fc.record({
      outcomes: fc.array(outcome, { minLength: 1, maxLength: 30 }),
      batchSize: fc.integer({ min: 1, max: 9 }),
    });
    const property = fc.property(
      fc.array(job, { minLength: 1, maxLength: 2 }),
      fc.integer({ min: 1, max: 12 }),
      async (made, group) => {
        const jobs = await Promise.all(
          made.map(({ outcomes, batchSize }) => finishedJob(outcomes, batchSize, storage)),
        );
        const leftOut: [object[], object[]] = [[], []];
        const inputs: Uint8Array[] = [];
        try {
          for await (const input of joinOutputs(jobs, { group, onLeftOut: (tasks) => leftOut[0].push(tasks) })) {
            inputs.push(input);
          }
        } catch (error) {
          expect(error).to.include({ code: "PIPELINE_STOPPED" });
        }
        const joining = { group, onLeftOut: (tasks: object) => leftOut[1].push(tasks) };
        const finding = outputSource(jobs, { storage, providers: [] }, joining);
        if (inputs.length === 0) {
          expect(await finding.catch(({ code }) => code)).to.equal("PIPELINE_STOPPED");
          return;
        }
        const { read, stored } = await finding;
        expect(stored?.taskCount).to.equal(inputs.length);
        expect(leftOut[1]).to.deep.equal(leftOut[0]);
        const { checkpoint } = stored ?? {};
        const chunks = typeof checkpoint === "function" ? await checkpoint(PROGRAM, SEED) : undefined;
        expect(chunks?.stored.size).to.be.greaterThan(0);
        const { tasksRoot } = await publishInputs(tasksOf(inputs), storage);
        const lazy = tasksOf(read() as Iterable<LazyBytes>);
        expect((await publishInputs(lazy, storage, { checkpoint: chunks })).tasksRoot).to.equal(tasksRoot);
        expect((await publishInputs(lazy, storage)).tasksRoot, "read one by one").to.equal(tasksRoot);
      },
    );
    await fc.assert(property, { numRuns: 40, seed: 20_261_222 });
  }).timeout(60_000);

  it("do not come here, but for a few", async () => {
    let received = 0;
    const counting: typeof fetch = async (...request) => {
      const response = await fetch(...request);
      received += Number(response.headers.get("content-length") ?? 0);
      return response;
    };
    const outputs = Array.from({ length: 64 }, (_, i) => Buffer.from(noise(200_000, i)).toString("base64"));
    const size = outputs.reduce((sum, { length }) => sum + length, 0);
    const job = await finishedJob(outputs, 4, storage);
    const own = httpStorage({ url, token: TOKEN, fetch: counting });
    const { stored } = await outputSource([job], { storage: own, providers: [] }, {});
    const { checkpoint } = stored ?? {};
    const chunks = typeof checkpoint === "function" ? await checkpoint(PROGRAM, SEED) : undefined;
    expect(chunks?.stored.size).to.be.greaterThan(10);
    expect(received / size).to.be.below(0.2);
  });

  it("are read here where the storage cannot join them", async () => {
    const job = await finishedJob(["a", "b"], 1, storage);
    const refuse = () => Promise.reject(storageError("STORAGE_NOT_FOUND", "No provider has the bundle."));
    const answers = [{ joinOutputs: undefined }, { describeOutputs: refuse }];
    for (const answer of answers) {
      const older = altered(answer);
      const { read, stored } = await outputSource([job], { storage: older, providers: [] }, { group: 2 });
      expect(stored).to.equal(undefined);
      for await (const input of read()) expect(Buffer.from(input as Uint8Array).toString()).to.equal("ab");
    }
  });

  it("are compared with what the storage made of them", async () => {
    const job = await finishedJob(["a"], 1, storage);
    const other = await finishedJob(["b"], 1, storage);
    const bundles = [await bundleOf(other)];
    const joinOutputs: Storage["joinOutputs"] = (join) =>
      storage.joinOutputs?.({ ...join, bundles }) ?? Promise.reject(new Error("none"));
    const wrong = altered({ joinOutputs });
    const { stored } = await outputSource([job], { storage: wrong, providers: [] }, {});
    const { checkpoint } = stored ?? {};
    if (typeof checkpoint !== "function") throw new Error("nothing is joined");
    await failsWith("STORAGE_WRONG_ROOT", checkpoint(PROGRAM, SEED));
  });

  it("are joined for those who may store alone, and only in order", async () => {
    const job = await finishedJob(["a", "b"], 2, storage);
    const cid = await bundleOf(job);
    const join = {
      taskCount: 2,
      chunkTasks: 2,
      firstTask: 0,
      args: [],
      bundles: [cid],
      inputs: [
        [0, 1],
        [1, 1],
      ],
    };
    const ask = async (body: object, token = TOKEN): Promise<number> => {
      const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
      return (await fetch(`${url}/v0/inputs`, { method: "POST", body: JSON.stringify(body), headers })).status;
    };
    expect(await ask(join)).to.equal(201);
    expect(await ask(join, "other")).to.equal(401);
    expect((await fetch(`${url}/v0/outputs/${cid}`)).status).to.equal(401);
    const wrong = [
      {
        inputs: [
          [1, 1],
          [0, 1],
        ],
      },
      { inputs: [[1, 2]] },
      { chunkTasks: 3 },
      { firstTask: 1 },
      { inputs: [] },
    ];
    for (const part of wrong) expect(await ask({ ...join, ...part }), JSON.stringify(part)).to.equal(400);
    expect(await ask({ ...join, bundles: [(await storage.put(noise(50, 1))).cid] })).to.equal(422);
  });
});
