import { rejects } from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import {
  chmodSync,
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { decodeContainerProgram, encodeContainerProgram, withResources } from "@conun/sdk/runtimes";
import { HostFailure } from "@conun/vm";
import { expect } from "chai";
import { isRoot } from "../src/node/containers/host.ts";
import { hostImage } from "../src/node/containers/host-image.ts";
import { containerBench, readResult, shellTask } from "./support/containers.ts";

describe("a worker's mounts", function () {
  this.timeout(120_000);
  let bench: Awaited<ReturnType<typeof containerBench>>;
  let made = 0;

  before(async () => {
    bench = await containerBench();
  });
  after(() => bench.close());

  /** A new folder with an odd name and the file `ref`, and a program that has it as /mnt/genomes. */
  async function offer(settings = {}) {
    const share = join(bench.folder, `share ${made++}:rw,"x"`);
    mkdirSync(share);
    chmodSync(share, 0o777);
    writeFileSync(join(share, "ref"), "ACGT\n");
    chmodSync(join(share, "ref"), 0o666);
    const runtime = await bench.openTested("worker", { mounts: { genomes: share, other: share, own: bench.folder } });
    const shell = await bench.load(runtime, { mounts: ["genomes"], ...settings });
    const run = async (script, options = {}) => readResult(await shell.run(shellTask(script, options))).stdout;
    return { share, runtime, run };
  }

  it("are read-only, and lead nowhere else through links, pipes or sockets", async () => {
    const { share, runtime, run } = await offer({ layers: (await hostImage(["perl"])).layers });
    writeFileSync(join(bench.folder, "outside"), "outside\n");
    symlinkSync(join(bench.folder, "outside"), join(share, "absolute"));
    symlinkSync("../outside", join(share, "relative"));
    symlinkSync("ref", join(share, "inner"));
    execFileSync("mkfifo", ["-m", "666", join(share, "pipe")]);
    const pipe = openSync(join(share, "pipe"), "r+");
    await using server = createServer((socket) => socket.destroy());
    await once(server.listen({ path: join(share, "socket"), writableAll: true }), "listening");
    const printed = await run(`ls /mnt; cd /mnt/genomes; cat inner absolute relative ../outside
      (: >ref) || mkdir new || rm ref || echo read-only
      dd if=ref of=pipe oflag=nonblock conv=notrunc,nocreat || echo no reader
      perl -e 'socket(S, 1, 1, 0); print connect(S, pack("SZ*", 1, "socket")) ? "connected" : $!'`);
    closeSync(pipe);
    expect(printed).to.equal("genomes\nACGT\nread-only\nno reader\nConnection refused");
    await runtime.close();
    expect(readFileSync(join(share, "ref"), "utf8")).to.equal("ACGT\n");
    expect(readdirSync(join(bench.folder, "worker", "store", "volumes"))).to.eql([]);
  });

  it("give no result if the folder is not offered, missing or empty, or goes away during the task", async () => {
    const { share, runtime, run } = await offer();
    await rejects(bench.load(runtime, { mounts: ["constructor"] }), HostFailure);
    expect((await runtime.tryMount("own")).cause).to.include("the worker's own files");
    expect(await runtime.tryMount("genomes")).to.include({ ok: true });
    // The log may come in several pieces.
    const onLog = () => existsSync(share) && renameSync(share, `${share}-gone`);
    await rejects(run("echo >&2", { onLog }), /mount genomes .* is missing/);
    mkdirSync(share);
    await rejects(run("ls /mnt/genomes"), /is empty/);
    renameSync(`${share}-gone`, share);
    expect(await run("ls /mnt/genomes")).to.equal("ref\n");
  });

  // Only root can mount.
  if (isRoot()) {
    it("include inner file systems, read-only, and notice when one is unmounted", async () => {
      const { share, run } = await offer();
      const inner = join(share, 'disk 2,"b"');
      mkdirSync(inner);
      execFileSync("mount", ["-t", "tmpfs", "none", inner]);
      try {
        writeFileSync(join(inner, "more"), "TT\n");
        expect(await run("cd /mnt/genomes/disk*; cat more; mkdir new || echo read-only")).to.equal("TT\nread-only\n");
      } finally {
        execFileSync("umount", ["--lazy", inner]);
      }
      await rejects(run("ls -R /mnt/genomes"), /"b" is not mounted/);
    });
  }

  it("have plain names", async () => {
    const program = await bench.program();
    const bytes = withResources(encodeContainerProgram({ ...program, mounts: ["b"] }), { mounts: ["b", "a"] });
    expect(decodeContainerProgram(bytes)).to.deep.include({ mounts: ["a", "b"] });
    for (const name of ["", "..", "a/b", "a,rw", "a\n", "x".repeat(33)])
      expect(() => encodeContainerProgram({ ...program, mounts: [name] })).to.throw("Not a valid");
  });
});
