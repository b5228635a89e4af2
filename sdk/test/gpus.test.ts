import { rejects } from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir, totalmem } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { Admission } from "../src/node/containers/admission.ts";
import { GpuHealth } from "../src/node/containers/gpu-health.ts";
import { findGpus } from "../src/node/containers/gpus.ts";
import { nvidiaOf } from "../src/node/containers/nvidia.ts";
import { cudaFor, cudaOfPackages, steeringsFor } from "../src/node/images/cuda.ts";
import { gpuToolkitOf, rocmOfPackages } from "../src/node/images/gpu-needs.ts";
import { buildContainerProgram } from "../src/node/images/program.ts";
import { targetOf } from "../src/node/images/target.ts";
import { containerTraits, decodeContainerProgram } from "../src/runtimes/container-program.ts";
import { withResources } from "../src/runtimes/container-resources.ts";
import { cudaObstacle } from "../src/runtimes/cuda.ts";
import { Bench } from "./storage/helpers.ts";
import { configOf, Layout, OCI } from "./support/images.ts";

describe("GPUs", () => {
  const { PATH } = process.env;
  const CARDS = "0, GPU-aa, 11264, GTX 1080 Ti\n1, GPU-bb, 24564, RTX 4090";
  /** Above Linux's largest. */
  const ENDED_PID = 2 ** 23;
  let folder: string;
  /** An nvidia-smi that answers the queries with these fields, and fails on others. */
  function answer(byField) {
    const cases = Object.entries(byField).map(([field, text]) => `*${field}*) echo '${text}';;`);
    writeFileSync(join(folder, "nvidia-smi"), `#!/bin/sh\ncase $1 in ${cases.join(" ")} *) exit 2;; esac`, {
      mode: 0o755,
    });
  }
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-gpus-"));
    process.env.PATH = folder;
  });
  after(() => {
    process.env.PATH = PATH;
    rmSync(folder, { recursive: true });
  });

  it("without memory of their own have the system's", async () => {
    answer({ total: "0, GPU-aa, [N/A], NVIDIA GB10" });
    expect(await findGpus()).to.deep.equal([
      { device: "nvidia.com/gpu=0", model: "NVIDIA GB10", memoryBytes: totalmem() },
    ]);
  });

  it("are described by the driver and the oldest offered card", async () => {
    answer({ driver: "550.54.14\n550.54.14", compute_cap: "0, GPU-aa, 6.1\n1, GPU-bb, 8.9" });
    expect(await nvidiaOf(["nvidia.com/gpu=GPU-aa", "nvidia.com/gpu=1"])).to.deep.equal({
      driver: 550,
      capability: 6.1,
    });
    expect(await nvidiaOf(["nvidia.com/gpu=1"])).to.deep.equal({ driver: 550, capability: 8.9 });
    expect(await nvidiaOf(["amd.com/gpu=0"])).to.equal(undefined);
    answer({ driver: "470.256.02" });
    expect(await nvidiaOf(["nvidia.com/gpu=0"])).to.deep.equal({ driver: 470 });
  });

  it("are busy with another program, but not with a browser or with our own task", async () => {
    answer({ total: CARDS });
    const gpus = await findGpus();
    const health = new GpuHealth(gpus, async () => ({ ok: true }));
    const busy = async (apps, used = []) => {
      answer({ total: CARDS, apps });
      return (await health.check(() => used)).map(({ gpu, state }) => `${gpu.model} ${state}`).join();
    };
    expect(await busy(`GPU-aa, 7, 120\nGPU-bb, ${ENDED_PID}, 9000`)).to.equal("RTX 4090 busy");
    expect(await busy("GPU-aa, 7, [N/A]")).to.equal("GTX 1080 Ti busy");
    expect(await busy(`GPU-bb, ${ENDED_PID}, 9000`, [gpus[1]])).to.equal("");
    await health.check(() => gpus, 1_000_000);
    const problems = await health.check(() => [], 1_010_000);
    expect([1_060_000, 1_400_000].map((now) => health.lostAmong(problems, now))).to.deep.equal([[], [gpus[1]]]);
  });

  it("are tried again after a task's failure, after a change of the driver, and each minute while broken", async () => {
    answer({ total: CARDS });
    const [gpu] = await findGpus();
    let ok = true;
    const health = new GpuHealth([gpu], async () => ({ ok }));
    const stateAt = async (seconds) => (await health.check(() => [], seconds * 1000))[0]?.state ?? "fit";
    expect(await stateAt(0)).to.equal("fit");
    ok = false;
    expect(await stateAt(100)).to.equal("fit");
    health.doubt([gpu]);
    expect(await stateAt(110)).to.equal("broken");
    ok = true;
    expect([await stateAt(120), await stateAt(170)]).to.deep.equal(["broken", "fit"]);
    ok = false;
    answer({});
    expect(await stateAt(180)).to.equal("broken");
  });

  it("that are withheld go to no task, and a task that needs them waits until they are lost", async () => {
    const gpus = [1, 2].map((memoryBytes) => ({ memoryBytes }));
    const admission = new Admission(gpus);
    const enter = () => admission.enter({ gpus: 1, gpuMemoryBytes: 0 });
    admission.withhold([gpus[0]], []);
    expect(await enter()).to.deep.equal([gpus[1]]);
    const waiting = enter();
    admission.withhold(gpus, [gpus[0]]);
    expect(admission.needsGpus).to.equal(true);
    admission.withhold(gpus, gpus);
    await rejects(waiting, { code: "host-broken" });
    admission.release([gpus[1]]);
    expect([admission.takeUsed(), admission.takeUsed()]).to.deep.equal([[gpus[1]], []]);
  });
});

describe("CUDA versions", () => {
  const NEW = { driver: 580, capability: 12 };
  const OLD_DRIVER = { driver: 535, capability: 8.6 };
  const PASCAL = { driver: 580, capability: 6.1 };

  it("need a driver and a compute capability, where both sides are known", () => {
    expect(cudaObstacle("13.2", OLD_DRIVER)).to.equal("NVIDIA driver 535 (CUDA 13 needs 580)");
    expect(cudaObstacle("13.2", PASCAL)).to.equal("compute capability 6.1 (CUDA 13 needs 7.5)");
    for (const pair of [["13.2", NEW], ["12.9", OLD_DRIVER], ["13.2"], [undefined, PASCAL], ["text", PASCAL]]) {
      expect(cudaObstacle(...pair)).to.equal(undefined);
    }
  });

  it("default to the newest that most machines support", () => {
    expect([cudaFor([NEW, PASCAL]), cudaFor([NEW, PASCAL, PASCAL])]).to.deep.equal(["13.0", "12.6"]);
    expect(cudaObstacle("12.6", NEW)).to.equal("a GPU that is too new for CUDA 12.6");
    const pools = [[NEW], [NEW, OLD_DRIVER], [OLD_DRIVER, PASCAL], [{ driver: 470 }], [NEW, { driver: 390 }], []];
    expect(pools.map(cudaFor)).to.deep.equal(["13.0", "12.8", "12.6", "11.8", "13.0", undefined]);
  });

  it("choose PyTorch's build, and never one for CPUs", () => {
    const flags = (cuda, platform = "linux/amd64") => steeringsFor(cuda, platform).map((one) => one.flags.join());
    expect(flags("12.9")).to.deep.equal(["--torch-backend=cu128", ""]);
    expect(flags("12", "linux/arm64")).to.deep.equal(["--torch-backend=cu126"]);
    expect([flags("13.1"), flags(undefined)]).to.deep.equal([[], []]);
  });

  it("are read from the installed packages", () => {
    const sets = [{ torch: "2.9.0+cu126" }, { "nvidia-cuda-runtime": "13.2.51" }, { torch: "2.9.0+cpu" }];
    expect(sets.map((one) => cudaOfPackages(new Map(Object.entries(one))))).to.deep.equal(["12.6", "13.2", undefined]);
  });
});

describe("what an image needs of a GPU", () => {
  const needsOf = (entries, options = {}) =>
    gpuToolkitOf(Object.fromEntries(entries.map((one) => one.split(/=(.*)/, 2))), options);

  it("is what it declares, or else what its maker's variables say", () => {
    for (const [variables, expected] of [
      [["CUDA_VERSION=12.4.1"], { name: "cuda", version: "12.4" }],
      [["NVIDIA_REQUIRE_CUDA=cuda>=11.8 brand=tesla,driver>=470"], { name: "cuda", version: "11.8" }],
      [["CUDA_VERSION=13.0.1", "CONUN_CUDA=12.8"], { name: "cuda", version: "12.8" }],
      [["CUDA_VERSION=13.0.1", "CONUN_CUDA="], undefined],
      [["ROCM_VERSION=6.4.1"], { name: "rocm", version: "6.4" }],
      [["PATH=/opt/rocm/bin:/bin"], { name: "rocm", version: "any" }],
      [["CUDA_VERSION=12.4.1", "ROCM_PATH=/opt/rocm"], undefined],
    ]) {
      expect(needsOf(variables), variables.join()).to.deep.equal(expected);
    }
    expect(["2.9.0+rocm6.4", "2.9.0"].map((torch) => rocmOfPackages(new Map([["torch", torch]])))).to.deep.equal([
      "6.4",
      undefined,
    ]);
  });

  it("also holds for a retry that adds a GPU", async () => {
    const bench = new Bench();
    try {
      const layout = new Layout(bench);
      const settings = { ...JSON.parse(configOf([])), config: { Env: ["CUDA_VERSION=12.4.1"] } };
      const config = layout.blob(`${OCI}.config.v1+json`, JSON.stringify(settings));
      const manifest = JSON.stringify({ schemaVersion: 2, config, layers: [] });
      const image = layout.index(layout.blob(`${OCI}.manifest.v1+json`, manifest));
      const { bytes } = await buildContainerProgram(undefined, { image, command: ["true"] });
      const { cuda, resources } = containerTraits(decodeContainerProgram(withResources(bytes, { gpus: 1 })));
      expect([cuda, resources.gpuMaker]).to.deep.equal(["12.4", "NVIDIA"]);
    } finally {
      await bench.clean();
    }
  });

  it("gets a warning if it is unknown, and the pool has cards that are not NVIDIA's", () => {
    const warningsIn = (model) => {
      const offer = { platform: "linux/amd64", threads: 1, memory: 1, gpus: [{ model, memory: 1 }] };
      const notices = [];
      needsOf([], { target: targetOf([offer], { gpus: 1 }), onNotice: (text) => notices.push(text) });
      return notices.join();
    };
    expect(warningsIn("Radeon RX 7900")).to.include("tasks may get a GPU of AMD");
    expect(warningsIn("NVIDIA A100")).to.equal("");
  });
});
