import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { con, createClient, getJobState } from "@conun/sdk";
import { expect } from "chai";
import { Market, STAKE } from "../../test/lib/market.ts";
import { Person } from "../../test/lib/person.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { PRIMES } from "./lib/job-commands.ts";

useSimulation();

describe("a results folder whose worker was refuted in another job", function () {
  this.timeout(300_000);
  let market: Market;

  before(async () => {
    market = await Market.open({}, {}, { blockSeconds: 1 });
    await market.staff({ name: "mallory", proofs: STAKE, fault: "forges" });
  });
  after(() => market?.stop().finally(() => market.remove()));

  it("gets right results from a repeated `job map`, although the chain has accepted the wrong ones", async () => {
    const ann = await Person.create(market, "ann", con("100"));
    const lines = join(ann.folder, "lines");
    writeFileSync(lines, "1000\n");
    const unmeasured = ["--steps", "1000000", "--batch-size", "1", "--bond", "1", "--budget", "1", "--audit-rate", "0"];
    const map = async (out, check) => {
      const options = ["--out", join(ann.folder, out), "--check", check, "--window", "120", "--yes"];
      const ended = await ann.conun(["job", "map", PRIMES, "--lines", lines, ...unmeasured, ...options]);
      expect(ended.code, ended.log).to.equal(0);
      return { ...ended, text: readFileSync(join(ann.folder, out, "0.out"), "utf8") };
    };
    const first = await map("trusting", "0");
    expect(first.text).not.to.equal("168\n");
    expect((await map("checking", "1")).log).to.include("Refuted worker");

    const client = await createClient({ rpc: market.node.url, deployment: market.deployment });
    market.defer(() => client.close());
    const jobId = /^job (0x\w+)/m.exec(first.log)[1];
    await market.request("evm_increaseTime", 120);
    const isPaid = async () => (await getJobState(client, { jobId })).batches.get(0n).status === "settled";
    await until("the forgery is paid", isPaid);
    const again = await map("trusting", "0");
    expect([again.text, again.log.includes("reusing 1 of 1 result")], again.log).to.deep.equal(["168\n", true]);
  });
});
