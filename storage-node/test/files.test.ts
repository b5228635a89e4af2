import { execFileSync, spawnSync } from "node:child_process";
import {
  globSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { id } from "ethers";
import { holdFiles } from "../../sdk/src/files/holds.ts";
import { freeMessage, NO_JOB } from "../../sdk/src/files/protocol.ts";
import { FileService } from "../../sdk/src/files/service.ts";
import { describeFile, hashFile } from "../../sdk/src/node/files/describe.ts";
import { downloadFile } from "../../sdk/src/node/files/download.ts";
import { uploadInputs, uploadOutputs } from "../../sdk/src/node/files/upload.ts";
import { jobManifest } from "../../sdk/src/storage/codec/manifest.ts";
import { httpStorage } from "../../sdk/src/storage/http/http-storage.ts";
import { publishInputs } from "../../sdk/src/storage/publish/inputs.ts";
import { publishJobManifest } from "../../sdk/src/storage/publish/objects.ts";
import { Bench, failsWith } from "../../sdk/test/storage/helpers.ts";
import { until } from "../../test/lib/until.ts";
import { BlockFiles } from "../src/block-files.ts";
import { encodeHold } from "../src/files/hold-node.ts";
import { Ledger } from "../src/ledger.ts";
import { MIB } from "./dags.ts";
import { TestGroup } from "./group.ts";
import { accountClient, localFiles } from "./local-files.ts";

const DAY = 86_400;
const bench = new Bench();
const alice = accountClient();
const bob = accountClient();
const keyOf = async (cid) => id(cid);
const seconds = () => Math.floor(Date.now() / 1000);
const jobOf = (name) => ({ jobId: id(name), until: seconds() + 30 * DAY });
const stored = (files) => files.map(({ file }) => file);
const blockFiles = (dataDir) => globSync(`${dataDir}/blocks/*/*.data`);
const diskMib = (dataDir) =>
  Math.round(
    blockFiles(dataDir).reduce((sum, path) => sum + (statSync(path, { throwIfNoEntry: false })?.size ?? 0), 0) / MIB,
  );
const list = (url, { owner }) => new FileService({ url }, {}).list(owner);

async function free(url, { owner, signer }, job, time = seconds()) {
  return new FileService({ url }, {}).free(owner, [job], time, await signer.signMessage(freeMessage([job], time)));
}

/** A service on disk with a clock, and a client that counts its traffic. */
async function open(options = {}) {
  const site = { dataDir: bench.folder(), ahead: 0, sent: 0, uploads: 0, reads: 0, onRequest: (_) => {}, ...options };
  const start = (httpPort) =>
    bench.service({ dataDir: site.dataDir, httpPort, now: () => Date.now() + 1000 * site.ahead, ...options });
  let service = await start(0);
  const { url } = service;
  const counting = async (to, init) => {
    await site.onRequest(to);
    const response = await fetch(to, init);
    if (to.includes("/ipfs/")) site.reads++;
    if (!to.includes("/uploads?") || !response.ok) return response;
    site.sent += init.body.length;
    site.uploads++;
    return response;
  };
  return Object.assign(site, {
    url,
    storage: httpStorage({ url, fetch: counting, token: options.token }),
    stop: () => service.stop(),
    async start() {
      service = await start(Number(new URL(url).port));
    },
    async pass(days) {
      site.ahead += days * DAY;
      await service.collect();
    },
  });
}

async function expectStored({ path, file }, storage, to = join(bench.folder(), "copy")) {
  let reported = 0;
  await downloadFile(file, to, { storage, onBytes: (bytes) => (reported += bytes) });
  expect(readFileSync(to).equals(readFileSync(path))).to.equal(true);
  expect(reported).to.equal(file.size);
}

describe("files of jobs", () => {
  after(() => bench.clean());

  it("travel plain and encrypted, and small ones share requests", async () => {
    const site = await open();
    const sizes = [0, 1, MIB - 28, MIB + 1];
    const edges = [
      ...(await localFiles(bench.folder(), sizes)),
      ...(await localFiles(bench.folder(), sizes, { keyOf })),
    ];
    const files = [...edges, ...(await localFiles(bench.folder(), Array(1001).fill(20)))];
    await uploadInputs(alice, site.storage, files);
    await holdFiles(alice, site.storage, jobOf("a"), stored(files));
    expect(site.uploads).to.equal(2);
    await site.pass(29);
    for (const file of [...edges, files.at(-1)]) await expectStored(file, site.storage);
    await site.pass(2);
    expect(blockFiles(site.dataDir)).to.eql([]);
    await failsWith("STORAGE_NOT_FOUND", holdFiles(alice, site.storage, jobOf("b"), stored(edges)));
  });

  it("resume an upload days later, needing room only for the rest", async () => {
    const site = await open({ quotaBytes: 12 * MIB });
    const files = await localFiles(bench.folder(), [10 * MIB]);
    const onProgress = (done) => {
      if (done > 7 * MIB) throw new Error("killed");
    };
    await uploadInputs(alice, site.storage, files, { onProgress }).catch(() => undefined);
    await site.pass(6);
    expect((await list(site.url, alice)).jobs[0]).to.include({ job: NO_JOB, bytes: 4 * MIB });
    const other = await localFiles(bench.folder(), [8 * MIB]);
    const refusal = await failsWith("STORAGE_FULL", uploadInputs(alice, site.storage, other));
    expect(refusal.message).to.match(/need 8.39 MB more, but .* quota of 12.58 MB has room for 7.759 MB/);
    // As a power cut leaves it.
    truncateSync(blockFiles(site.dataDir)[0]);
    await uploadInputs(alice, site.storage, files);
    expect(site.sent).to.be.within(11 * MIB, 11.01 * MIB);
    await expectStored(files[0], site.storage);
    await site.pass(8);
    expect(blockFiles(site.dataDir)).to.eql([]);
  });

  it("outlast a restart of the service in both directions", async () => {
    const site = await open();
    const files = await localFiles(bench.folder(), [2 * MIB]);
    const restartAt = (route) => {
      const steps = [site.stop, site.start];
      site.onRequest = (url) => (steps.length === 1 || url.includes(route)) && steps.shift()?.();
    };
    restartAt("/uploads?");
    await uploadInputs(alice, site.storage, files);
    restartAt("/ipfs/");
    await expectStored(files[0], site.storage);
  });

  for (const options of [{}, { keyOf }]) {
    it(`resume a download${options.keyOf ? " that is encrypted" : ""}, and distrust its partial file`, async () => {
      const site = await open();
      const [local] = await localFiles(bench.folder(), [2.5 * MIB], options);
      await uploadInputs(alice, site.storage, [local]);
      const folder = bench.folder();
      const to = join(folder, "copy");
      await downloadFile(local.file, to, { storage: site.storage, signal: AbortSignal.abort() }).catch(() => undefined);
      const partial = join(folder, readdirSync(folder)[0]);
      const content = readFileSync(local.path);
      writeFileSync(partial, content.subarray(0, 2 * MIB + 5));
      await expectStored(local, site.storage, to);
      expect(site.reads, "the root and the last leaf").to.equal(2);
      for (const left of ["wrong", content, Buffer.concat([content, content])]) {
        writeFileSync(partial, left);
        await expectStored(local, site.storage, to);
      }
      expect(readdirSync(folder)).to.eql(["copy"]);
    });
  }

  it("are noticed when they change, even with the same size and modification time", async () => {
    const site = await open();
    const [local] = await localFiles(bench.folder(), [MIB]);
    const { path } = local;
    const settle = () => {
      utimesSync(path, 1, 1);
      return until("the file is old enough to be remembered", () => Date.now() - statSync(path).ctimeMs > 2_100);
    };
    await settle();
    expect(await describeFile(path)).to.eql(local.file);
    expect(await describeFile(path, { signal: AbortSignal.abort() }), "without reading").to.eql(local.file);
    writeFileSync(path, Buffer.alloc(MIB));
    await settle();
    expect(await describeFile(path)).to.eql(await hashFile(path));
    const error = await failsWith("STORAGE_BAD_INPUT", uploadInputs(alice, site.storage, [local]));
    expect(error.message).to.contain(`${path} has changed`);
  });

  it("are freed only by their owner, and stay while a job, a user or a pin keeps them", async () => {
    const { url, storage, dataDir } = await open();
    const files = await localFiles(bench.folder(), [MIB, MIB, MIB, 2 * MIB, MIB]);
    const held = stored(files).slice(0, 4);
    await uploadInputs(alice, storage, files);
    await holdFiles(alice, storage, jobOf("a"), held);
    await holdFiles(alice, storage, jobOf("b"), [held[0]]);
    await holdFiles(bob, storage, jobOf("a"), [held[1]]);
    await storage.pin(held[2].cid);
    const { jobs, bytes } = await list(url, alice);
    expect(jobs.map(({ job }) => job)).to.eql([id("a"), id("b"), NO_JOB]);
    expect([...jobs, { bytes }].map((one) => Math.round(one.bytes / MIB))).to.eql([5, 1, 1, 6]);
    await failsWith("STORAGE_DENIED", free(url, { ...alice, signer: bob.signer }, id("a")));
    await failsWith("STORAGE_DENIED", free(url, alice, id("a"), seconds() - DAY));
    await failsWith("STORAGE_DENIED", storage.unpin(`${(await encodeHold({ ...alice, job: id("a") }, held)).cid}`));
    expect(await free(url, alice, id("a"))).to.be.within(2 * MIB, 2.01 * MIB);
    expect(await free(url, alice, NO_JOB)).to.equal(MIB);
    expect(diskMib(dataDir)).to.equal(3);
    for (const file of files.slice(0, 3)) await expectStored(file, storage);
    await failsWith("STORAGE_NOT_FOUND", expectStored(files[3], storage));
  });

  it("are taken without the token only from the workers of a container job, and stay as long as it", async () => {
    const assignments = async ({ batch }) =>
      batch === 0 ? { operator: bob.address, turn: 1, committed: false } : undefined;
    const site = await open({ token: "secret", assignments, retention: { maxSeconds: DAY } });
    const { url, storage } = site;
    const [input, output] = await localFiles(bench.folder(), [100, MIB + 1]);
    await failsWith("STORAGE_DENIED", uploadInputs(bob, httpStorage({ url }), [input]));
    await uploadInputs(alice, storage, [input]);
    await holdFiles(alice, storage, jobOf("container"), [input.file]);
    const program = await storage.put(new Uint8Array(1));
    const { index: inputs } = await publishInputs([{ stdin: new Uint8Array(1) }], storage);
    for (const [name, blobs] of Object.entries({ container: [program], wasm: [] })) {
      const fields = { name, description: "", outputs: { mediaType: "text/plain" }, program, inputs, blobs };
      const { cid: manifest } = await publishJobManifest(jobManifest(fields), storage);
      const sizes = { taskCount: 1, batchSize: 1, outputBytes: 1, ends: seconds() + 29 * DAY };
      await storage.expectOutputs({ ...jobOf(name), ...sizes, chainId: 1, market: alice.address, manifest });
    }
    const send = (client, name, batch) => {
      const job = {
        ...jobOf(name),
        hint: `${program.cid} ${url}`,
        requester: alice.address,
        claim: { batch, slot: 0 },
      };
      return uploadOutputs(client, job, [output.path]);
    };
    expect(await send(bob, "container", 0)).to.eql([output.file]);
    await failsWith("STORAGE_DENIED", send(alice, "container", 0));
    await failsWith("STORAGE_DENIED", send(bob, "container", 1));
    await failsWith("STORAGE_DENIED", send(bob, "wasm", 0));
    await failsWith("STORAGE_DENIED", send(bob, "unknown", 0));
    await site.pass(28);
    for (const file of [input, output]) await expectStored(file, storage);
    expect(await free(url, alice, id("container"))).to.be.above(MIB);
  });

  it("are copied in a group, are not sent to it twice, and do not return once they are freed", async () => {
    const group = new TestGroup({ quotaBytes: 3 * MIB, group: { compareSeconds: 0.5 } });
    try {
      const [first, second] = await group.add(2);
      const files = await localFiles(bench.folder(), [2 * MIB]);
      for (const { client } of [first, second]) await uploadInputs(alice, client, files);
      expect(diskMib(second.dataDir)).to.equal(0);
      for (const name of ["a", "b"]) await holdFiles(alice, second.client, jobOf(name), stored(files));
      const jobsAt = async ({ url }) => (await list(url, alice)).jobs.map(({ job }) => job).sort();
      await until("both holds are copied", async () => `${await jobsAt(first)}` === `${[id("a"), id("b")].sort()}`);
      await second.stop();
      await expectStored(files[0], first.client);
      for (const name of ["a", "b"]) await free(first.url, alice, id(name));
      await second.start();
      await until(
        "the copies were refused",
        () => second.status.lastRepair !== null && second.status.underCopied === 2,
      );
      expect(await jobsAt(first)).to.eql([]);
      expect(diskMib(first.dataDir)).to.equal(0);
    } finally {
      await group.close();
    }
  });

  it("get plain pins from a storage that has no holds", async () => {
    const { storage } = await bench.service({ quotaBytes: 2 * MIB });
    const files = await localFiles(bench.folder(), [MIB + 1], { keyOf });
    await uploadInputs(alice, storage, files);
    await holdFiles(alice, storage, jobOf("a"), stored(files));
    await expectStored(files[0], storage);
  });

  it("are refused in malformed requests", async () => {
    const { url } = await open();
    const query = `owner=${alice.owner}&job=${id("a")}`;
    for (const [path, body] of [
      [`uploads?${query}`, "abc"],
      [`uploads?${query}`, "\x02\0\0\0a"],
      [`uploads?${query}`, "\0".repeat(4004)],
      [`uploads?${query}&file=a/b`, ""],
      ["uploads?owner=me&job=uploads", ""],
      [`holds?${query}`, '{"until":1,"files":[{"cid":"x","size":1}]}'],
      ["files/room?bytes=-1", ""],
    ]) {
      expect((await fetch(`${url}/v0/${path}`, { method: "POST", body })).status, path).to.equal(400);
    }
  });

  it("count a block that is being written once against the disk, and against the quota", async function () {
    const folder = bench.folder();
    if (spawnSync("mount", ["-t", "tmpfs", "-o", "size=4m", "tmpfs", folder]).status !== 0) this.skip();
    const ledger = new Ledger(":memory:");
    const duringWrite = async (quotaBytes, wanted) => {
      const files = await BlockFiles.open(ledger, { folder, quotaBytes, now: Date.now, makeRoom: async () => {} });
      await files.withRoom(MIB, () => {
        writeFileSync(join(folder, "block"), Buffer.alloc(MIB));
        return files.requireSpare(wanted);
      });
    };
    try {
      await duringWrite(100 * MIB, 2 * MIB);
      expect((await failsWith("STORAGE_FULL", duringWrite(100 * MIB, 3 * MIB))).message).to.contain("disk");
      expect((await failsWith("STORAGE_FULL", duringWrite(3 * MIB, 2 * MIB))).message).to.contain("quota");
    } finally {
      ledger.close();
      execFileSync("umount", ["-l", folder]);
    }
  });

  it("report a disk that fills up, and resume when it has room", async function () {
    const dataDir = bench.folder();
    if (spawnSync("mount", ["-t", "tmpfs", "-o", "size=24m", "tmpfs", dataDir]).status !== 0) this.skip();
    const site = await open({ dataDir });
    try {
      const [small, large] = await localFiles(bench.folder(), [MIB, 18 * MIB]);
      await uploadInputs(alice, site.storage, [small]);
      const filler = join(dataDir, "filler");
      let batches = 0;
      site.onRequest = async (url) => {
        if (!url.includes("/uploads?") || ++batches === 1) return;
        await until("the first batch has arrived", () => site.uploads > 1);
        spawnSync("cp", ["/dev/zero", filler]);
      };
      const error = await failsWith("STORAGE_FULL", uploadInputs(alice, site.storage, [large]));
      expect(error.message).to.contain("disk has room for 0 B");
      await failsWith("STORAGE_FULL", holdFiles(alice, site.storage, jobOf("a"), [small.file]));
      await expectStored(small, site.storage);
      site.onRequest = () => {};
      rmSync(filler);
      await uploadInputs(alice, site.storage, [large]);
      expect(site.sent).to.be.within(19 * MIB, 19.01 * MIB);
      await expectStored(large, site.storage);
    } finally {
      await site.stop();
      execFileSync("umount", ["-l", dataDir]);
    }
  });
});
