import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { Computer } from "../lib/lab.ts";
import { preloads } from "../lib/preloads.ts";
import { unpack } from "./data/archive.ts";
import { type LabFacts, START_LAB } from "./data/lab.ts";
import { changed } from "./lib/changed.ts";
import { fixturesWith } from "./lib/fixtures.ts";

for (const { commit, path, facts } of fixturesWith<LabFacts>("lab")) {
  describeWithEngines(`the lab that ${commit} set up`, () => {
    const stack = new AsyncDisposableStack();
    let [server, desktop, laptop]: Computer[] = [];

    const conun = async (computer, line) => JSON.parse((await computer.run(`conun ${line} --output json`)).out);

    before(async () => {
      const folder = mkdtempSync(join(tmpdir(), "conun-released-"));
      stack.defer(() => rmSync(folder, { recursive: true, force: true }));
      unpack(join(path, "lab.br"), folder);
      [server, desktop, laptop] = ["server", "desktop", "laptop"].map(
        (name) => new Computer(join(folder, name), stack),
      );
      await server.start(["conun", ...START_LAB]).line(300);
    });
    after(() => stack.disposeAsync());

    it("presents the certificate that the user's login pins, and has that user's job", async () => {
      expect(facts.url).to.match(/^https:.*\/tls-[\w-]{43}$/);
      expect(readFileSync(join(laptop.env.CONUN_CONFIG_DIR, "login.json"), "utf8")).to.include(facts.url);
      const { jobs } = await conun(laptop, "job list");
      expect(jobs.map(({ jobId }) => jobId)).to.deep.equal([facts.jobId]);
    });

    it("shows the administrator its users' terms, usage and computing time", async () => {
      const { users } = await conun(server, `network usage --month ${facts.month}`);
      const byName = (rows) => Object.fromEntries(rows.map((row) => [row.name, row]));
      expect(changed("usage", byName(facts.usage), byName(users))).to.deep.equal([]);
    });

    // The recordings are old, so this is also a lab after a long outage, whose chain is far behind the clocks.
    it("runs the user's next job on the desktop that had joined its pool", async () => {
      await desktop.start("conun-worker start", { env: preloads() }).line(300);
      writeFileSync(join(laptop.folder, "next.txt"), "2000\n");
      const { jobId } = await conun(laptop, "job map primes.wasm --lines next.txt --pool lab --out next --yes");
      expect(readFileSync(join(laptop.folder, "next", "0.out"), "utf8")).to.equal("303\n");
      const { spec, batches } = await conun(laptop, `job describe ${jobId}`);
      const days = (spec.postingDeadline - batches[0].assignments[0].deadline) / 86_400;
      expect(days, "a week, and the days that the chain may skip").to.be.above(10);
    });
  });
}
