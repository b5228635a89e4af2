import { mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { OutputsBundle, WantedReceipt } from "@conun/sdk/internal/storage";
import {
  bundleTree,
  contentCid,
  encodeOutputsBundle,
  fetchReceipt,
  findKept,
  httpStorage,
  publishJobManifest,
} from "@conun/sdk/storage";
import { createStorageService, type StorageService } from "@conun/storage-node";
import { type Hex, toHex } from "@conun/vm";
import * as dagPb from "@ipld/dag-pb";
import { expect } from "chai";
import { Wallet } from "ethers";
import { UnixFS } from "ipfs-unixfs";
import { CID } from "multiformats/cid";
import { sha256 } from "multiformats/hashes/sha2";
import { Bench, failsWith, noise } from "../../sdk/test/storage/helpers.ts";

const PLACE = { chainId: 31_337, market: `0x${"2b".repeat(20)}`, jobId: `0x${"1a".repeat(32)}` } as const;
const LATE = 4_000_000_000;
const DAY_MS = 86_400_000;

const bench = new Bench();
after(() => bench.clean());

const outputsOf = (...lengths: readonly number[]): OutputsBundle => ({
  firstTask: 0,
  results: lengths.map((length, i) => ({ kind: "halted", code: 0, steps: 5n, output: noise(length, i + 1) })),
});

async function wantedOf({ keeper }: StorageService, outputs: OutputsBundle): Promise<WantedReceipt> {
  const [cid, resultRoot] = [await contentCid(encodeOutputsBundle(outputs)), toHex(bundleTree(outputs).root)];
  return { ...PLACE, batch: 0n, keeper: keeper as Hex, cid, resultRoot };
}

describe("a storage service as keeper", () => {
  it("signs for a bundle once it holds it, with the root of its bytes, and serves it by that root", async () => {
    const service = await bench.service({ keeper: true });
    const client = httpStorage({ url: service.url });
    expect(await client.keeper?.()).to.equal(service.keeper);
    const outputs = outputsOf(10, 0, 2 ** 22, 7);
    const wanted = await wantedOf(service, outputs);
    await failsWith("STORAGE_NOT_FOUND", fetchReceipt(service.url, wanted));
    await client.put(encodeOutputsBundle(outputs));
    await failsWith("STORAGE_NOT_FOUND", findKept(service.url, wanted.resultRoot));
    expect(await fetchReceipt(service.url, wanted)).to.include({ resultRoot: wanted.resultRoot });
    expect(await findKept(service.url, wanted.resultRoot)).to.equal(wanted.cid);
    await failsWith("STORAGE_WRONG_ROOT", fetchReceipt(service.url, { ...wanted, resultRoot: PLACE.jobId }));
    await failsWith("STORAGE_DENIED", fetchReceipt(service.url, { ...wanted, keeper: PLACE.market }));
  });

  it("signs for nothing that is cut short, has bytes too many, or stands in unusual blocks", async () => {
    const service = await bench.service({ keeper: true });
    const outputs = outputsOf(10, 20);
    const [wanted, bytes] = [await wantedOf(service, outputs), encodeOutputsBundle(outputs)];
    for (const wrong of [bytes.subarray(0, -1), Uint8Array.of(...bytes, 0), noise(100, 1)]) {
      const { cid } = await service.storage.put(wrong);
      await failsWith("STORAGE_CORRUPT", fetchReceipt(service.url, { ...wanted, cid }));
    }
    const block = dagPb.encode({ Data: new UnixFS({ type: "file", data: bytes }).marshal(), Links: [] });
    const cid = CID.createV1(dagPb.code, await sha256.digest(block)).toString();
    const stored = await fetch(`${service.url}/v0/blocks/${cid}`, { method: "PUT", body: new Uint8Array(block) });
    expect(stored.status).to.equal(201);
    await failsWith("STORAGE_CORRUPT", fetchReceipt(service.url, { ...wanted, cid }));
  });

  it("keeps what it has signed for, however short the worker's pin is, and lets no stranger unpin it", async () => {
    let now = 1_800_000_000_000;
    const service = await bench.service({ keeper: true, now: () => now });
    const [client, outputs] = [httpStorage({ url: service.url }), outputsOf(10)];
    const wanted = await wantedOf(service, outputs);
    await client.put(encodeOutputsBundle(outputs), { until: now / 1000 + 1 });
    await fetchReceipt(service.url, wanted);
    await failsWith("STORAGE_DENIED", client.unpin(wanted.cid));
    now += 29 * DAY_MS;
    await service.collect();
    expect(await client.has(wanted.cid)).to.equal(true);
    now += 2 * DAY_MS;
    await service.collect();
    expect(await client.has(wanted.cid)).to.equal(false);
    await failsWith("STORAGE_NOT_FOUND", findKept(service.url, wanted.resultRoot));
  });

  it("with a token signs only for what it took for that batch of a job that it keeps", async () => {
    const operator = Wallet.createRandom();
    const assignments = async () => ({ operator: operator.address as Hex, turn: 0, committed: true });
    const service = await bench.service({ keeper: true, token: "secret", assignments });
    const [owner, outputs] = [httpStorage({ url: service.url, token: "secret" }), outputsOf(10)];
    const [wanted, bytes] = [await wantedOf(service, outputs), encodeOutputsBundle(outputs)];
    const stored = await owner.put(bytes);
    await failsWith("STORAGE_DENIED", fetchReceipt(service.url, wanted));
    const inputs = { cid: await contentCid(noise(5, 1)), size: 5 };
    const text = { name: "", description: "", outputs: { mediaType: "text/plain" } };
    const { cid } = await publishJobManifest({ ...text, program: stored, inputs }, owner);
    const sizes = { taskCount: 2, batchSize: 1, outputBytes: 10 };
    await owner.expectOutputs({ ...PLACE, manifest: cid, ends: LATE, until: LATE, ...sizes });
    await failsWith("STORAGE_NOT_FOUND", fetchReceipt(service.url, wanted));
    await httpStorage({ url: service.url }).pushOutputs(bytes, {
      ...PLACE,
      batch: 0,
      slot: 0,
      turn: 0,
      signer: operator,
    });
    expect(await fetchReceipt(service.url, wanted)).to.include({ resultRoot: wanted.resultRoot });
    await failsWith("STORAGE_NOT_FOUND", fetchReceipt(service.url, { ...wanted, batch: 1n }));
    await failsWith("STORAGE_DENIED", fetchReceipt(service.url, { ...wanted, chainId: 1 }));
  });

  it("has no key unless it is asked to, keeps one for itself alone, and does not replace a damaged one", async () => {
    const dataDir = mkdtempSync(join(tmpdir(), "conun-keeper-"));
    const keeperAt = async (keeper?: true) => {
      const service = createStorageService({ dataDir, keeper });
      await service.start();
      return Promise.resolve(httpStorage({ url: service.url }).keeper?.()).finally(() => service.stop());
    };
    try {
      expect(await keeperAt()).to.equal(undefined);
      const first = await keeperAt(true);
      expect(first).to.match(/^0x[0-9a-fA-F]{40}$/);
      expect(await keeperAt(true)).to.equal(first);
      expect(statSync(join(dataDir, "keeper.key")).mode & 0o777).to.equal(0o600);
      writeFileSync(join(dataDir, "keeper.key"), "0x12");
      await failsWith("STORAGE_CORRUPT", keeperAt(true));
    } finally {
      rmSync(dataDir, { recursive: true, force: true });
    }
  });
});
