import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { announceSegments, fetchLiveness, fetchLoads, fetchRunners, sendHeartbeat } from "@conun/sdk/internal/pools";
import { hearWorkers, Names } from "@conun/sdk/internal/status";
import { expect } from "chai";
import { Wallet } from "ethers";
import { HEARTBEAT_LIMITS, HeartbeatBook } from "../src/heartbeat-book.ts";
import { createStorageService } from "../src/index.ts";
import { LOAD_LIMITS, LoadBook } from "../src/load-book.ts";
import { silent } from "../src/settings.ts";

describe("heartbeats", () => {
  const worker = Wallet.createRandom();
  const other = Wallet.createRandom();
  let now = Date.now();
  let opened: AsyncDisposableStack;

  beforeEach(() => {
    opened = new AsyncDisposableStack();
  });
  afterEach(() => opened.disposeAsync());

  async function start(dataDir = null) {
    const service = createStorageService({ dataDir, token: "secret", now: () => now });
    await service.start();
    return opened.adopt(service, () => service.stop());
  }
  const statusAt = async (...urls) => (await fetchLiveness(urls, [worker.address])).get(worker.address).status;
  /** Lets time pass in which only the other worker is heard. */
  async function pass(seconds, url) {
    for (let passed = 0; passed < seconds; passed += 10) {
      now += 10_000;
      await sendHeartbeat(url, other);
    }
  }

  it("make a worker offline after a minute in which only others were heard", async () => {
    const { url } = await start();
    await pass(100, url);
    expect(await statusAt(url)).to.equal("unknown");
    await sendHeartbeat(url, worker);
    await pass(50, url);
    expect(await statusAt(url)).to.equal("online");
    await pass(10, url);
    expect(await statusAt(url)).to.equal("offline");
    await sendHeartbeat(url, worker);
    expect(await statusAt(url)).to.equal("online");
  });

  const LOAD = { cpuPercent: 40, threads: 8, usedMib: 1_000, totalMib: 16_000 };
  const reportLoad = (url, load, signer = worker) =>
    sendHeartbeat(url, signer, undefined, { report: JSON.stringify({ state: "ready", jobs: [], load }) });

  it("keep each machine's load, and none for a worker that reports none or nonsense", async () => {
    const [{ url }, restarted] = [await start(), await start()];
    const loadsIn = (seconds) =>
      fetchLoads([restarted.url, url, `${url}/older`], [worker.address, other.address], { seconds });
    const nonsense = [undefined, "high", { ...LOAD, cpuPercent: 101 }, { ...LOAD, usedMib: 16_001 }];
    for (const [index, load] of nonsense.entries()) {
      await reportLoad(url, { ...LOAD, cpuPercent: index });
      await reportLoad(url, load, other);
      now += 10_000;
    }
    await reportLoad(restarted.url, LOAD);
    const samples = [40, 30, 20, 10].map((age, index) => [age, index, 1_000]);
    expect([...(await loadsIn(600))]).to.deep.equal([[worker.address, { threads: 8, totalMib: 16_000, samples }]]);
    expect((await loadsIn(25)).get(worker.address).samples).to.deep.equal(samples.slice(2));
    for (const seconds of [0, 3_601, "soon"]) {
      expect((await loadsIn(seconds).catch((error) => error)).message).to.contain("from 1 to 3600");
    }
  });

  it("bound the history of loads, and tell none once the network is open", () => {
    let isOpen = false;
    const book = new LoadBook({ now: () => now, isOpenNetwork: () => isOpen });
    const countOf = (operator) => book.historyOf(operator, 86_400)?.samples.length;
    for (let second = 0; second < 7_200; second++, now += 1_000) book.record("eager", LOAD);
    expect(countOf("eager")).to.equal(3_600_000 / LOAD_LIMITS.spacingMs + 1);
    now -= 86_400_000;
    book.record("eager", LOAD);
    expect(countOf("eager"), "after the clock was set back").to.equal(1);
    for (let index = 0; index < LOAD_LIMITS.operators; index++) book.record(`${index}`, LOAD);
    expect([countOf("eager"), countOf("0")]).to.deep.equal([undefined, 1]);
    isOpen = true;
    book.record("late", LOAD);
    expect(countOf("0")).to.equal(undefined);
    isOpen = false;
    expect(countOf("late")).to.equal(undefined);
  });

  it("list who runs a segment for 30 seconds, and let only one of two rivals in", async () => {
    const { url } = await start();
    const [segment, { signal }] = [`0x${"a".repeat(64)}/0`, new AbortController()];
    const [first, second] = [worker, other].map(({ address }) => address.toLowerCase());
    const announce = async (signer, despite?, name = segment) => {
      const signed = {
        nonce: (await fetchRunners(url, [], signal)).nonce,
        announcements: [{ segment: name, despite }],
      };
      return (await announceSegments(url, signer, signed, signal)).runners[name];
    };
    expect([await announce(worker, []), await announce(other, [])]).to.deep.equal([[first], [first]]);
    expect(await announce(other, [first])).to.deep.equal([first, second]);
    now += 20_000;
    await announce(other);
    now += 10_000;
    expect((await fetchRunners(url, [segment], signal)).runners).to.deep.equal({ [segment]: [second] });
    const impostor = { getAddress: () => worker.address, signMessage: (text) => other.signMessage(text) };
    expect(await announce(impostor).catch((error) => error)).to.include({ code: "STORAGE_DENIED" });
    expect(await announce(worker, [], "x").catch((error) => error)).to.include({ code: "STORAGE_BAD_INPUT" });
  });

  it("do not count an outage against a worker that returns after another", async () => {
    const { url } = await start();
    await sendHeartbeat(url, worker);
    now += 3_600_000;
    await pass(30, url);
    expect(await statusAt(url)).to.equal("silent");
  });

  it("give workers a new minute after a restart, and then miss the dead ones", async () => {
    const folder = opened.adopt(mkdtempSync(join(tmpdir(), "conun-beats-")), (at) => rmSync(at, { recursive: true }));
    writeFileSync(join(folder, "heartbeats.json"), "damaged");
    const first = await start(folder);
    await sendHeartbeat(first.url, worker);
    await pass(50, first.url);
    await first.stop();
    const { url } = await start(folder);
    await pass(60, url);
    expect(await statusAt(url)).to.equal("silent");
    await pass(10, url);
    expect(await statusAt(url)).to.equal("offline");
  });

  it("count at any of several services, of which some lack the route", async () => {
    const far = await start();
    const near = await start();
    const older = `${near.url}/older`;
    await sendHeartbeat(far.url, worker);
    await pass(70, far.url);
    expect([await statusAt(older), await statusAt(older, far.url)]).to.deep.equal(["unknown", "offline"]);
    await sendHeartbeat(near.url, worker);
    expect(await statusAt(far.url, near.url)).to.equal("online");
    await pass(70, far.url);
    expect(await statusAt(far.url, near.url)).to.equal("silent");
  });

  it("are refused if they are another's, too large, malformed or old", async () => {
    const { url } = await start();
    const route = `${url}/v0/heartbeats`;
    const { nonce } = await (await fetch(route)).json();
    const valid = {
      operator: worker.address,
      nonce,
      signature: await worker.signMessage(`CONUN heartbeat 1 ${nonce}`),
    };
    const post = async (changes) =>
      (await fetch(route, { method: "POST", body: JSON.stringify({ ...valid, ...changes }) })).status;
    expect(await post({ operator: other.address })).to.equal(401);
    expect(await post({ signature: "0x" })).to.equal(401);
    expect(await post({ operator: "me" })).to.equal(400);
    expect(await post({ padding: "x".repeat(512) })).to.equal(413);
    now += 30_000;
    expect(await post({})).to.equal(204);
    now += 30_000;
    expect(await post({})).to.equal(401);
    const many = Array.from({ length: 65 }, (_, at) => `0x${`${at}`.padStart(40, "0")}`);
    expect((await fetch(`${route}?operators=${many}`)).status).to.equal(400);
    expect((await fetchLiveness([url], [...many, worker.address])).get(worker.address).status).to.equal("online");
  });

  it("carry a signed report of limited size, which is dropped if they go on without one", async () => {
    const { url } = await start();
    const reportAt = async () => (await hearWorkers([{ operator: worker.address }], new Names(), [url]))[0].report;
    const report = '{"state":"ready","jobs":[]}';
    await sendHeartbeat(url, worker, undefined, { report });
    await sendHeartbeat(url, worker);
    const { nonce } = await (await fetch(`${url}/v0/heartbeats`)).json();
    const signature = await worker.signMessage(`CONUN heartbeat 1 ${nonce} ${report}`);
    const post = async (text) => {
      const body = JSON.stringify({ operator: worker.address, nonce, signature, report: text });
      return (await fetch(`${url}/v0/heartbeats?report`, { method: "POST", body })).status;
    };
    const texts = [report, "{}", "\n", "é".repeat(4_097), "x".repeat(17_000)];
    expect(await Promise.all(texts.map(post))).to.deep.equal([204, 401, 400, 400, 413]);
    expect(await reportAt()).to.deep.equal(JSON.parse(report));
    now += 120_000;
    await sendHeartbeat(url, worker);
    expect(await reportAt()).to.equal(undefined);
  });

  it("are limited in rate and number, which makes nobody offline", () => {
    const book = new HeartbeatBook({ dataDir: null, logger: silent, now: () => now });
    book.record("first");
    now += 10_000;
    for (let at = 1; at < HEARTBEAT_LIMITS.operators; at++) book.record(`${at}`);
    expect(book.reportOf("first")).to.deep.equal({ age: 10, missed: 10 });
    const admitted = Array.from({ length: HEARTBEAT_LIMITS.perPeriod + 1 }, () => book.admit());
    expect(admitted.indexOf(false)).to.equal(HEARTBEAT_LIMITS.perPeriod);
    expect(book.reportOf("first")).to.deep.equal({ age: 10, missed: 0 });
    book.record("last");
    expect(book.reportOf("first")).to.equal(undefined);
    now += 30_000;
    expect(book.admit()).to.equal(true);
  });
});
