import { randomBytes } from "node:crypto";
import { mkdtemp, readdir, rm, truncate } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { NOBODY } from "@conun/sdk";
import { publishInputs, publishJobManifest } from "@conun/sdk/storage";
import { createStorageService, type StorageService } from "@conun/storage-node";
import { expect } from "chai";
import { pino } from "pino";
import { JobLibrary, MaterialError } from "../../src/runtime/library.ts";
import { StorageClients } from "../../src/runtime/storage.ts";
import { EngineBlocks } from "../../src/store/engine-blocks.ts";
import { JobDataCache } from "../../src/store/job-data-cache.ts";
import type { JobView } from "../../src/strategy/view.ts";

const CID = "bafkreifzjut3te7nhyekklss27nh3k72ysco7y32koao5eei66wof36n5e";
const MANIFEST = {
  kind: "conun/job",
  version: 1,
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
