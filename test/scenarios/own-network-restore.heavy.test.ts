import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describeOwnNetwork, PRIMES } from "../lib/own-network.ts";
import { until } from "../lib/until.ts";

describeOwnNetwork("a network of one's own that loses a validator's folder", (own) => {
  const { start, type } = own;

  it("resumes after ctrl-C, also with a restored validator, and does the quick start's job", async () => {
    expect(await own.network.end("SIGINT"), own.network.log).to.equal(0);
    const lost = `demo/${readdirSync(join(own.folder, "demo"), { withFileTypes: true }).findLast((one) => one.isDirectory())?.name}`;
    await type(`conun network backup lost.tgz --member ${lost}`);
    rmSync(join(own.folder, lost), { recursive: true });
    await type(`conun network restore lost.tgz ${lost}`);
    own.network = start("conun network start demo --workers 0");
    await own.network.line();
    await type(`conun job map ${PRIMES} --lines - --out results --final --yes`, "1000\n1000000\n10000000\n");
    const outputs = [0, 1, 2].map((task) => readFileSync(join(own.folder, "results", `${task}.out`), "utf8"));
    expect(outputs).to.deep.equal(["168\n", "78498\n", "664579\n"]);
    expect(await type("conun job list")).to.contain(own.lied.slice(0, 10));
    expect(await type("conun-worker earnings")).to.match(/0\.0*[1-9]\d* CON/);
    await until("it says how its index is", () => /index has caught up|no index/.test(own.network.log));
  });
});
