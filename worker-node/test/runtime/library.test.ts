import { randomBytes } from "node:crypto";
import { mkdtemp, readdir, rm, stat, truncate } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { NOBODY } from "@conun/sdk";
import { publishInputs, publishJobManifest } from "@conun/sdk/storage";
import { createStorageService, type StorageService } from "@conun/storage-node";
import { pin } from "@conun/vm";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { pino } from "pino";
import { withCustomSection } from "../../../vm/src/wasm/sections.ts";
import { Computer } from "../../src/runtime/computer.ts";
import { disputeSource } from "../../src/runtime/dispute-source.ts";
import { poolExecute } from "../../src/runtime/execute.ts";
import { JobLibrary, MaterialError } from "../../src/runtime/library.ts";
import { PROGRAM } from "../../src/runtime/self-test/known-answer.ts";
import { StorageClients } from "../../src/runtime/storage.ts";
import { Recomputer } from "../../src/services/watch/recomputer.ts";
import { EngineBlocks } from "../../src/store/engine-blocks.ts";
import { JobDataCache } from "../../src/store/job-data-cache.ts";
import type { JobView } from "../../src/strategy/view.ts";
import { specOf, word } from "../lib/samples.ts";

const CID = "bafkreifzjut3te7nhyekklss27nh3k72ysco7y32koao5eei66wof36n5e";
const MANIFEST = {
  kind: "conun/job",
  version: 3,
  name: "",
  description: "",
  outputs: { mediaType: "text/plain" },
} as const;

describe("material of a job", () => {
  let service: StorageService;
  const storages = new StorageClients();
  before(async () => {
    service = createStorageService({ dataDir: null });
    await service.start();
  });
  after(async () => {
    await storages.stop();
    await service.stop();
  });

  async function failureOf(hint: string, manifestDigest: string): Promise<MaterialError> {
    const job = { hint, spec: { manifestDigest, resolver: NOBODY } } as JobView;
    const jobData = new JobDataCache(tmpdir());
    const pool = {} as never; // a program is never reached
    const library = new JobLibrary({ storages, jobData, pool, timeoutMs: 3_000 });
    const error = await library.material(job, new AbortController().signal).catch((caught: unknown) => caught);
    if (error instanceof MaterialError) return error;
    throw new Error("no MaterialError", { cause: error });
  }

  it("bytes that are wrong and storage that is not to be had are told apart", async () => {
    const stored = { cid: CID, size: 1 };
    const manifest = { ...MANIFEST, program: stored, inputs: stored };
    const { cid, digest } = await publishJobManifest(manifest, service.storage);
    const { cid: text_ } = await service.storage.put(new TextEncoder().encode("no manifest"));
    const other = `0x${"11".repeat(32)}`;
    const cases: [string, string, string, string, number][] = [
      [`${cid} ${service.url}`, other, "INPUTS_MISMATCH", "content-wrong", 6],
      [`${text_} ${service.url}`, digest, "INPUTS_MISMATCH", "content-wrong", 6],
      [`${cid} http://127.0.0.1:9`, digest, "MATERIAL_UNAVAILABLE", "manifest-unavailable", 8],
      [`${CID} ${service.url}`, digest, "MATERIAL_UNAVAILABLE", "manifest-unavailable", 8],
      ["no hint", digest, "MATERIAL_UNAVAILABLE", "manifest-unavailable", 8],
      [`${cid} ${service.url}`, digest, "MATERIAL_UNAVAILABLE", "program-unavailable", 8],
    ];
    for (const [hint, expected, code, reason, exitCode] of cases) {
      const error = await failureOf(hint, expected);
      expect(error, hint).to.include({ code, exitCode });
      expect(error.refusal.reason, hint).to.equal(reason);
    }
  });

  describe("that shares its program with others", () => {
    const { signal } = new AbortController();
    const pool = createPool({ size: 1, lowPriority: false });
    const library = new JobLibrary({ storages, jobData: new JobDataCache(tmpdir()), pool, timeoutMs: 60_000 });
    const programId = pin(PROGRAM).id;
    let job: JobView;
    before(async () => {
      const { tasksRoot, index: inputs } = await publishInputs([{ stdin: new Uint8Array() }], service.storage);
      const manifest = { ...MANIFEST, program: await service.storage.put(PROGRAM), inputs };
      const { cid, digest: manifestDigest } = await publishJobManifest(manifest, service.storage);
      const limits = { steps: 10n ** 9n, pages: 256n, outputBytes: 64n };
      const spec = { ...specOf(), manifestDigest, tasksRoot, programId, limits, resolver: NOBODY, taskCount: 1n };
      job = { id: word(1), hint: `${cid} ${service.url}`, spec };
    });
    after(() => pool.stop());
    const isLoaded = () => pool.module(programId) !== undefined;

    it("keeps it loaded until the last one is done, however often each says so", async () => {
      const [first, second] = [await library.material(job, signal), await library.material(job, signal)];
      first[Symbol.dispose]();
      first[Symbol.dispose]();
      expect(isLoaded()).to.equal(true);
      second[Symbol.dispose]();
      expect(isLoaded()).to.equal(false);
    });

    it("keeps it when a job turns out to name the wrong program", async () => {
      const wrong = { ...job, spec: { ...job.spec, programId: word(2) } };
      const load = () => library.material(wrong, signal).catch(({ code }) => code);
      expect([await load(), isLoaded()]).to.deep.equal(["PROGRAM_MISMATCH", false]);
      using _material = await library.material(job, signal);
      expect([await load(), isLoaded()]).to.deep.equal(["PROGRAM_MISMATCH", true]);
    });

    it("keeps it for a dispute and for a check after the worker's own job has ended", async () => {
      const source = disputeSource({ library, pool, traces: { size: 1 }, maxTaskSeconds: 60, signal });
      const own = await library.material(job, signal);
      const [task] = await own.reader.tasks(0, 1);
      const disputed = { spec: job.spec, program: PROGRAM };
      const { steps } = await source.run(disputed, task);
      own[Symbol.dispose]();
      expect((await source.run(disputed, task)).steps).to.equal(steps);

      const recomputer = new Recomputer({ library, computer: new Computer(poolExecute(pool), 1), maxTaskSeconds: 60 });
      const check = () => recomputer.slice({ job, batch: { batch: 0n } }, 10n ** 9n, signal);
      await check();
      (await library.material(job, signal))[Symbol.dispose]();
      expect((await check()).steps).to.equal(steps);
    });
  });

  it("jobs with the same large program fetch, store and load it once, and each one's id is checked", async () => {
    const folder = await mkdtemp(join(tmpdir(), "conun-shared-"));
    const { signal } = new AbortController();
    await using pool = createPool({ size: 1, lowPriority: false });
    const counts = { fetched: 0, loaded: 0 };
    const reader = (providers) => {
      const storage = storages.reader(providers);
      const get = async (cid, options) => {
        const bytes = await storage.get(cid, options);
        if (bytes.length > 2 ** 20) counts.fetched++;
        return bytes;
      };
      return { get };
    };
    const load = (...given) => ++counts.loaded && pool.load(...given);
    const jobData = new JobDataCache(folder);
    const counting = { load, has: (id) => pool.has(id), unload: (id) => pool.unload(id) };
    const library = new JobLibrary({ storages: { reader }, jobData, pool: counting, timeoutMs: 60_000 });
    const { tasksRoot, index: inputs } = await publishInputs([{ stdin: new Uint8Array() }], service.storage);
    const programId = pin(PROGRAM).id;
    const jobOf = async (number: number, filling: number) => {
      const program = await service.storage.put(withCustomSection(PROGRAM, "x", new Uint8Array(2 ** 20).fill(filling)));
      const { cid, digest: manifestDigest } = await publishJobManifest(
        { ...MANIFEST, program, inputs },
        service.storage,
      );
      const spec = { ...specOf(), manifestDigest, tasksRoot, programId, resolver: `0x${"12".repeat(20)}` };
      return { id: word(number), hint: `${cid} ${service.url}`, spec, file: join(folder, word(number), program.cid) };
    };
    const use = async (job) => (await library.material(job, signal))[Symbol.dispose]();
    try {
      const [first, second, third] = [await jobOf(1, 0), await jobOf(2, 0), await jobOf(3, 0)];
      for (const job of [first, second]) await use(job);
      expect((await stat(second.file)).nlink).to.equal(2);
      await jobData.forget(first.id);
      const wrong = { ...third, spec: { ...third.spec, programId: word(9) } };
      expect(await use(wrong).catch(({ code }) => code)).to.equal("PROGRAM_MISMATCH");
      expect([counts, pool.has(programId)]).to.deep.equal([{ fetched: 1, loaded: 1 }, true]);
      await use(await jobOf(4, 1));
      expect(counts).to.deep.equal({ fetched: 2, loaded: 2 });
    } finally {
      await rm(folder, { recursive: true });
    }
  });

  it("an engine is fetched once, which the log says; of other scripts their own blocks, and those that were damaged", async () => {
    const folder = await mkdtemp(join(tmpdir(), "conun-blocks-"));
    const said: string[] = [];
    const library = new JobLibrary({
      ...{ storages, jobData: new JobDataCache(folder), pool: {} as never, timeoutMs: 60_000 },
      blocks: new EngineBlocks(folder),
      log: pino({}, { write: (line) => said.push(JSON.parse(line).msg) }),
    });
    const engine = randomBytes(64 * 2 ** 20);
    const { tasksRoot, index: inputs } = await publishInputs([{ stdin: new Uint8Array() }], service.storage);
    const fetch = async (script: string): Promise<string[]> => {
      const bytes = Buffer.concat([engine, Buffer.from(script)]);
      const program = await service.storage.put(bytes);
      const manifest = { ...MANIFEST, program, inputs };
      const { cid, digest: manifestDigest } = await publishJobManifest(manifest, service.storage);
      const job = { hint: `${cid} ${service.url}`, spec: { manifestDigest, tasksRoot, resolver: NOBODY } } as JobView;
      expect(bytes.equals((await library.parts(job, new AbortController().signal)).program)).to.equal(true);
      return readdir(folder);
    };
    try {
      const kept = await fetch("one");
      expect(said.splice(0).join()).to.match(/^fetching the job's engine.* 68 MB[^,]*$/);
      for (const name of kept.slice(0, 3)) await truncate(join(folder, name), 100);
      expect(await fetch("another")).to.have.length(kept.length + 2);
      expect(said).to.deep.equal([]);
    } finally {
      await rm(folder, { recursive: true });
    }
  }).timeout(120_000);
});
