// Two gateways with real storage, on one development chain in place of geth and CometBFT.
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer as createHttpServer } from "node:http";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import {
  checkBalance,
  con,
  createClient,
  createPool,
  findPool,
  getBalance,
  isPoolMember,
  requireBalance,
  transfer,
} from "@conun/sdk";
import { PROTOCOL_HEADER, PROTOCOL_HEADERS, PROTOCOL_VERSION, useInvitation } from "@conun/sdk/internal";
import {
  accountStatement,
  fetchLiveness,
  joinStatement,
  sendHeartbeat,
  sendStopOrder,
  setUpAccount,
} from "@conun/sdk/internal/pools";
import { getUsage } from "@conun/sdk/members";
import { developmentSigner } from "@conun/sdk/node";
import { httpStorage } from "@conun/sdk/storage";
import { createStorageService } from "@conun/storage-node";
import { expect } from "chai";
import { toQuantity, Wallet } from "ethers";
import WebSocket from "ws";
import { usageCsv } from "../../cli/src/commands/network/access/usage.ts";
import { close, post } from "../../sdk/src/client/actions/market/jobs.ts";
import { approve } from "../../sdk/src/client/actions/token.ts";
import { uploadInputs } from "../../sdk/src/node/files/upload.ts";
import { formerOwnersOf } from "../../sdk/src/pools/network-pool.ts";
import { jobIdOf } from "../../sdk/src/protocol/spec.ts";
import { fundsOf } from "../../sdk/src/requester/plan/chain-view.ts";
import { failsWith } from "../../sdk/test/storage/helpers.ts";
import { accountClient, localFiles } from "../../storage-node/test/local-files.ts";
import { startAnvilAt } from "../../test/lib/anvil.ts";
import { loadDeployed } from "../../test/lib/deployed.ts";
import { until } from "../../test/lib/until.ts";
import { account, specOf, word } from "../../worker-node/test/lib/samples.ts";
import { Access } from "../src/access/access.ts";
import { newSecretPair, reportFor } from "../src/access/administration.ts";
import { directoryOf } from "../src/access/directory.ts";
import { periodOf, startOf } from "../src/access/periods.ts";
import { MARKET } from "../src/access/read-ledger.ts";
import { sendRecord } from "../src/access/records.ts";
import { keepClosed } from "../src/access/upkeep.ts";
import { newKeys } from "../src/folder/keys.ts";
import { seatOf } from "../src/folder/seat.ts";
import { parseSettings, portsOf } from "../src/folder/settings.ts";
import { startGateway } from "../src/gateway/gateway.ts";
import { authenticate } from "../src/member/client.ts";
import { membersHere } from "./lib/network.ts";

const DAY_MS = 86_400_000;
const failureOf = (work) =>
  work.then(
    () => expect.fail("it did not fail"),
    (error) => error,
  );

describe("quota periods", () => {
  it("are calendar days, weeks from Monday, and months in UTC", () => {
    const of = (per, time) => Object.values(periodOf(per, Date.parse(time))).map((day) => startOf(day).slice(0, 10));
    expect(of("day", "2028-02-28T23:59:59Z")).to.deep.equal(["2028-02-28", "2028-02-29"]);
    expect(of("week", "2027-01-03T12:00:00Z")).to.deep.equal(["2026-12-28", "2027-01-04"]);
    expect(of("month", "2026-12-31T23:59:59Z")).to.deep.equal(["2026-12-01", "2027-01-01"]);
  });
});

describe("a closed network's gateways", function () {
  this.timeout(60_000);
  const opened = new AsyncDisposableStack();
  let [anvil, deployment, administrator, folders, validators] = [];
  let [ahead, salt] = [0, 0];

  async function startValidator(folder) {
    const state = { isCaughtUp: true };
    const roster = { seats: folder.genesis.founders };
    const ask = (method, ...params) => anvil.request(method, ...params);
    const newest = async () =>
      state.isCaughtUp ? { head: Number(await ask("eth_blockNumber")), deployment } : undefined;
    const access = new Access({ folder, roster, ask, newest, now: () => Date.now() + ahead });
    const current = { head: () => ({ number: 0 }), delayedTime() {}, isCaughtUp: async () => true, rpc: { ask } };
    const { stop } = await startGateway({ folder, roster, access, chain: { current }, status: () => ({}) });
    // This process presents validators' credentials at 127.0.0.1, so users take another name.
    return { access, state, stop, url: `http://localhost:${folder.settings.port}` };
  }
  async function decide(record) {
    await sendRecord(administrator, record);
    for (const { access } of validators) await access.sync();
  }
  async function invite(name, terms = {}) {
    const { secret, hash } = newSecretPair();
    const usual = { hash, expires: null, per: "month", compute: String(con("100")), storage: 1000, stake: null };
    await decide({ kind: "user", name, terms: { ...usual, ...terms } });
    return validators.map(({ url }) => `${url}/invite/${secret}`);
  }
  async function clientOf(rpc, signer = Wallet.createRandom()) {
    await anvil.fund(signer.address, con("1"));
    return opened.adopt(await createClient({ rpc, deployment, signer, pollingMs: 20, pool: { backoffMs: 1 } }), (one) =>
      one.close(),
    );
  }
  async function specFor(client, budget) {
    const { timestamp } = await client.provider.getBlock("latest");
    const times = { commitTimeout: 600, challengeWindow: 600, postingDeadline: timestamp + 3600 };
    const prices = { minStepPrice: 1n, maxStepPrice: 1n };
    return specOf({ requester: client.address, salt: word(++salt), budget: con(budget), ...times, ...prices });
  }
  /** Without the SDK's own check of the quota. */
  async function postDirectly(client, budget) {
    const spec = await specFor(client, budget);
    await approve(client, { spender: deployment.market, amount: spec.budget });
    await post(client, { spec, hint: "" });
    return spec;
  }
  async function sendRaw(url, signer, tx, headers = PROTOCOL_HEADERS) {
    const params = [
      await signer.signTransaction({ ...tx, gasLimit: 500_000, maxFeePerGas: 10n ** 10n, chainId: 31337 }),
    ];
    const body = JSON.stringify({ id: 1, method: "eth_sendRawTransaction", params });
    return (await fetch(url, { method: "POST", headers, body })).json();
  }
  const give = (client, amount) => transfer(administrator, { to: client.address, amount: con(amount) });
  const upload = (url, bytes, headers = {}) =>
    fetch(`${url}/storage/v0/objects`, {
      method: "POST",
      body: crypto.getRandomValues(new Uint8Array(bytes)),
      headers,
    });
  const usageOf = async (url) => (await getUsage([useInvitation(url)])).users;
  async function listen(url) {
    const socket = new WebSocket(`${url}/rpc`);
    await once(socket, "open");
    socket.send(JSON.stringify({ jsonrpc: "2.0", id: 1, method: "eth_subscribe", params: ["newHeads"] }));
    await once(socket, "message");
    return socket;
  }

  before(async () => {
    const path = opened.adopt(mkdtempSync(join(tmpdir(), "conun-access-")), (at) => rmSync(at, { recursive: true }));
    const settings = (await membersHere(2)).map((one) => parseSettings(one, Error));
    const [first, second] = settings.map(portsOf);
    anvil = opened.adopt(await startAnvilAt(first.rpc), (one) => one.stop());
    deployment = { ...(await loadDeployed(anvil.url)), members: account(0x99) };
    const storage = createStorageService({ dataDir: null, httpPort: first.storage });
    await storage.start();
    opened.defer(() => storage.stop());
    for (const part of ["rpc", "storage"]) {
      const pipe = createServer((socket) => {
        const onward = connect(first[part], "127.0.0.1");
        for (const end of [socket, onward]) end.unref().on("error", () => socket.destroy());
        socket.pipe(onward).pipe(socket);
      });
      opened.adopt(pipe.listen(second[part], "127.0.0.1"), () => void pipe.close());
    }
    const keys = [0, 1].map((index) => ({ ...newKeys(), account: developmentSigner(index).privateKey }));
    const genesis = { name: "test", deployment, founders: settings.map((one, at) => seatOf(one, keys[at])) };
    folders = settings.map((one, at) => ({ path: join(path, one.name), settings: one, keys: keys[at], genesis }));
    administrator = await createClient({ rpc: anvil.url, deployment, signer: developmentSigner(0), pollingMs: 20 });
    opened.defer(() => administrator.close());
    validators = await Promise.all(folders.map(startValidator));
    opened.defer(async () => void (await Promise.all(validators.map((one) => one.stop()))));
    authenticate(folders[0], genesis.founders);
  });
  afterEach(() => {
    ahead = 0;
  });
  after(() => opened.disposeAsync());

  it("take claims without a protocol number while the network is still open, as any signer may send them", async () => {
    const signer = Wallet.createRandom();
    await anvil.fund(signer.address, con("1"));
    const claim = { to: deployment.market, data: MARKET.getFunction("claim").selector };
    expect(await sendRaw(validators[0].url, signer, claim, {})).to.have.property("result");
  });

  it("serve everybody until a validator closes the network, and then end strangers' WebSockets", async () => {
    const { url } = validators[1];
    expect((await upload(url, 10)).status).to.equal(201);
    const socket = await listen(url);
    await sendRecord(await clientOf(anvil.url), { kind: "network", closed: true });
    await validators[1].access.sync();
    expect((await upload(url, 10)).status, "after a stranger's record").to.equal(201);
    const ended = once(socket, "close");
    await decide({ kind: "network", closed: true });
    await ended;
  });

  it("list the machines as trusted only by a validator's decision, and only while the network is closed", async () => {
    const trustedAfter = async (record) => {
      await decide(record);
      return (await directoryOf(validators[1].access)).trusted;
    };
    await sendRecord(await clientOf(anvil.url), { kind: "trust", isTrusted: true });
    expect(await trustedAfter({ kind: "network", closed: true })).to.equal(false);
    expect(await trustedAfter({ kind: "trust", isTrusted: true })).to.equal(true);
    expect(await trustedAfter({ kind: "network", closed: false })).to.equal(false);
    expect(await trustedAfter({ kind: "network", closed: true })).to.equal(true);
    expect(await trustedAfter({ kind: "trust", isTrusted: false })).to.equal(false);
  });

  it("refuse every route without an invitation, and serve an invited user", async () => {
    const [{ url }] = validators;
    const [invited] = await invite("reader");
    const { cid } = await (await upload(invited, 10)).json();
    const reads = [`storage/ipfs/${cid}`, `storage/v0/group/blocks/${cid}`, "storage/v0/status", "storage/v0/runs/0x1"];
    const others = [
      "status",
      "networks.json",
      "genesis.json",
      "keeper-key/0x04",
      "access/usage",
      "access/uploads",
      "storage/v0/heartbeats/loads",
      "x/../status",
    ];
    const requests = [
      ...[...reads, ...others].map((path) => [path, "GET"]),
      ...["", "rpc", "index", "access/decisions", "storage/v0/objects", "storage/v0/group/offer"].map((path) => [
        path,
        "POST",
      ]),
      ["storage/v0/runs/0x1", "PUT"],
    ];
    for (const [path, method] of requests) {
      const { status, headers } = await fetch(`${url}/${path}`, { method });
      expect([path, status, headers.get("conun-access")]).to.deep.equal([path, 401, "missing"]);
    }
    expect(String(await failureOf(listen(url)))).to.contain("401");
    expect((await fetch(`${url}/invite/wrong/status`)).headers.get("conun-access")).to.equal("unknown");
    const read = await fetch(`${invited}/storage/ipfs/${cid}`);
    expect([read.status, read.headers.get("cache-control")]).to.deep.equal([200, "private, no-cache"]);
    expect((await fetch(`${invited}/access/uploads`)).status).to.equal(404);

    const asWallet = await fetch(invited, { method: "POST", body: '{"id":1,"method":"eth_chainId"}' });
    expect((await asWallet.json()).result).to.equal("0x7a69");
    const asLink = (await fetch(invited, { redirect: "manual" })).headers.get("location");
    expect(new URL(asLink, invited).href).to.equal(`${url}/#invitation=${invited.slice(-40)}`);
  });

  it("end an invitation that expires, is revoked or is replaced, and say which", async () => {
    const urls = await invite("guest", { expires: Math.floor(Date.now() / 1000) + 3600 });
    const client = await clientOf(urls.map((url) => `${url}/rpc`));
    const refusal = async () => (await failureOf(client.provider.getBlockNumber())).message;
    ahead = DAY_MS;
    expect(await refusal()).to.equal("The invitation has expired.");
    ahead = 0;
    const ended = once(await listen(urls[1]), "close");
    await decide({ kind: "user", name: "guest", terms: { hash: null } });
    await ended;
    const [renewed] = await invite("guest");
    expect(await refusal()).to.equal("The invitation was revoked.");
    const storing = httpStorage({ url: `${validators[0].url}/storage` }).put(new Uint8Array(1));
    expect(await failureOf(storing)).to.include({ code: "STORAGE_DENIED", message: "The invitation was revoked." });
    expect((await upload(renewed, 1)).status).to.equal(201);
  });

  it("send the CON that a quota allows, count budgets less refunds on both, and renew", async () => {
    const [first, second] = await invite("student");
    const client = await clientOf(`${first}/rpc`);
    await requireBalance(client, con("60"));
    expect(await getBalance(client, { address: client.address })).to.equal(con("60"));
    const spec = await postDirectly(client, "60");
    const early = await failureOf(requireBalance(client, con("41")));
    expect(early.code).to.equal("QUOTA_EXCEEDED");
    expect(early.message).to.match(
      /^This needs 41 CON, but 40 of the compute quota of 100 CON per month are left. It renews on/,
    );

    // Neither another account, nor CON from elsewhere, nor another validator gets past it.
    const other = await clientOf(`${second}/rpc`);
    await give(other, "500");
    expect(await failureOf(postDirectly(other, "41"))).to.include({ code: "QUOTA_EXCEEDED", message: early.message });
    await decide({ kind: "user", name: "student", terms: { compute: "0" } });
    await close(client, { spec });
    expect(await getBalance(client, { address: client.address })).to.equal(con("60"));
    await decide({ kind: "user", name: "student", terms: { compute: String(con("100")) } });
    await postDirectly(other, "100");
    expect(await usageOf(first)).to.have.length(1);
    expect((await usageOf(second))[0]).to.include({ name: "student", jobs: 2, computeUsed: String(con("100")) });
    ahead = 32 * DAY_MS;
    await postDirectly(other, "100");
  });

  it("check a quota without sending CON", async () => {
    const [url] = await invite("planner");
    const client = await clientOf(`${url}/rpc`);
    const block = await anvil.request("eth_blockNumber");
    await checkBalance(client, con("100"));
    expect(await anvil.request("eth_blockNumber")).to.equal(block);
    expect((await failureOf(checkBalance(client, con("101")))).message).to.contain("network quota NAME --compute");
    await decide({ kind: "user", name: "planner", terms: { compute: null } });
    expect((await failureOf(checkBalance(client, con("1")))).code).to.equal("BALANCE_TOO_LOW");
  });

  it("let a job's plan count on what is left of the quota, not on the wallet", async () => {
    const [url] = await invite("trainer");
    const client = await clientOf(`${url}/rpc`);
    expect(await fundsOf(client, {})).to.equal(con("100"));
    await requireBalance(client, con("70"));
    await postDirectly(client, "60");
    expect(await fundsOf(client, {})).to.equal(con("40"));
    await decide({ kind: "user", name: "trainer", terms: { compute: null } });
    expect(await fundsOf(client, {})).to.equal(await getBalance(client, { address: client.address }));
  });

  it("count transactions that wait for their block", async () => {
    const [url] = await invite("hasty");
    const signer = Wallet.createRandom();
    const client = await clientOf(`${url}/rpc`, signer);
    const send = async (nonce) => {
      const data = MARKET.encodeFunctionData("postPrepaid", [{ ...(await specFor(client, "60")), onNoQuorum: 0 }, ""]);
      return sendRaw(url, signer, { to: deployment.market, data, nonce });
    };
    expect(await send(5)).to.have.property("result");
    expect((await send(6)).error.message).to.contain("but 40 of the compute quota");
  });

  it("send no more CON than the quota to a user who gives it away, and refuse ways around the terms", async () => {
    const [url] = await invite("generous");
    const client = await clientOf(`${url}/rpc`);
    await requireBalance(client, con("100"));
    await transfer(client, { to: account(7), amount: con("100") });
    expect((await failureOf(requireBalance(client, con("1")))).message).to.contain("100 CON were sent already");

    const refusalOf = async (to, data) => (await sendRaw(url, Wallet.createRandom(), { to, data })).error.message;
    expect(await refusalOf(null, "0x00")).to.contain("only the network's own contracts");
    await createPool(client, { name: "lab" });
    await anvil.request("anvil_setCode", account(0x1234), "0x00");
    expect(await refusalOf(account(0x1234), "0x")).to.contain("only the network's own contracts");
    expect(await refusalOf(deployment.market, MARKET.getFunction("claim").selector)).to.contain(
      "does not allow workers",
    );
  });

  it("limit uploads across validators, and count a worker's outputs separately", async () => {
    const [[first, second], [worker]] = [await invite("=uploader"), await invite("007", { stake: "1", storage: 0 })];
    expect((await upload(first, 600)).status).to.equal(201);
    await until("the other validator has the count", async () => {
      await validators[1].access.exchangeUploads();
      return (await usageOf(second))[0].uploadedBytes === 600;
    });
    const { error } = await (await upload(second, 401, { "conun-outputs": "1" })).json();
    expect(error.message).to.match(
      /^This upload has 401 bytes, but 400 of the storage quota of 1000 bytes per month are left. It renews/,
    );
    expect(error.hint).to.contain("network quota NAME --storage-quota");
    expect((await upload(second, 400)).status).to.equal(201);
    expect((await upload(worker, 1)).status).to.equal(403);
    await httpStorage({ url: useInvitation(`${worker}/storage`), outputs: true }).put(new Uint8Array(5000));

    const { users } = await reportFor(folders[0], {});
    const [uploader, outputs] = usageCsv(users).split("\n").slice(-2);
    expect(uploader).to.match(/^"'=uploader",active,,.*,0,0,100,1000,1000,month,0,,(0\.000000,){3}0$/);
    expect(outputs).to.match(/^"'007",.*,0,0,month,5000,,(0\.000000,){3}0$/);
    ahead = 32 * DAY_MS;
    expect((await upload(second, 1000)).status).to.equal(201);
  });

  it("refuse files beyond the storage quota before their upload, and count a file once", async () => {
    const [url] = await invite("sequencer", { storage: 3_000_000 });
    const storage = httpStorage({ url: useInvitation(`${url}/storage`) });
    const client = accountClient();
    const [fitting, tooLarge] = await localFiles(folders[0].path, [2_000_000, 1_500_000]);
    const refusal = await failsWith("STORAGE_DENIED", uploadInputs(client, storage, [fitting, tooLarge]));
    expect(refusal.message).to.contain("3000000 of the storage quota of 3000000 bytes");
    for (const _ of [1, 2]) await uploadInputs(client, storage, [fitting]);
    expect((await usageOf(url))[0].uploadedBytes).to.be.within(2_000_000, 2_001_000);
  });

  it("pass heartbeats on outside the storage quota", async () => {
    const [invited] = await invite("desktop", { stake: "1", storage: 0 });
    const url = useInvitation(`${invited}/storage`);
    const operator = Wallet.createRandom();
    await sendHeartbeat(url, operator);
    expect((await fetchLiveness([url], [operator.address])).get(operator.address).status).to.equal("online");
  });

  it("refuse the claims of another release, and nothing else that it sends", async () => {
    const [url] = await invite("outdated", { stake: "1" });
    const send = async (name, headers) => {
      const signer = Wallet.createRandom();
      await anvil.fund(signer.address, con("1"));
      return sendRaw(url, signer, { to: deployment.market, data: MARKET.getFunction(name).selector }, headers);
    };
    expect((await send("claim", {})).error.message).to.include("Upgrade CONUN on this machine: it has protocol 1");
    const newer = { [PROTOCOL_HEADER]: String(PROTOCOL_VERSION + 1) };
    expect((await send("claimFreeAndCommit", newer)).error.message).to.include("Upgrade CONUN on the validator");
    for (const name of ["commit", "reveal", "withdraw"]) expect(await send(name, {}), name).to.have.property("result");

    const signer = Wallet.createRandom();
    await anvil.fund(signer.address, con("1"));
    const claim = { to: deployment.market, data: MARKET.getFunction("claim").selector, chainId: 31337 };
    const signed = await signer.signTransaction({ ...claim, gasLimit: 500_000, maxFeePerGas: 10n ** 10n });
    const { provider } = await clientOf(`${url}/rpc`);
    expect((await provider.broadcastTransaction(signed)).from, "the SDK sends its number").to.equal(signer.address);
  });

  it("give a client of another release no budget for a job, but gas", async () => {
    const [url] = await invite("late");
    const account = Wallet.createRandom().address;
    const ask = (purpose) => call(url, "conun_allowance", { account, purpose, amount: toQuantity(con("1")) }, {});
    expect((await ask("job")).error?.message).to.include("Upgrade CONUN on this machine: it has protocol 1");
    expect(await getBalance(administrator, { address: account })).to.equal(0n);
    expect((await ask("gas")).result).to.have.property("hash");
  });

  it("stop a worker's claims at its output quota, and its uploads at twice that", async () => {
    const [url] = await invite("prolific", { stake: "1", outputs: 1000 });
    const put = (bytes) => upload(url, bytes, { "conun-outputs": "1" });
    const claim = async () => {
      const signer = Wallet.createRandom();
      await anvil.fund(signer.address, con("1"));
      return sendRaw(url, signer, { to: deployment.market, data: MARKET.getFunction("claim").selector });
    };
    expect((await put(999)).status).to.equal(201);
    expect(await claim()).to.have.property("result");
    expect((await put(1)).status).to.equal(201);
    await until("the upload is counted", async () => (await usageOf(url))[0].outputBytes === 1000);
    expect((await claim()).error?.message).to.match(/output quota of 1000 bytes per month is used up.*--output-quota/);
    const { error } = await (await put(1001)).json();
    expect(error.message).to.contain("1000 of the limit on outputs of 2000 bytes");
    expect((await put(1000)).status).to.equal(201);
    ahead = 32 * DAY_MS;
    expect(await claim()).to.have.property("result");
  });

  for (const loses of [false, true]) {
    it(`apply what was decided while one was down${loses ? " and lost its data" : ""}, before it serves anybody`, async () => {
      const [, url] = await invite("leaver");
      const { access, stop } = validators[1];
      const before = access.report(access.ledger.state.users.values()).users.map(({ computeUsed }) => computeUsed);
      await stop();
      if (loses) rmSync(folders[1].path, { recursive: true });
      await sendRecord(administrator, { kind: "user", name: "leaver", terms: { hash: null } });
      validators[1] = await startValidator(folders[1]);
      validators[1].state.isCaughtUp = false;
      expect(validators[1].access.isClosed).to.equal(!loses);
      await until("a connection to the new gateway", () => fetch(url, { method: "HEAD" }).catch(() => undefined));
      expect((await upload(url, 1)).status).to.equal(503);
      validators[1].state.isCaughtUp = true;
      expect((await upload(url, 1)).headers.get("conun-access")).to.equal("revoked");
      const after = validators[1].access.report(validators[1].access.ledger.state.users.values());
      expect(after.users.map(({ computeUsed }) => computeUsed)).to.deep.equal(before);
    });
  }

  it("register one follower for an invitation, until it is replaced", async () => {
    const [{ access }] = validators;
    const peers = ["cd".repeat(20), "ef".repeat(20)];
    const follow = async (url, peer) => {
      const body = JSON.stringify({ id: 1, method: "conun_follow", params: [peer] });
      const { error } = await (await fetch(url, { method: "POST", body })).json();
      await access.sync();
      return error?.message;
    };
    const urls = await invite("follower");
    expect(await follow(urls[0], peers[0])).to.equal(undefined);
    const block = await anvil.request("eth_blockNumber");
    for (const url of urls) {
      expect(await follow(url, peers[1]))
        .to.be.a("string")
        .and.contain("conun network invite follower --replace");
      expect(await follow(url, peers[0])).to.equal(undefined);
    }
    expect(await anvil.request("eth_blockNumber")).to.equal(block);
    expect(peers.map((peer) => access.admitsPeer(peer))).to.deep.equal([true, false]);
    expect(await follow((await invite("follower"))[0], peers[1])).to.equal(undefined);
    expect(peers.map((peer) => access.admitsPeer(peer))).to.deep.equal([false, true]);
  });

  it("restart the chain at most every five minutes to drop a peer", async () => {
    await using stack = new AsyncDisposableStack();
    const settings = parseSettings((await membersHere(1))[0], Error);
    const peers = JSON.stringify({ result: { peers: [{ node_info: { id: "12".repeat(20) } }] } });
    const comet = stack.use(createHttpServer((_, response) => response.end(peers)));
    await once(comet.listen(portsOf(settings).consensusRpc, "127.0.0.1"), "listening");
    let [now, rounds, restarts] = [0, 0, 0];
    const access = {
      isClosed: true,
      now: () => now,
      sync: async () => true,
      admitsPeer: () => false,
      exchangeUploads: async () => rounds++,
      uploads: { save() {} },
      time: { async sync() {} },
    };
    const [chain, logger] = [{ pause: async () => restarts++ }, { info() {}, debug() {} }];
    stack.defer(keepClosed(access, { settings, chain, logger, roundMs: 1 }).stop);
    const restartsAt = async (ms) => {
      [now, rounds] = [ms, 0];
      await until("three rounds", () => rounds > 3);
      return restarts;
    };
    expect([await restartsAt(0), await restartsAt(299_999), await restartsAt(300_000)]).to.deep.equal([1, 1, 2]);
  });

  async function inviteMachines(name, machines) {
    await decide({ kind: "pool", pool: "shared", manager: administrator.address.toLowerCase() });
    return invite(name, { compute: "0", stake: String(con("5")), machines });
  }
  async function call(url, method, param, headers = PROTOCOL_HEADERS) {
    const body = JSON.stringify({ id: 1, method, params: [param] });
    return (await fetch(url, { method: "POST", headers, body })).json();
  }
  const newMachine = () => ({ owner: Wallet.createRandom(), operator: Wallet.createRandom(), ...newSecretPair() });
  const urlOf = ({ secret }) => `${validators[0].url}/invite/${secret}`;
  /** @returns Its name, or why it was refused. */
  async function joinAt(url, user, { owner, operator, hash }, changes = {}) {
    const statement = joinStatement(deployment.chainId, { user, hash });
    const signatures = {
      ownerSignature: owner.signMessageSync(statement),
      operatorSignature: operator.signMessageSync(statement),
    };
    const { result, error } = await call(url, "conun_join", {
      name: user,
      isNameChosen: false,
      hash,
      ...signatures,
      ...changes,
    });
    return result?.name ?? error.message;
  }
  const untilMember = ({ owner }, wanted) =>
    until(`membership is ${wanted}`, async () => {
      const { pool } = await directoryOf(validators[0].access);
      return pool && (await isPoolMember(administrator, { pool: pool.id, owner: owner.address })) === wanted;
    });

  it("give each place and name of an invitation for machines away once, and each machine one stake", async () => {
    const urls = await inviteMachines("pc", 2);
    const machines = [newMachine(), newMachine(), newMachine()];
    const answers = await Promise.all(machines.map((one, at) => joinAt(urls[at % 2], "pc", one)));
    expect(answers.toSorted().join()).to.match(/2 of 2 have joined.*--machines 3`.,pc,pc-2$/);
    const [first, second] = ["pc", "pc-2"].map((name) => machines[answers.indexOf(name)]);
    expect(await joinAt(urls[1], "pc", second)).to.equal("pc-2");
    expect(await joinAt(urls[1], "pc", second, { isNameChosen: true })).to.contain("Another machine is named pc");
    expect(await joinAt(urls[1], "pc", second, { ownerSignature: "0x12" })).to.equal("invalid signature");
    expect(await joinAt(urlOf(first), "pc", newMachine())).to.contain("one machine's own secret");
    expect(await joinAt((await invite("person"))[0], "person", newMachine())).to.contain("not one for machines");
    const draw = (url) =>
      call(url, "conun_allowance", {
        account: Wallet.createRandom().address,
        purpose: "stake",
        amount: toQuantity(con("5")),
      });
    for (const machine of [first, second]) expect((await draw(urlOf(machine))).result).to.have.property("hash");
    expect((await draw(urlOf(first))).error.message).to.contain("were sent already");
    expect((await draw(urls[0])).error.message).to.contain("can only run workers");
    // Zeros decode as a payment of nothing, which any quota would allow.
    const data = MARKET.getFunction("fund").selector + "00".repeat(2048);
    for (const url of [urls[0], urlOf(first)]) {
      expect((await sendRaw(url, first.owner, { to: deployment.market, data })).error.message).to.contain(
        "can only run workers",
      );
    }
  });

  it("keep machines in the pool until they are removed, or their invitation expires or is revoked", async () => {
    const [url] = await inviteMachines("desk", 1);
    const first = newMachine();
    await joinAt(url, "desk", first);
    await untilMember(first, true);
    await decide({ kind: "machine-removed", owner: first.owner.address.toLowerCase() });
    const reader = await clientOf(`${(await invite("reader"))[0]}/rpc`);
    const { id } = await findPool(reader, { pool: "shared" });
    expect(await formerOwnersOf(reader, id)).to.deep.equal([first.owner.address.toLowerCase()]);
    await untilMember(first, false);
    expect((await fetch(`${urlOf(first)}/status`)).status).to.equal(401);
    expect(await joinAt(url, "desk", first)).to.contain("was removed");

    const second = newMachine();
    expect(await joinAt(url, "desk", second)).to.equal("desk");
    await untilMember(second, true);
    const change = (terms) => decide({ kind: "user", name: "desk", terms });
    await change({ hash: newSecretPair().hash, expires: Math.floor((Date.now() + DAY_MS) / 1000) });
    expect((await fetch(`${urlOf(second)}/status`)).status, "after a replacement").to.equal(200);
    ahead = 2 * DAY_MS;
    await untilMember(second, false);
    await change({ expires: null });
    await untilMember(second, true);
    await change({ hash: null });
    await untilMember(second, false);
    await change({ hash: newSecretPair().hash });
    expect((await fetch(`${urlOf(second)}/status`)).status, "after a revocation").to.equal(401);
  });

  const ask = async (url, decision, headers = {}) => {
    const response = await fetch(`${url}/access/decisions`, {
      method: "POST",
      body: JSON.stringify(decision),
      headers,
    });
    return { status: response.status, ...(await response.json()) };
  };

  it("take decisions only from the administrator, and not from another site's page", async () => {
    const [[chief], [user], [worker], [shared]] = [
      await invite("chief", { isAdministrator: true }),
      await invite("clerk"),
      await invite("tinkerer", { stake: "1" }),
      await inviteMachines("rack", 1),
    ];
    const machine = newMachine();
    await joinAt(shared, "rack", machine);
    const decisions = [
      { action: "invite", name: "friend" },
      { action: "revoke", name: "clerk" },
      { action: "drain", name: "rack" },
    ];
    const sent = () => anvil.request("eth_getTransactionCount", administrator.address, "pending");
    await untilMember(machine, true);
    const before = await sent();
    for (const decision of decisions) {
      for (const url of [user, worker, shared, urlOf(machine)]) {
        expect(await ask(url, decision)).to.include({ status: 403, refusal: "not-administrator" });
      }
      for (const origin of ["https://other.example", "http://localhost:1", "null"]) {
        expect(await ask(chief, decision, { origin })).to.include({ status: 403, refusal: "other-site" });
      }
    }
    expect((await fetch(`${chief}/access/decisions?action=revoke&name=clerk`)).status).to.equal(404);
    const refused = [
      [{ action: "invite", name: "deputy", isAdministrator: true }, "malformed"],
      [{ action: "invite", name: "many", machines: 257 }, "malformed"],
      [{ action: "invite", name: "x".repeat(5_000) }, "malformed"],
      [{ action: "open" }, "malformed"],
      [{ action: "invite", name: "two\nlines" }, "bad-name"],
      [{ action: "invite", name: "clerk" }, "already-invited"],
      [{ action: "invite", name: "clerk", machines: 1, replace: true }, "other-kind"],
      [{ action: "invite", name: "rack", replace: true }, "other-kind"],
      [{ action: "invite", name: "chief", replace: true }, "own-invitation"],
      [{ action: "revoke", name: "chief" }, "own-invitation"],
      [{ action: "revoke", name: "nobody" }, "unknown-name"],
      [{ action: "drain", name: "nothing" }, "unknown-name"],
    ];
    for (const [decision, refusal] of refused) expect(await ask(chief, decision)).to.include({ refusal });
    expect(await sent(), "nothing was recorded").to.equal(before);

    await decide({ kind: "network", closed: false });
    expect(await ask(chief, decisions[0])).to.include({ refusal: "not-administrator" });
    await decide({ kind: "network", closed: true });
    await invite("chief");
    expect(await ask(chief, decisions[0])).to.include({ status: 401 });
  });

  it("invite, drain and revoke for the administrator, on all validators", async () => {
    const [, chief] = await invite("chief", { isAdministrator: true });
    await anvil.fund(developmentSigner(1).address, con("1"));
    const own = { origin: new URL(chief).origin };
    const atFirst = ({ invitation }) => `${validators[0].url}/invite/${invitation.split("/").at(-1)}`;
    const twice = await Promise.all(
      ["Zoe\u0308", "Zo\u00eb"].map((name) => ask(chief, { action: "invite", name }, own)),
    );
    expect(twice.map(({ refusal }) => refusal)).to.have.members([undefined, "already-invited"]);
    const [zoe] = await usageOf(atFirst(twice.find(({ invitation }) => invitation)));
    expect(zoe).to.include({ name: "Zo\u00eb", computeQuota: String(con("10000")), stake: null });

    const machine = newMachine();
    const shared = atFirst(await ask(chief, { action: "invite", name: "bench", machines: 1 }));
    expect(await joinAt(shared, "bench", machine)).to.equal("bench");
    const listedAfter = async (decision) => {
      expect(await ask(chief, { name: "bench", ...decision })).to.deep.equal({ status: 200 });
      await validators[0].access.sync();
      return (await directoryOf(validators[0].access)).machines.find(({ name }) => name === "bench");
    };
    expect(await listedAfter({ action: "drain" })).to.include({ isDraining: true });
    expect(await listedAfter({ action: "drain", undo: true })).to.include({ isDraining: false });
    await untilMember(machine, true);
    expect(await listedAfter({ action: "revoke" })).to.equal(undefined);
    await untilMember(machine, false);
  });

  it("advance CON in a lab, so that jobs need no transfer, and leave the whole quota to any account", async () => {
    await inviteMachines("bench", 1);
    const [url] = await invite("regular");
    const balanceOf = (client) => getBalance(client, { address: client.address });
    const sent = () => anvil.request("eth_getTransactionCount", administrator.address, "latest");
    const clients = [];
    for (const _ of [1, 2, 3]) {
      clients.push(await clientOf(`${url}/rpc`));
      await setUpAccount(clients.at(-1), "regular");
    }
    expect(await Promise.all(clients.map(balanceOf))).to.deep.equal([con("10") + 1n, con("10"), 1n]);
    const [first, , last] = clients;
    const before = await sent();
    await setUpAccount(first, "regular");
    await requireBalance(first, con("4"));
    await postDirectly(first, "4");
    await requireBalance(first, con("6"));
    expect(await sent()).to.equal(before);

    expect(await fundsOf(last, {})).to.equal(con("96"));
    await requireBalance(last, con("96"));
    expect(await balanceOf(last)).to.equal(con("96"));
    await postDirectly(last, "96");
    expect((await failureOf(postDirectly(first, "1"))).code).to.equal("QUOTA_EXCEEDED");
  });

  it("record an account ahead of its jobs only if it has signed for that user", async () => {
    const [url] = await invite("neighbour");
    const signer = Wallet.createRandom();
    const signature = signer.signMessageSync(accountStatement(deployment.chainId, "regular"));
    const request = { account: signer.address, purpose: "job", amount: "0x0", signature };
    expect((await call(url, "conun_allowance", request)).error.message).to.equal("invalid signature");
  });

  it("record a stop for the jobs' own user and for the administrator, and for nobody else", async () => {
    const clientFor = async (name, terms) => clientOf((await invite(name, terms)).at(0));
    const stopped = () => [...validators[0].access.ledger.state.stopped.keys()];
    const [postersLink] = await invite("poster");
    const poster = await clientOf(postersLink);
    await give(poster, "1");
    const spec = await postDirectly(poster, "1");
    const id = jobIdOf({ chainId: 31337, market: deployment.market, spec });
    const account = spec.requester.toLowerCase();
    const [stream, until] = [account.padEnd(66, "0"), spec.postingDeadline];
    const other = await clientFor("colleague");
    for (const one of [id, account, stream, word(1)]) {
      expect((await failureOf(sendStopOrder(other, { ids: [one], until }))).message).to.contain("Only its user");
    }
    expect((await failureOf(sendStopOrder(other, { ids: [], until }))).message).to.contain("1 to 500 ids");
    await sendStopOrder(await clientOf(postersLink), { ids: [id, account], until });
    await sendStopOrder(await clientFor("head", { isAdministrator: true }), { ids: [stream], until });
    await validators[0].access.sync();
    expect(stopped()).to.eql([id, account, stream]);
  });

  it("read the chain again after an older release has skipped records", async () => {
    const [{ access }] = validators;
    await access.sync();
    await access.ledger.save();
    const file = join(folders[0].path, "data", "access.bin");
    const saved = deserialize(readFileSync(file));
    const newest = async () => ({ head: saved.next - 1, deployment });
    const reopen = () => new Access({ folder: folders[0], roster: { seats: [] }, ask: access.ask, newest });
    expect(reopen().ledger.state.next).to.equal(saved.next);
    const { machines, pool, stamp: _, ...old } = saved;
    const downgraded = { ...saved, machines: new Map(), next: saved.next + 1 };
    for (const state of [old, downgraded]) {
      writeFileSync(file, serialize(state));
      const upgraded = reopen();
      expect(upgraded.isClosed).to.equal(true);
      await upgraded.sync();
      expect(upgraded.ledger.state).to.deep.include({ machines, pool, users: saved.users });
    }
  });

  it("admit as consensus peers only validators and invited followers, and everybody once reopened", async () => {
    const [{ access, url }] = validators;
    const [peer, validator] = ["ab".repeat(20), folders[1].genesis.founders[1].consensusPeer.slice(0, 40)];
    expect([access.admitsPeer(peer), access.admitsPeer(validator)]).to.deep.equal([false, true]);
    const [invited] = await invite("newcomer");
    await fetch(invited, { method: "POST", body: JSON.stringify({ id: 1, method: "conun_follow", params: [peer] }) });
    await access.sync();
    expect(access.admitsPeer(peer)).to.equal(true);
    await decide({ kind: "user", name: "newcomer", terms: { hash: null } });
    expect(access.admitsPeer(peer)).to.equal(false);
    await decide({ kind: "network", closed: false });
    expect([
      access.admitsPeer(peer),
      (await upload(url, 5000)).status,
      (await upload(invited, 5000)).status,
    ]).to.deep.equal([true, 201, 201]);
  });
});
