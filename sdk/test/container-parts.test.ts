import { rejects } from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { linkSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { exceededLimit, splitLog, withLog } from "@conun/sdk/runtimes";
import { taskFiles } from "@conun/vm/pack";
import { expect } from "chai";
import { archiveBytes } from "../src/files/archive.ts";
import { Admission } from "../src/node/containers/admission.ts";
import { Cgroup } from "../src/node/containers/cgroup.ts";
import { findGpus } from "../src/node/containers/gpus.ts";
import { fixFor, installPodman } from "../src/node/containers/host-fixes.ts";
import { appendFolder, listOutFolder } from "../src/node/containers/out-folder.ts";
import { SmallFolder, usedBytes } from "../src/node/containers/small-folder.ts";

describe("parts of the container runtime", () => {
  let folder: string;
  const write = (path, content, mode) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content, { mode });
  };
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-parts-"));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  it("measures a few files as du does, without starting it", async () => {
    const { PATH } = process.env;
    const du = (path) => 1024 * Number.parseInt(execFileSync("du", ["-sk", path], { encoding: "utf8" }), 10);
    for (const path of ["flat/a", "flat/b", "deep/inner/a", "linked/a"]) write(path, Buffer.alloc(100_000, 1));
    symlinkSync(join(folder, "deep/inner/a"), join(folder, "flat/link"));
    linkSync(join(folder, "linked/a"), join(folder, "linked/b"));
    for (const path of ["deep", "linked"].map((name) => join(folder, name)))
      expect(await usedBytes([new SmallFolder(path)])).to.equal(du(path));
    const [flat, deep] = ["flat", "deep"].map((name) => new SmallFolder(join(folder, name)));
    const expected = [du(flat.path), du(deep.path)];
    process.env.PATH = folder;
    const measured = await Promise.all([usedBytes([flat]), usedBytes([deep], true)]).finally(() =>
      Object.assign(process.env, { PATH }),
    );
    expect(measured).to.deep.equal(expected);
    expect(deep.bytes(false), "a running task could redirect a subfolder").to.equal(undefined);
  });

  it("keeps the end of a log within the output limit, and splits only failed results", () => {
    const split = (code, output) =>
      Object.values(splitLog({ kind: "halted", code, output })).map((part) => Buffer.from(part).toString());
    const joined = (maxBytes) => withLog(Buffer.from("out"), Buffer.from("0123456789"), maxBytes);
    expect(split(1, joined(100))).to.deep.equal(["out", "0123456789"]);
    expect(split(1, joined(19))).to.deep.equal(["out", "6789"]);
    expect(split(1, joined(14))).to.deep.equal(["out", ""]);
    expect(split(0, joined(100))[0]).to.have.length(25);
    expect(split(1, joined(100).subarray(5))[0]).to.have.length(20);
    expect(exceededLimit({ kind: "trapped", code: 66 })).to.equal(
      "The task exceeded its disk limit. Raise it with --disk.",
    );
    expect(exceededLimit({ kind: "halted", code: 66 })).to.equal(undefined);
  });

  it("counts an archive's size exactly", async () => {
    write("a/b", "content");
    const listed = await listOutFolder(folder);
    const output = await appendFolder(Buffer.from("printed"), listed);
    expect([...taskFiles(output).files.keys()]).to.deep.equal(["a/b"]);
    expect(output).to.have.length("printed".length + archiveBytes(listed.entries));
  });

  it("reads the counters of cgroup v2, where crun nests a container in its scope", () => {
    const scope = `user.slice/libpod-${"a".repeat(64)}.scope`;
    const group = Cgroup.parse(`0::/${scope}/container\n`, folder);
    write(`${scope}/cpu.stat`, "usage_usec 1500000\nuser_usec 1\n");
    write(`${scope}/memory.events`, "max 9\noom 0\noom_kill 0\n");
    write(`${scope}/container/pids.events`, "max 0\n");
    expect([group.exceeded(), group.cpuSeconds()]).to.deep.equal([undefined, 1.5]);
    write(`${scope}/pids.events`, "max 1\n");
    expect(group.exceeded()).to.equal("process");
    write(`${scope}/memory.events`, "max 0\noom 0\noom_kill 1\n");
    expect(group.exceeded()).to.equal("host");
    write(`${scope}/memory.events`, "max 9\noom 1\noom_kill 1\n");
    expect(group.exceeded()).to.equal("memory");
    expect(Cgroup.parse("0::/user.slice/session-1.scope\n", folder)).to.equal(undefined);
  });

  it("names the fix for each way in which rootless Podman lacks limits", () => {
    const host = {
      cgroupVersion: "v2",
      cgroupManager: "systemd",
      cgroupControllers: ["memory", "pids"],
      security: { rootless: true },
    };
    expect(fixFor("", host)).to.include("Delegate=cpu memory pids");
    expect(fixFor("", { ...host, cgroupManager: "cgroupfs" })).to.include("enable-linger");
    expect(fixFor("", { ...host, cgroupVersion: "v1" })).to.include("cgroup v2");
    expect(fixFor('exec: "newuidmap": executable file not found', undefined, "ID=debian")).to.include("uidmap");
  });

  it("names the command that installs Podman on each distribution", () => {
    expect(installPodman("ID=ubuntu\nID_LIKE=debian\n")).to.include("`sudo apt install podman ");
    expect(installPodman('ID="rocky"\nID_LIKE="rhel centos fedora"\n')).to.include("`sudo dnf install podman ");
    expect(installPodman('NAME="not debian"\nID=nixos\n')).to.not.include("sudo");
  });

  it("does not let small GPU tasks overtake a large one", async () => {
    const admission = new Admission([0, 1].map((i) => ({ device: `${i}`, memoryBytes: 1 })));
    const order = [];
    const enter = (name, gpus, signal) =>
      admission.enter({ gpus, gpuMemoryBytes: 0 }, signal).finally(() => order.push(name));
    const abort = new AbortController();
    await enter("first", 1);
    const [large, small] = [enter("large", 2, abort.signal), enter("small", 1)];
    await enter("no GPU", 0);
    expect(order).to.deep.equal(["first", "no GPU"]);
    abort.abort(new Error("cancelled"));
    await rejects(large, /cancelled/);
    expect(await small).to.deep.equal([{ device: "1", memoryBytes: 1 }]);
  });

  describe("findGpus", () => {
    const { PATH } = process.env;
    beforeEach(() => {
      write(
        "nvidia-smi",
        "#!/bin/sh\necho '0, GPU-aa, 24564, NVIDIA GeForce RTX 4090'; echo '1, GPU-bb, 15360, Tesla T4'",
        0o755,
      );
      process.env.PATH = folder;
    });
    afterEach(() => {
      process.env.PATH = PATH;
    });

    it("takes model and memory from nvidia-smi or from the settings", async () => {
      const tesla = { device: "nvidia.com/gpu=1", model: "Tesla T4", memoryBytes: 15 * 2 ** 30 };
      const other = { device: "amd.com/gpu=0", model: "MI210", memoryBytes: 5 };
      expect((await findGpus())[1]).to.deep.equal(tesla);
      const device = "nvidia.com/gpu=GPU-bb";
      expect(await findGpus([{ device }, other])).to.deep.equal([{ ...tesla, device }, other]);
    });

    it("refuses settings that do not name single devices", async () => {
      const find = (...devices) => findGpus(devices.map((device) => ({ device })));
      await rejects(find("/dev/sda"), /not a CDI name/);
      await rejects(find("nvidia.com/gpu=all"), /name each one/);
      await rejects(find("nvidia.com/gpu=0", "nvidia.com/gpu=GPU-aa"), /named twice/);
      await rejects(find("amd.com/gpu=0"), /set its model and memory/);
    });
  });
});
