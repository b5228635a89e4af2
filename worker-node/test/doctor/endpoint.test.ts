import type { ClientDeployment } from "@conun/sdk/internal";
import { expect } from "chai";
import { type Anvil, startAnvil } from "../../../test/lib/anvil.ts";
import { loadDeployed } from "../../../test/lib/deployed.ts";
import { RpcService, type ServiceFaults } from "../../../test/lib/rpc/service.ts";
import { endpointCheck } from "../../src/doctor/endpoint.ts";

/** A chain that is not the development one: there nobody needs a plan. */
const CHAIN = 84_532;

describe("doctor: an endpoint", function () {
  this.timeout(60_000);
  let anvil: Anvil;
  let deployment: ClientDeployment;
  let service: RpcService;

  before(async () => {
    anvil = await startAnvil("--chain-id", String(CHAIN));
    deployment = await loadDeployed(anvil.url);
    await anvil.request("anvil_mine", "0x80");
    service = await RpcService.open(anvil.url);
  });
  after(async () => {
    await service?.stop();
    await anvil.stop();
  });

  const found = async (faults: ServiceFaults, url = service.url) => {
    service.faults = faults;
    const results = await endpointCheck(url, deployment, new AbortController().signal).run();
    return results.map(({ level, detail }) => `${level} ${detail.replace(/^\S+: /, "")}`);
  };

  it("gives what a worker needs, by HTTP and by WebSocket", async () => {
    for (const url of [service.url, anvil.url.replace("http", "ws")]) {
      const [, , span, burst, ...more] = await found({}, url);
      expect(span).to.match(/^ok logs of 10000 blocks at once/);
      expect(burst).to.match(/^ok 25 of 25 requests/);
      expect(more).to.deep.equal([]);
    }
  });

  it("says which part of a plan is too small", async () => {
    const [, , span] = await found({ logSpan: 10 });
    expect(span).to.match(/^warn logs of 9 blocks at once/);
    const burst = (await found({ perSecond: 10 })).at(-1);
    expect(burst).to.match(/^warn \d+ of 25 requests/);
  });

  it("stands still for longer than the chain takes for some blocks", async () => {
    const head = await anvil.request("eth_getBlockByNumber", "latest", false);
    const { timestamp } = head as { timestamp: string };
    const before = Date.now;
    try {
      for (const [seconds, level] of [
        [10, "ok"],
        [30, "warn"],
      ] as const) {
        Date.now = () => (Number(timestamp) + seconds) * 1000;
        const [first] = await found({});
        expect(first).to.match(new RegExp(`^${level} `));
        if (level === "warn") expect(first).to.match(/the newest block is 30 s old/);
      }
    } finally {
      Date.now = before;
    }
  });

  it("is not there, or of another chain", async () => {
    expect(await found({}, "ws://127.0.0.1:9")).to.have.length(1);
    const other = { ...deployment, chainId: 1 };
    const [result] = await endpointCheck(service.url, other, new AbortController().signal).run();
    expect(result).to.have.property("level", "fail");
    expect(result?.detail).to.match(/is chain 84532, not 1$/);
  });
});
