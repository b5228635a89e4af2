import { readFileSync } from "node:fs";
import { join } from "node:path";
import { con, findPool, getPoolMembers } from "@conun/sdk";
import { Conun, developmentSigner } from "@conun/sdk/node";
import { expect } from "chai";
import type { Anvil } from "../lib/anvil.ts";
import { followed } from "../lib/long-runs.ts";
import { readMixed } from "../lib/programs.ts";
import { until } from "../lib/until.ts";
import { RELAY } from "./data/market.ts";
import { type PoolFacts, RECORDED_SEGMENTS } from "./data/pool.ts";
import { fixturesWith } from "./lib/fixtures.ts";
import { Recorded } from "./lib/recorded.ts";

for (const fixture of fixturesWith<PoolFacts>("pool")) {
  describe(`the pool, private jobs and long run that ${fixture.commit} left`, function () {
    this.timeout(600_000);
    const recorded = new Recorded(fixture);
    const { jobs, owner, storage, longOutput } = recorded.facts;
    let conun: Conun;
    let chain: Anvil;

    const countsOf = async (jobId) => {
      const results = await (await conun.attach(jobId)).gather({ timeouts: { total: 300 } });
      return results.map((result) => Number(result.text()));
    };

    before(async () => {
      ({ chain, conun } = await recorded.resume(RELAY));
    });
    after(() => recorded.close());
    afterEach(function () {
      if (this.currentTest?.state === "failed") process.stderr.write(`${recorded.logs}\n`);
    });

    it("the pool keeps its name and its member", async () => {
      const { id: pool } = await findPool(conun.client, { pool: "lab" });
      expect(await getPoolMembers(conun.client, { pool })).to.deep.equal([owner]);
    });

    it("the results of a private job decrypt with the requester's wallet, and with no other", async () => {
      expect(await countsOf(jobs.privateFinished)).to.deep.equal([4, 168]);
      const { deployment } = conun.client;
      await using stranger = await Conun.connect({ rpc: chain.url, deployment, storage, signer: developmentSigner(1) });
      const reading = stranger.attach(jobs.privateFinished).then((job) => job.gather());
      expect(await reading.catch((error) => error)).to.include({ code: "JOB_PRIVATE" });
    });

    it("the long run is where the release left it, and the relay takes it up", async () => {
      const ask = () => fetch(`${storage}/v0/runs/${jobs.long}`).then((response) => response.ok && response.json());
      expect(await until("the relay drives the run", ask)).to.deep.equal({ jobId: jobs.long });
      const run = await (await conun.attach(jobs.long)).longRun();
      expect(await run.state()).to.include({ status: "running", segments: RECORDED_SEGMENTS });
    });

    it("the worker computes the pool's waiting jobs, and decrypts the private one", async () => {
      await recorded.start("conun-worker", ["start"], "worker").line();
      expect(await countsOf(jobs.privateWaiting)).to.deep.equal([303]);
      expect(await countsOf(jobs.poolWaiting)).to.deep.equal([430]);
    });

    it("the relay finishes the long run from its checkpoint, while no requester drives it", async () => {
      const state = await followed(await (await conun.attach(jobs.long)).longRun());
      expect(state.status).to.equal("finished");
      expect(state.segments).to.be.above(RECORDED_SEGMENTS + 1);
    });

    it("the requester gets its output, under the name in the job's record, and the rest of the budget", async () => {
      const get = ["job", "get", jobs.long, "--final", "--out", "long"];
      const { code, said, log } = await recorded.run("conun", get, "requester");
      expect(code, log).to.equal(0);
      expect(readMixed(readFileSync(join(recorded.folder, "requester", "long", "seed")))).to.equal(longOutput);
      expect(BigInt(said.spent) + BigInt(said.refunded)).to.equal(con("5"));
    });
  });
}
