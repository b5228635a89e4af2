import { expect } from "chai";
import type { DeploymentEvent } from "../src/client/events/deployment.ts";
import { getAllEvents } from "../src/economy/index.ts";
import { Bench } from "./support/bench.ts";

describe("events of every contract", function () {
  this.timeout(60_000);
  let bench: Bench;

  before(async () => {
    bench = await Bench.start();
  });
  after(() => bench.stop());

  it("come all, in order, each with the contract that it is of", async () => {
    const { client } = await bench.conun(0);
    const { market, registry, token, treasury, timelock, block } = client.deployment;
    const told: DeploymentEvent[] = [];
    for await (const { events } of getAllEvents(client)) told.push(...events);

    const places = told.map(({ log }) => log.blockNumber * 1e4 + log.logIndex);
    expect(places).to.deep.equal(places.toSorted((a, b) => a - b));
    const address = [market, registry, token, treasury, timelock].filter((one) => one !== undefined);
    const logs = await client.provider.getLogs({ address, fromBlock: block, toBlock: "latest" });
    const keys = new Set(told.map(({ log }) => `${log.transactionHash} ${log.logIndex}`));
    expect(logs.filter(({ transactionHash, index }) => !keys.has(`${transactionHash} ${index}`))).to.deep.equal([]);

    const transfer = told.find((event) => event.contract === "token" && event.name === "Transfer");
    expect(transfer?.log.address).to.equal(token);
    const granted = told.filter((event) => event.contract === "timelock" && event.name === "RoleGranted");
    expect(granted).to.not.be.empty;
  });
});
