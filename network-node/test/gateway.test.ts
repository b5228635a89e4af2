import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { listen, type Serving } from "@conun/cli-kit/internal";
import { createClient } from "@conun/sdk";
import { expect } from "chai";
import { id, Wallet } from "ethers";
import WebSocket from "ws";
import { viewChain } from "../../sdk/src/requester/plan/chain-view.ts";
import { planOn, tasksOf } from "../../test/lib/planned-chains.ts";
import { until } from "../../test/lib/until.ts";
import { dataPath } from "../src/folder/folder.ts";
import type { Seat } from "../src/folder/seat.ts";
import { parseSettings } from "../src/folder/settings.ts";
import { admit } from "../src/gateway/calls.ts";
import { descriptionOf } from "../src/gateway/description.ts";
import { type GatewayOptions, startGateway } from "../src/gateway/gateway.ts";
import { LIMITS } from "../src/gateway/limits.ts";
import type { Member } from "../src/member/member.ts";
import { describeBounds } from "./lib/bounds.ts";
import { describeWithEngines, membersHere, startNetwork, type TestNetwork } from "./lib/network.ts";

const call = (method: string, params: unknown[] = [], id = 1) => ({ jsonrpc: "2.0", id, method, params });

describe("what a gateway lets through", () => {
  it("is only what was checked, whatever geth would make of other spellings", () => {
    const filter = { fromBlock: "0x9000", FromBlock: "0x0" };
    const admitted = admit({ ...call("eth_getLogs", [filter]), Method: "txpool_content" }, 0x9001);
    expect(JSON.stringify(admitted)).to.equal(JSON.stringify(call("eth_getLogs", [{ fromBlock: "0x9000" }])));
  });

  it("is logs of 10,000 blocks at most", () => {
    const isAdmitted = (filter: object) => "method" in admit(call("eth_getLogs", [filter]), 10_000);
    expect([{ fromBlock: "0x1" }, { fromBlock: "0x0", toBlock: "0x270f" }, {}].filter(isAdmitted)).to.have.length(3);
    const wide = [{ fromBlock: "0x0" }, { fromBlock: "earliest", toBlock: "latest" }, { fromBlock: "0X0" }];
    expect(wide.filter(isAdmitted)).to.deep.equal([]);
  });
});

describeWithEngines("a member's gateway", () => {
  let network: TestNetwork;
  let member: Member;
  const post = (body: unknown, { url = `${member.url}/rpc`, headers = {} } = {}) =>
    fetch(url, { method: "POST", headers, body: typeof body === "string" ? body : JSON.stringify(body) });
  const answer = async (body: unknown, options = {}) => JSON.parse(await (await post(body, options)).text());
  /** A second gateway, on ports behind which no geth listens. */
  const another = async (options: Partial<GatewayOptions>): Promise<Serving> => {
    const { folder, roster, chain } = member;
    const settings = { ...folder.settings, port: (await membersHere(1))[0]?.port as number };
    return startGateway({
      folder: { ...folder, settings },
      roster,
      chain,
      status: () => member.health.status(),
      ...options,
    });
  };

  before(async () => {
    network = await startNetwork(1);
    member = network.members[0] as Member;
  });
  after(() => network?.stop());

  it("takes transactions, and answers at its bare address too", async () => {
    const sent = await network.wallet().sendTransaction({ to: Wallet.createRandom().address, value: 1 });
    expect((await sent.wait())?.status).to.equal(1);
    expect(await answer(call("eth_chainId"), { url: member.url })).to.deep.equal({
      jsonrpc: "2.0",
      id: 1,
      result: "0xfb5",
    });
  });

  it("tells of new blocks by WebSocket, and of nothing else", async () => {
    const listen = async (...params: string[]) => {
      const socket = new WebSocket(`${member.url}/rpc`);
      const heard: { result?: string; error?: { code: number }; params?: { result: { hash: string } } }[] = [];
      socket.on("message", (data) => heard.push(JSON.parse(String(data))));
      const closed = once(socket, "close");
      await once(socket, "open");
      socket.send(JSON.stringify(call("eth_subscribe", params)));
      await until("it is answered", () => heard.length > 0);
      return { socket, heard, closed };
    };
    const [heads, pool] = await Promise.all([listen("newHeads"), listen("newPendingTransactions")]);
    await pool.closed;
    expect(pool.heard.map(({ error }) => error?.code)).to.deep.equal([-32601]);
    const sent = await network.wallet().sendTransaction({ to: Wallet.createRandom().address, value: 1 });
    const hash = (await sent.wait())?.blockHash;
    await until("the block is told of", () => heads.heard.some(({ params }) => params?.result.hash === hash));
    heads.socket.send(JSON.stringify(call("eth_chainId")));
    await heads.closed;
  });

  it("refuses the pool, filters and blobs, and answers the rest of a batch", async () => {
    const asked = [
      call("txpool_content"),
      call("eth_newBlockFilter", [], 2),
      call("eth_sendRawTransaction", ["0x03c0"], 3),
    ];
    const answers = await answer([...asked, call("net_version", [], 4), 7]);
    const told = answers.map((one: { id: number; result?: string; error?: { code: number } }) => [
      one.id,
      one.result ?? one.error?.code,
    ]);
    expect(told).to.have.deep.members([
      [1, -32601],
      [2, -32601],
      [3, -32602],
      [4, "4021"],
      [null, -32600],
    ]);
  });

  it("has planners lengthen batches once a quarter of the cheap chain growth is used", async () => {
    const { deployment } = member.folder.genesis;
    const batchSize = async () => {
      const client = await createClient({ rpc: `${member.url}/rpc`, deployment });
      const chain = await viewChain(client, {}).finally(() => client.close());
      return planOn(chain, 1_000, tasksOf(10)).spec.batchSize;
    };
    expect(await batchSize()).to.equal(1);
    // A transaction that waits counts for the 2 MB that its gas could store.
    const wallet = network.wallet();
    const waiting = { to: wallet.address, chainId: deployment.chainId, gasLimit: 16_000_000, gasPrice: 100_000_000 };
    const gap = await wallet.getNonce();
    for (let count = 0; count < 40; count++) {
      const raw = await wallet.signTransaction({ ...waiting, nonce: gap + 1 + count });
      await answer(call("eth_sendRawTransaction", [raw]), { headers: { "x-forwarded-for": `192.0.2.${100 + count}` } });
    }
    expect(await batchSize()).to.equal(3);
    await wallet.sendTransaction({ to: wallet.address, nonce: gap });
    await until("the pool is empty again", async () => (await wallet.getNonce()) > gap + 40);
  });

  it("says what is wrong with a request that is none, or too large", async () => {
    const bodies = ["{", [], Array(LIMITS.batch + 1).fill(call("eth_chainId")), " ".repeat(LIMITS.requestBytes + 1)];
    expect(await Promise.all(bodies.map(async (body) => (await post(body)).status))).to.deep.equal([
      400, 400, 413, 413,
    ]);
    expect((await fetch(`${member.url}/rpc`)).status).to.equal(405);
    expect(await answer(Array(LIMITS.batch).fill(call("eth_chainId")))).to.have.length(LIMITS.batch);
  });

  it("has one client wait who asks too much, and not the others behind the same proxy", async () => {
    const from = (address: string) => ({ headers: { "x-forwarded-for": `198.51.100.1, ${address}` } });
    const exchanges = await answer(Array(LIMITS.batch).fill(call("conun_toCoins")), from("192.0.2.1"));
    // The batch is cut off where the allowance ends: 500 points each.
    expect(exchanges.filter(({ error }) => error.code === -32602).length).to.be.within(40, 100);
    const waiting = await until("it has to wait", async () => {
      const response = await post(Array(LIMITS.batch).fill(7), from("192.0.2.1"));
      await response.text();
      return response.status === 429 && response;
    });
    expect(Number(waiting.headers.get("retry-after"))).to.be.above(0);
    expect((await post(call("eth_chainId"), from("192.0.2.2"))).status).to.equal(200);
  });

  it("logs nothing of a client's failed calls, and keeps its engines", async () => {
    await answer({ ...call("eth_getBalance"), id: "CONSENSUS FAILURE" });
    await (await network.wallet().sendTransaction({ to: Wallet.createRandom().address, value: 1 })).wait();
    expect(readFileSync(dataPath(member.folder, "logs", "geth.log"), "utf8")).not.to.contain("CONSENSUS");
    expect(member.chain.crashes).to.equal(0);
  });

  describeBounds(() => network);

  it("answers any page, and stores only for those of members", async () => {
    const origin = "https://elsewhere.example";
    const asked = await fetch(`${member.url}/rpc`, { method: "OPTIONS", headers: { origin } });
    const read = await fetch(`${member.url}/networks.json`, { headers: { origin } });
    expect([asked, read].map(({ headers }) => headers.get("access-control-allow-origin"))).to.deep.equal(["*", "*"]);
    const store = (url: string) => post("text", { url: `${url}storage/v0/objects`, headers: { origin } });
    expect((await store(`${member.url}/`)).status).to.equal(401);
    const { folder, roster, chain } = member;
    // Another interface of this machine, for the same storage service.
    const beside = { ...folder, settings: { ...folder.settings, listen: "127.0.0.2" } };
    const seats = [{ ...(roster.seats[0] as Seat), url: `${origin}/conun` }];
    if (process.platform === "darwin") return; // it has only one
    const gateway = await startGateway({
      folder: beside,
      roster: { seats },
      chain,
      status: () => member.health.status(),
    });
    const stored = await store(gateway.url).finally(gateway.stop);
    expect([stored.ok, stored.headers.get("access-control-allow-origin")]).to.deep.equal([true, "*"]);
  });

  it("names its coordinators, and stores for their pages", async () => {
    if (process.platform === "darwin") return; // it has only one loopback address
    const { folder, roster, chain } = member;
    const coordinators = ["https://fleet.example"];
    const listing = (urls) => parseSettings({ ...folder.settings, listen: "127.0.0.3", coordinators: urls }, Error);
    for (const url of ["http://fleet.example", "fleet.example", "javascript:alert(1)"]) {
      expect(() => listing([url]), url).to.throw("coordinators");
    }
    await using stack = new AsyncDisposableStack();
    const gateway = await startGateway({
      folder: { ...folder, settings: listing(coordinators) },
      roster,
      chain,
      status: () => member.health.status(),
    });
    stack.defer(gateway.stop);
    const { networks } = await (await fetch(`${gateway.url}networks.json`)).json();
    expect(networks[0].coordinators).to.deep.equal(coordinators);
    const store = (origin) => post("text", { url: `${gateway.url}storage/v0/objects`, headers: { origin } });
    expect((await store("https://fleet.example")).ok).to.equal(true);
    expect((await store("https://fleet.example.org")).status).to.equal(401);
  });

  it("tells its network, without members whose address is none", async () => {
    const { folder, roster, url } = member;
    const [own] = roster.seats as [Seat];
    const told = (await (await fetch(`${url}/networks.json`)).json()) as ReturnType<typeof descriptionOf>;
    expect(told.networks).to.have.length(1);
    expect(told.networks[0]).to.deep.include({
      ...{ id: "test", chainId: 4021, rpc: [`${url}/rpc`], storage: [`${url}/storage`] },
      ...{
        deployment: folder.genesis.deployment,
        members: [{ account: own.account, name: own.name, country: "KR", url }],
      },
    });
    const urls = [
      "javascript:alert(1)",
      "https://a:b@c.example",
      "https://c.example/?x",
      "https://c.example/",
      "https://C.example",
    ];
    const others = urls.map((url) => ({
      ...own,
      account: id(url).slice(0, 42) as Seat["account"],
      name: "a\u001b[2Jb",
      url,
    }));
    const [{ rpc, members }] = descriptionOf(folder, [...others, own], false).networks as [(typeof told.networks)[0]];
    const isLab = (access) => descriptionOf(folder, [own], false, [], access).networks[0].lab === true;
    const kinds = [{ isClosed: true }, { hasPool: true }, { isClosed: true, hasPool: true }];
    expect(kinds.map(isLab)).to.deep.equal([false, false, true]);
    expect([rpc, members[0]?.name]).to.deep.equal([[`${url}/rpc`, "https://c.example/rpc"], "a [2Jb"]);
  });

  it("answers 503 while its chain is down or catches up", async () => {
    const chain: { current: GatewayOptions["chain"]["current"] } = { current: undefined };
    const { url, stop } = await another({ chain });
    try {
      expect((await post(call("eth_blockNumber"), { url })).status).to.equal(503);
      chain.current = { ...member.chain.current, isCaughtUp: async () => false };
      const behind = await post(call("eth_blockNumber"), { url });
      expect(behind.status).to.equal(503);
      expect(await behind.text()).to.contain("catches up");
      chain.current = member.chain.current;
      expect((await post(call("eth_blockNumber"), { url })).status).to.equal(504);
    } finally {
      await stop();
    }
  });

  it("names an index, and hands questions to it, while one runs", async () => {
    const server = createServer(
      (request, response) => void request.pipe(response.setHeader("x-path", String(request.url))),
    );
    const index = await listen(server, 0, "127.0.0.1");
    let address: string | undefined;
    const { url, stop } = await another({ index: () => address });
    const subgraph = async () => JSON.parse(await (await fetch(`${url}networks.json`)).text()).networks[0].subgraph;
    try {
      expect([await subgraph(), (await post("{}", { url: `${url}index` })).status]).to.deep.equal([undefined, 503]);
      address = `${index.url}graphql`;
      const asked = await post('{"query":"{a}"}', { url: await subgraph() });
      expect([asked.headers.get("x-path"), await asked.text()]).to.deep.equal(["/graphql", '{"query":"{a}"}']);
    } finally {
      await Promise.all([stop(), index.stop()]);
    }
  });
});
