import type { ServerResponse } from "node:http";
import { expect } from "chai";
import { type Anvil, startAnvil } from "../../../test/lib/anvil.ts";
import { loadDeployed } from "../../../test/lib/deployed.ts";
import type { ClientDeployment } from "../../src/client/client.ts";
import { type Client, createClient, getMarketEvents } from "../../src/index.ts";
import type { MarketEvent } from "../../src/protocol/events.ts";
import type { RpcPayload } from "../../src/rpc/transport.ts";
import { Loopback } from "./loopback.ts";

/** Blocks that the provider gives the logs of at once. */
const LIMIT = 3;
const BLOCKS = 30;

type Refusal = (request: RpcPayload, response: ServerResponse) => unknown;

/** How providers refuse, and whether they say so in JSON-RPC. */
const REFUSALS: Readonly<Record<string, Refusal>> = {
  "with an error": ({ id }) => {
    return { jsonrpc: "2.0", id, error: { code: -32005, message: "query returned more than 10000 results" } };
  },
  "with HTTP status 413 and a page": (_, response) => void response.writeHead(413).end("<html>too large</html>"),
  "by saying nothing": () => undefined,
};

describe("logs from a provider that refuses long ranges", function () {
  this.timeout(60_000);
  let anvil: Anvil;
  let deployment: ClientDeployment;
  let provider: Loopback<RpcPayload>;
  let client: Client;
  let refuse: Refusal;
  /** Lengths of the ranges that were refused. */
  let refused: number[];

  before(async () => {
    anvil = await startAnvil();
    deployment = await loadDeployed(anvil.url);
    await anvil.request("anvil_mine", `0x${BLOCKS.toString(16)}`);
    provider = await Loopback.start<RpcPayload>(async (request, response) => {
      const [filter] = request.params as [{ readonly fromBlock: string; readonly toBlock: string }];
      const blocks = request.method === "eth_getLogs" ? Number(filter.toBlock) - Number(filter.fromBlock) + 1 : 0;
      if (blocks > LIMIT) {
        refused.push(blocks);
        return refuse(request, response);
      }
      const headers = { "content-type": "application/json" };
      return (await fetch(anvil.url, { method: "POST", headers, body: JSON.stringify(request) })).json();
    });
    client = await createClient({ rpc: provider.url, deployment, pool: { timeoutMs: 1000, rounds: 1 } });
  });
  after(async () => {
    await client?.close();
    await provider?.stop();
    await anvil.stop();
  });
  beforeEach(() => {
    refused = [];
  });

  const eventsOf = async (from: Client) => {
    const all: MarketEvent[] = [];
    for await (const { events } of getMarketEvents(from)) all.push(...events);
    return all;
  };

  for (const [how, refusal] of Object.entries(REFUSALS)) {
    it(`${how}: shorter ones are asked for`, async () => {
      refuse = refusal;
      const direct = await createClient({ rpc: anvil.url, deployment });
      const events = await eventsOf(direct).finally(() => direct.close());
      expect(events).to.not.deep.equal([]);
      expect(await eventsOf(client)).to.deep.equal(events);
      expect(refused[0]).to.be.greaterThan(BLOCKS);
      // What costs a long wait is not tried twice, and the rest seldom.
      expect(refused).to.have.length.lessThan(Math.log2(2 * BLOCKS) + (how === "with an error" ? 2 : 0));
    });
  }

  it("is left alone as long as it says where the requests were too many, and asked for the same then", async () => {
    const asked: number[] = [];
    refuse = async (request, response) => {
      asked.push(performance.now());
      if (asked.length === 1) return void response.writeHead(429, { "retry-after": "1" }).end("too many requests");
      const headers = { "content-type": "application/json" };
      return (await fetch(anvil.url, { method: "POST", headers, body: JSON.stringify(request) })).json();
    };
    const patient = await createClient({ rpc: provider.url, deployment, pool: { timeoutMs: 5000 } });
    expect(await eventsOf(patient).finally(() => patient.close())).to.not.deep.equal([]);
    const [first = 0, second = 0] = asked;
    expect(second - first).to.be.greaterThan(990);
    expect(new Set(refused).size, "lengths that were asked for").to.equal(1);
  });

  it("is not asked for shorter ones when it answers nothing at all", async () => {
    refuse = () => void provider.stop();
    const error = await eventsOf(client).catch((reason: unknown) => reason);
    expect(error).to.have.property("code", "CHAIN_UNAVAILABLE");
    expect(refused).to.have.length(1);
  });
});
