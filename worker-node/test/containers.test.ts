import { globSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import {
  addPoolMember,
  close,
  createPool,
  getJobState,
  getWorkerProfile,
  type JobId,
  removePoolMember,
} from "@conun/sdk";
import { fetchLiveness } from "@conun/sdk/internal/pools";
import { StatusReader } from "@conun/sdk/internal/status";
import { encodeExtension } from "@conun/sdk/protocol";
import { containerProgramId, encodeContainerProgram } from "@conun/sdk/runtimes";
import { fetchOutputs, httpStorage } from "@conun/sdk/storage";
import { expect } from "chai";
import { pino } from "pino";
import { partsOf } from "../../sdk/src/files/attachments.ts";
import { publishImage } from "../../sdk/src/node/images/publish.ts";
import { readImage } from "../../sdk/src/node/images/read.ts";
import { parseCid } from "../../sdk/src/storage/cid.ts";
import { sendStopRequest } from "../../sdk/src/storage/http/stops.ts";
import { testImage } from "../../test/lib/podman.ts";
import { loadConfig } from "../src/config/load.ts";
import { containersCheck } from "../src/doctor/containers.ts";
import { endPause, setPause } from "../src/idle/pause.ts";
import { createWorker } from "../src/node.ts";
import type { Worker } from "../src/worker.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

const [OWNER, OPERATOR] = [1, 2];
const MIB = 2 ** 20;
const DUMMY_GPU = {
  ...{ cdiVersion: "0.5.0", kind: "example.org/gpu" },
  devices: [{ name: "0", containerEdits: { deviceNodes: [{ path: "/dev/dummygpu", hostPath: "/dev/zero" }] } }],
};

describe("a worker in a pool, with containers", function () {
  this.timeout(180_000);
  let stage: Stage;
  let worker: Worker;
  let dataDir: string;
  let pool: number;
  let owner: string;
  let image: object;
  let containers: object;
  const logged = [];

  async function start(changes = {}, isLocal = false): Promise<void> {
    worker = await createWorker(
      {
        ...{ operator: stage.wallet(OPERATOR), rpc: stage.node.url, deployment: stage.deployment },
        ...{ dataDir, lockDir: dataDir, log: pino({}, { write: (line) => logged.push(JSON.parse(line)) }) },
        config: { work: { cores: 2, claim: "after" }, containers: { ...containers, ...changes } },
        storage: isLocal ? [stage.storage.url] : [],
      },
      { isLocal },
    );
    await worker.start();
  }

  before(async () => {
    stage = await Stage.open();
    await stage.staff(OWNER, OPERATOR);
    [dataDir, owner] = [stage.folder(), stage.wallet(OWNER).address];
    ({ pool } = await createPool(stage.requester, { name: "lab" }));
    image = await publishImage(
      await readImage(await testImage(stage.folder())),
      httpStorage({ url: stage.storage.url }),
    );
    const cdi = stage.folder();
    await writeFile(join(cdi, "dummy.json"), JSON.stringify(DUMMY_GPU));
    containers = {
      ...{ pools: [pool], requesters: [stage.requester.address], memory_mib: 2048, cdi_dirs: [cdi] },
      gpus: [{ device: "example.org/gpu=0", model: "Dummy", memory_mib: 1024 }],
    };
    await start();
  });
  after(async () => {
    await worker?.stop();
    await stage?.close();
  });

  const inPool = () => ({ version: 2, extension: encodeExtension({ pool }), maxReplicas: 1 });

  /** Posts a job of one batch with a task for each shell script. */
  async function post(scripts: readonly string[], resources = {}, changes = {}): Promise<JobId> {
    const program = encodeContainerProgram({
      ...{ ...image, command: ["/bin/sh"], environment: {} },
      ...{ threads: 1, processes: 64, diskBytes: 16 * MIB, gpus: 0, gpuMemoryBytes: 0, ...resources },
    });
    const { jobId } = await stage.post({
      ...{ ...inPool(), program, programId: containerProgramId(program), commitTimeout: 3600 },
      inputs: scripts.map((script) => ({ stdin: new TextEncoder().encode(script) })),
      limits: { steps: 600_000_000n, pages: 16_384n, outputBytes: 4096n },
      ...changes,
    });
    return jobId;
  }
  const timeline = async (jobId: JobId) => (await getJobState(stage.requester, { jobId })).timeline;
  const seen = (jobId: JobId, name: string) =>
    until(name, async () => (await timeline(jobId)).find((one) => one.name === name));
  async function results(jobId: JobId, count = 1) {
    const { hint, resultRoot } = await seen(jobId, "ResultRevealed");
    const expected = { resultRoot, firstTask: 0, count, outputLimit: 4096 };
    const fetched = await fetchOutputs(hint, expected, httpStorage({ url: stage.storage.url }));
    return fetched.results.map(partsOf).map(({ kind, output }) => ({ kind, text: Buffer.from(output).toString() }));
  }
  const refused = (jobId: JobId, reason: string) =>
    until(reason, () => {
      const { examples = [] } = worker.status().refusals.find((one) => one.reason === reason) ?? {};
      return examples.find(({ job }) => job === jobId)?.detail;
    });
  const liveness = async () =>
    (await fetchLiveness([stage.storage.url], [worker.operator])).get(worker.operator).status;
  const profile = () => getWorkerProfile(stage.requester, { operator: worker.operator });

  it("waits until its owner is added, publishes its profile, and claims before it commits", async () => {
    const jobId = await post(["ls /dev/dummygpu", "head -c 9999 /dev/zero"], { gpus: 1, threads: 2 });
    await refused(jobId, "not-in-pool");
    expect(await profile()).to.equal(undefined);
    expect(await liveness()).to.equal("unknown");
    await addPoolMember(stage.requester, { pool, owner });
    await until("its heartbeat", async () => (await liveness()) === "online");
    const [fine, tooLong] = await results(jobId, 2);
    expect([fine, tooLong.kind]).to.deep.equal([{ kind: "halted", text: "/dev/dummygpu\n" }, "trapped"]);
    const [claim, commit] = [await seen(jobId, "BatchClaimed"), await seen(jobId, "ResultCommitted")];
    expect(claim.log.transactionHash).to.not.equal(commit.log.transactionHash);
    const { publicKey, containers: offer } = await until("its profile", profile);
    expect(publicKey).to.be.a("string");
    expect(offer).to.deep.include({ threads: 2, memory: 2048 * MIB, gpus: [{ model: "Dummy", memory: 1024 * MIB }] });
  });

  it("logs the start and the end of loading an image, and nothing for one that it has", async () => {
    await results(await post(["true"]));
    const size = `${Math.ceil(image.layers.reduce((sum, layer) => sum + layer.size, 0) / MIB)} MiB`;
    expect(logged.filter(({ msg }) => /container image/.test(msg)).map((one) => [one.msg, one.size])).to.deep.equal([
      ["downloading and loading the container image", size],
      ["container image is loaded", size],
    ]);
  });

  it("works on other jobs while two images download, and says how far those are", async () => {
    // On an open network, reports have no details.
    await worker.stop();
    await start({}, true);
    const published = async (extra: string) =>
      publishImage(
        await readImage(await testImage(stage.folder(), ["sh", extra])),
        httpStorage({ url: stage.storage.url }),
      );
    const slow = [await published("cat"), await published("wc")];
    const quick = await published("rm");
    const { storage } = stage.storage;
    const { readBlock } = storage;
    const held = slow.map(({ layers }) => String(parseCid(layers[0].stored.cid).multihash.bytes));
    const download = Promise.withResolvers<void>();
    using restore = new DisposableStack();
    restore.defer(() => delete storage.readBlock);
    restore.defer(download.resolve);
    storage.readBlock = async (cid) => {
      if (held.includes(String(cid.multihash.bytes))) await download.promise;
      return readBlock.call(storage, cid);
    };
    const waiting = [await post(["echo late"], slow[0]), await post(["echo late"], slow[1])];
    const progress = async () => (await Promise.all(waiting.map((jobId) => refused(jobId, "preparing")))).join();
    const stalled = /^downloaded 0% of \d+ MiB,downloaded 0% of \d+ MiB$/;
    await until("both downloads", async () => stalled.exec(await progress())?.[0]);
    const status = new StatusReader(stage.requester, { storage: [stage.storage.url] });
    const loading = await until("its state", async () =>
      (await status.read()).machines.find(({ state, detail }) => state === "loading" && detail.includes("%")),
    );
    expect(loading.detail).to.contain("downloaded 0% of");
    await seen((await stage.post({ ...inPool(), inputs: primesUpTo(50) })).jobId, "ResultRevealed");
    for (const other of [image, quick])
      expect((await results(await post(["echo now"], other)))[0].text).to.equal("now\n");
    // On a loaded machine, a download may have timed out and begun again.
    await until("both still download", async () => stalled.test(await progress()));
    download.resolve();
    for (const jobId of waiting) expect((await results(jobId))[0].text).to.equal("late\n");
  });

  it("uploads its outputs before it commits, so that its death cannot strand a revealed batch", async () => {
    const { storage } = stage.storage;
    const { putPinned } = storage;
    const jobId = await post(["echo uploaded first"]);
    await using restore = new AsyncDisposableStack();
    restore.defer(() => delete storage.putPinned);
    let atUpload: Promise<string[]>;
    storage.putPinned = async (...pin) => {
      atUpload ??= timeline(jobId).then((events) => events.map(({ name }) => name));
      await atUpload;
      return putPinned.apply(storage, pin);
    };
    await results(jobId);
    expect(await atUpload).to.deep.equal(["JobPosted", "BatchClaimed"]);
  });

  it("leaves alone what excludes it, or asks for more than it has", async () => {
    await refused(await post(["true"], {}, { exclude: [owner] }), "excluded");
    expect(await refused(await post(["true"], { threads: 3 }), "resources-lacking")).to.include("work.cores");
  });

  it("runs WebAssembly beside a container, and resumes that from its checkpoint after a pause and a stop", async () => {
    const jobId = await post(["cat /checkpoint/state || { echo saved > /checkpoint/state; sleep 500; }"]);
    await seen(jobId, "BatchClaimed");
    const written = () => globSync("containers/checkpoints/**/state", { cwd: dataDir })[0];
    await until("it has written its checkpoint", written);
    const { jobId: other } = await stage.post({ ...inPool(), inputs: primesUpTo(100) });
    expect((await results(other))[0].text).to.include("25");
    await setPause(dataDir, { until: undefined });
    await until("it pauses", () => worker.status().run?.hold);
    await worker.drain(1);
    endPause(dataDir, Date.now());
    await start();
    expect(await results(jobId)).to.deep.equal([{ kind: "halted", text: "saved\n" }]);
    expect((await timeline(jobId)).filter(({ name }) => name === "BatchClaimed")).to.have.length(1);
  });

  it("finishes a closed job's task, unless its requester stops it and that costs no stake", async () => {
    const { requester } = stage;
    async function cancelled(script, signer, changes = {}) {
      const jobId = await post([script], {}, changes);
      await seen(jobId, "BatchClaimed");
      const { spec, hint } = await seen(jobId, "JobPosted");
      await close(requester, { spec });
      expect(await sendStopRequest({ id: jobId, spec, hint }, signer)).to.equal(signer === requester.signer);
      return jobId;
    }
    const stopped = await cancelled("sleep 500", requester.signer);
    expect((await seen(stopped, "AssignmentReleased")).penaltyUnits).to.equal(0n);
    const byStranger = await cancelled("sleep 6", stage.wallet(OWNER));
    // A hand-back shortly before the posting deadline is not free.
    const { timestamp } = await requester.provider.getBlock("latest");
    const costly = await cancelled("sleep 6", requester.signer, { postingDeadline: timestamp + 59 });
    for (const jobId of [byStranger, costly]) expect((await results(jobId))[0].kind).to.equal("halted");
  });

  it("offers no broken card, declines a newer CUDA, and claims nothing while another program has the card", async () => {
    const folder = stage.folder();
    await writeFile(join(folder, "nvidia.json"), JSON.stringify({ ...DUMMY_GPU, kind: "nvidia.com/gpu" }));
    await writeFile(join(folder, "apps"), "GPU-aa, 1, 9000\n");
    const nvidiaSmi = `#!/bin/sh
      case $1 in
        *total*) echo '0, GPU-aa, 1024, Described'; echo '1, GPU-bb, 512, Stale';;
        *driver*) echo 550.54.14;;
        *apps*) cat '${folder}/apps';;
      esac`;
    await writeFile(join(folder, "nvidia-smi"), nvidiaSmi, { mode: 0o755 });
    const { PATH } = process.env;
    process.env.PATH = `${folder}:${PATH}`;
    try {
      await worker.stop();
      await start({ gpus: ["all"], cdi_dirs: [folder] });
      const tooNew = await post(["true"], { gpus: 1, gpuToolkit: { name: "cuda", version: "13.0" } });
      expect(await refused(tooNew, "resources-lacking")).to.include("NVIDIA driver 550 (CUDA 13 needs 580)");
      const jobId = await post(["ls /dev/dummygpu"], { gpus: 1, gpuToolkit: { name: "cuda", version: "12.8" } });
      expect(await refused(jobId, "resources-lacking")).to.equal(
        "nvidia.com/gpu=0 is in use by another program, nvidia.com/gpu=1 does not work",
      );
      await until("its new profile", async () => (await profile()).containers?.nvidia?.driver === 550);
      expect((await profile()).containers.gpus).to.deep.equal([{ model: "Described", memory: 1024 * MIB }]);
      expect((await timeline(jobId)).map(({ name }) => name)).to.not.include("BatchClaimed");
      await writeFile(join(folder, "apps"), "");
      expect(await results(jobId)).to.deep.equal([{ kind: "halted", text: "/dev/dummygpu\n" }]);
    } finally {
      process.env.PATH = PATH;
    }
  });

  it("publishes an AMD card, declines CUDA for it, and gives it to ROCm rather than a smaller card", async () => {
    const folder = stage.folder();
    const gpus = [];
    for (const [maker, memory_mib] of [
      ["amd", 1024],
      ["intel", 512],
    ]) {
      const deviceNodes = [{ path: `/dev/dummy-${maker}`, hostPath: "/dev/zero" }];
      const description = {
        ...DUMMY_GPU,
        kind: `${maker}.com/gpu`,
        devices: [{ name: "0", containerEdits: { deviceNodes } }],
      };
      await writeFile(join(folder, `${maker}.json`), JSON.stringify(description));
      gpus.push({ device: `${maker}.com/gpu=0`, model: "Dummy", memory_mib });
    }
    await worker.stop();
    await start({ gpus, cdi_dirs: [folder] });
    const cuda = await post(["true"], { gpus: 1, gpuToolkit: { name: "cuda", version: "13.0" } });
    expect(await refused(cuda, "resources-lacking")).to.include("no NVIDIA GPU");
    const rocm = await post(["echo /dev/dummy*"], { gpus: 1, gpuToolkit: { name: "rocm", version: "6.4" } });
    expect(await results(rocm)).to.deep.equal([{ kind: "halted", text: "/dev/dummy-amd\n" }]);
    await until("its new profile", async () => (await profile()).containers?.gpus.length === 2);
    expect((await profile()).containers.gpus.map(({ maker }) => maker)).to.deep.equal(["AMD", "Intel"]);
  });

  it("offers a mount, and claims its jobs, only while the folder has data", async () => {
    const share = stage.folder();
    await writeFile(join(share, "ref"), "ACGT", { mode: 0o644 });
    await worker.stop();
    await start({ mounts: [`genomes=${share}`] });
    const offered = async () => (await profile()).containers.mounts;
    expect(await until("its offer", offered)).to.eql(["genomes"]);
    const read = (name) => post([`cat /mnt/${name}/ref`], { mounts: [name] });
    expect(await results(await read("genomes"))).to.eql([{ kind: "halted", text: "ACGT" }]);
    expect(await refused(await read("models"), "resources-lacking")).to.include("containers.mounts");
    await rm(join(share, "ref"));
    await until("its withdrawal", async () => (await offered()) === undefined || undefined);
    expect(await refused(await read("genomes"), "resources-lacking")).to.include("unusable now");
  });

  it("declines containers that cannot run, withdraws its offer, and notices its removal", async () => {
    await worker.stop();
    await start({ podman: join(dataDir, "no-podman") });
    const jobId = await post(["true"]);
    expect(await refused(jobId, "containers-unavailable")).to.match(/podman/i);
    expect(worker.status().containers?.state).to.equal("unavailable");
    await until("its new profile", async () => (await profile())?.containers === undefined || undefined);
    await removePoolMember(stage.requester, { pool, owner });
    await refused(jobId, "not-in-pool");
  });

  it("`doctor --gpu` runs a container on each card, also on one that is listed besides `all`", async () => {
    const settings = { ...containers, gpus: ["all", ...containers.gpus] };
    const flags = Object.fromEntries(Object.entries(settings).map(([key, value]) => [`containers.${key}`, value]));
    const loaded = loadConfig({ env: { CONUN_CONFIG_DIR: dataDir }, flags: { ...flags, state_dir: dataDir } });
    const checks = await containersCheck(loaded, true).run();
    expect(checks.map(({ name, level }) => `${name} ${level}`)).to.deep.equal([
      "containers ok",
      "gpu example.org/gpu=0 ok",
    ]);
  });
});
