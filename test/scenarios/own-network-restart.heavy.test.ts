import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describeOwnNetwork, PRIMES } from "../lib/own-network.ts";
import { until } from "../lib/until.ts";

describeOwnNetwork("a network of one's own that is killed", (own) => {
  const { start, type } = own;

  it("has the same demo workers after it was killed, and funds them once", async () => {
    const restart = async (signal: "SIGINT" | "SIGKILL") => {
      await own.network.end(signal);
      const ports = async () => (await start("conun network status --member demo").ended) !== 0;
      await until("the engines have ended", ports);
      own.network = start("conun network start demo --workers 1 --forgers 1 --no-index");
      await own.network.line();
      return /gave the workers ([\d,.]+) CON/.exec(own.network.log)?.[1];
    };
    // The forger has its stake from the first start.
    expect(await restart("SIGINT")).to.equal("2020");
    const posted = await type(`conun job map ${PRIMES} --lines - --votes --replicas 1 --no-wait --yes`, "1000\n2000\n");
    expect(await restart("SIGKILL")).to.equal(undefined);
    await type(`conun job get ${/0x[0-9a-f]{64}/.exec(posted)?.[0]} --out resumed`);
    expect(readFileSync(join(own.folder, "resumed", "1.out"), "utf8")).to.equal("303\n");
  });
});
