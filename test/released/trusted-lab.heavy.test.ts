// One story, in order: the tests that only read come before those that start the desktop.
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { Computer } from "../lib/lab.ts";
import { preloads } from "../lib/preloads.ts";
import { unpack } from "./data/archive.ts";
import { START_LAB } from "./data/lab.ts";
import { MAP_COUNTS, mapImage, type TrustedLabFacts } from "./data/trusted-lab.ts";
import { changed } from "./lib/changed.ts";
import { fixturesWith } from "./lib/fixtures.ts";

for (const { commit, path, facts } of fixturesWith<TrustedLabFacts>("trustedLab")) {
  describeWithEngines(`the trusted lab that ${commit} left with running jobs`, () => {
    const { jobs, stream } = facts;
    const stack = new AsyncDisposableStack();
    let [server, desktop, laptop]: Computer[] = [];
    /** All clocks continue from the recording, so that no job has expired. */
    let env = {};

    const conun = async (computer, ...args) =>
      JSON.parse((await computer.run(["conun", ...args, "--output", "json"], { env })).out);
    const textAt = (...names) => readFileSync(join(laptop.folder, ...names), "utf8");

    before(async () => {
      const folder = mkdtempSync(join(tmpdir(), "conun-released-"));
      stack.defer(() => rmSync(folder, { recursive: true, force: true }));
      unpack(join(path, "trusted-lab.br"), folder);
      [server, desktop, laptop] = ["server", "desktop", "laptop"].map(
        (name) => new Computer(join(folder, name), stack),
      );
      env = preloads(facts.time + 60);
      await server.start(["conun", ...START_LAB], { env }).line(120);
    });
    after(() => stack.disposeAsync());

    it("has its users, with their quotas, their usage and a revocation", async () => {
      const { users } = await conun(server, "network", "usage", "--month", facts.month);
      const byName = (rows) => Object.fromEntries(rows.map((row) => [row.name, row]));
      expect(changed("usage", byName(facts.usage), byName(users))).to.deep.equal([]);
      expect(byName(users).graduate).to.include({ state: "revoked" });
    });

    it("lists the user's jobs and the stream", async () => {
      const listed = (await conun(laptop, "job", "list")).jobs.map(({ jobId }) => jobId);
      expect(listed).to.include.members([...Object.values(jobs), stream.jobs[0]]);
    });

    it("returns the results of a private job, of a job with a failed task, and of the stream", async () => {
      await conun(laptop, "job", "get", jobs.private, "--out", "private-again");
      expect(textAt("private-again", "0.out")).to.equal("secret");

      await laptop.refused(["conun", "job", "get", jobs.failed, "--out", "failed-again"], { env });
      expect(textAt("failed-again", "0.out")).to.equal("good");
      expect(textAt("failed-again", ".stderr", "1.txt")).to.equal("faulty");

      await conun(laptop, "job", "get", String(stream.jobs.at(-1)), "--out", "stream");
      expect(stream.results).to.include(textAt("stream", "0.out"));
    });

    it("reuses the results folder of a WebAssembly program without a job", async () => {
      expect(await conun(laptop, ...MAP_COUNTS)).to.include({ posted: false, reused: 3 });
      expect(textAt("counts", "2.out")).to.equal("9592\n");
    });

    it("continues the running tasks from the checkpoints that the server has stored", async () => {
      await desktop.start("conun-worker start", { env }).line(120);
      // Their escrow counts as usage until it is refunded, and the last test compares the usage.
      await conun(laptop, "job", "get", jobs.running, "--final", "--out", "running");
      expect(textAt("running", "0.out")).to.equal("first run\nsaved wait");
      await conun(laptop, "job", "get", jobs.privateRunning, "--final", "--out", "private-running");
      expect(textAt("private-running", "0.out")).to.equal("first run\nsaved wait in private");
    });

    it("keeps the results of a saved image, whose program now has an init, and computes them again", async () => {
      expect(await conun(laptop, ...mapImage("finished"), "--out", "finished")).to.include({ tasks: 2 });
      expect([textAt("finished", "earlier-1", "1.out"), textAt("finished", "1.out")]).to.deep.equal(["two", "two"]);
    });

    it("computes only a new input of a results folder", async () => {
      appendFileSync(join(laptop.folder, "counts.txt"), "3000\n");
      expect(await conun(laptop, ...MAP_COUNTS)).to.include({ tasks: 4, reused: 3 });
      expect(textAt("counts", "3.out")).to.equal("430\n");
    });

    it("runs a new job on the scheduler, lists it beside the old ones, and adds it to the usage", async () => {
      const usage = async () => (await conun(laptop, "network", "usage", "--month", facts.month)).users[0];
      writeFileSync(join(laptop.folder, "finished.txt"), "three\n");
      const before = await usage();
      const { jobId, spent } = await conun(laptop, ...mapImage("finished"), "--out", "new");
      const after = await usage();
      expect(after).to.include({ jobs: before.jobs + 1, computeQuota: before.computeQuota });
      expect(Number(BigInt(after.computeUsed) - BigInt(before.computeUsed))).to.be.closeTo(Number(spent), 1);

      // Only the scheduler's jobs can be shared.
      await conun(laptop, "job", "share", jobId);
      const listed = (await conun(laptop, "job", "list")).jobs.map((job) => job.jobId);
      expect([listed[0], listed.at(-1)]).to.deep.equal([jobId, jobs.counts]);
      await conun(laptop, "job", "get", jobId, "--out", "new-again");
      await conun(laptop, "job", "get", jobs.finished, "--out", "old-again");
      expect([textAt("new-again", "0.out"), textAt("old-again", "0.out")]).to.deep.equal(["three", "one"]);
    });
  });
}
