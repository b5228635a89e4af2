import { once } from "node:events";
import { createServer } from "node:http";
import { connect } from "node:net";
import { setImmediate as nextLoop } from "node:timers/promises";
import { contentCid, httpStorage, publishJobManifest } from "@conun/sdk/storage";
import { install } from "@sinonjs/fake-timers";
import { expect } from "chai";
import { Key } from "interface-datastore";
import { Bench, failsWith, noise } from "../../sdk/test/storage/helpers.ts";
import { useFakeClock } from "../../test/lib/fake-clock.ts";
import { until } from "../../test/lib/until.ts";
import { Gate, WAITING } from "../src/gate.ts";
import { clientOf, limitConnections, REQUESTS, SLOW_CLIENT } from "../src/http-limits.ts";
import { Ledger } from "../src/ledger.ts";
import { ledgerDatastore } from "../src/libp2p.ts";
import { Dag, MIB } from "./dags.ts";

const bench = new Bench();
const sockets = [];
afterEach(() => {
  for (const socket of sockets.splice(0)) socket.destroy();
});
after(() => bench.clean());

/** A connection that has sent some text, and reads nothing. */
async function open(url, text = "") {
  const socket = connect(Number(new URL(url).port), "127.0.0.1").on("error", () => undefined);
  sockets.push(socket);
  await once(socket, "connect");
  socket.write(text);
  return socket;
}

/** A client behind a proxy on this machine. */
const from = (url, address) =>
  httpStorage({
    url,
    fetch: (place, init) => fetch(place, { ...init, headers: { ...init.headers, "x-forwarded-for": address } }),
  });

/** A service with a file that no socket buffer holds, and the request for it. */
async function withLargeFile() {
  const [dag, { url, storage }] = [new Dag(), await bench.service()];
  const { cid } = await dag.node(Array(600).fill(await dag.leaf(noise(MIB, 1))));
  await dag.upload(url);
  const opened = { count: 0 };
  const openFile = storage.open.bind(storage);
  storage.open = (...args) => openFile(...args).finally(() => opened.count++);
  return { url, cid, opened, request: `GET /ipfs/${cid} HTTP/1.1\r\nhost: s\r\nx-forwarded-for: 203.0.113.1\r\n\r\n` };
}

describe("storage limits: a gate", () => {
  const hold = (gate, running, client, signal?) =>
    gate.run(client, () => new Promise((end) => running.push({ client, end })), signal);
  const countOf = (running, name) => running.filter(({ client }) => client === name).length;

  it("keeps half of its places for clients that have few, and gives a free one to who has the fewest", async () => {
    const [gate, running] = [new Gate({ client: 8, total: 16 }), []];
    for (const client of "abcdefghij") for (let i = 0; i < 20; i++) void hold(gate, running, client);
    await nextLoop();
    expect([..."abcdefghij"].map((name) => countOf(running, name))).to.deep.equal([8, 1, 1, 1, 1, 1, 1, 1, 1, 0]);
    running[0].end();
    await nextLoop();
    expect(running.slice(16).map(({ client }) => client)).to.deep.equal(["j"]);
  });

  it("refuses beyond its queues, and frees the place of a client that stops waiting", async () => {
    const [gate, running, leaving] = [new Gate({ client: 1, total: 1 }), [], new AbortController()];
    const left = [hold(gate, running, "a"), hold(gate, running, "a", leaving.signal)][1].catch((error) => error);
    for (let i = 1; i < WAITING.client; i++) void hold(gate, running, "a");
    expect((await hold(gate, running, "a").catch((error) => error)).status).to.equal(429);
    for (let i = WAITING.client; i < WAITING.total; i++) void hold(gate, running, `other ${i}`);
    expect((await hold(gate, running, "b").catch((error) => error)).status).to.equal(503);
    leaving.abort("left");
    expect(await left).to.equal("left");
    expect(await Promise.race([hold(gate, running, "b"), nextLoop("waits")])).to.equal("waits");
  });
});

describe("storage limits: clients", () => {
  it("are told apart by address, IPv6 network, or the word of a local proxy", () => {
    const of = (remoteAddress, forwarded?) =>
      clientOf({ socket: { remoteAddress }, headers: { "x-forwarded-for": forwarded } });
    expect(of("::ffff:203.0.113.1", "198.51.100.1")).to.equal("203.0.113.1");
    expect(of("::1", "192.0.2.1, 198.51.100.1")).to.equal("198.51.100.1");
    expect(of("2001:db8::a:b")).to.equal(of("127.0.0.1", "2001:db8:0:0:1::"));
    expect(of("2001:db8::a:b")).to.not.equal(of("2001:db8:0:1::a:b"));
  });

  it("get a limited number of connections", async () => {
    const addresses = ["203.0.113.1", "203.0.113.1", "203.0.113.1", "203.0.113.2", "203.0.113.3", "203.0.113.1"];
    const server = createServer((_, response) => response.end());
    server.on("connection", (socket) => Object.defineProperty(socket, "remoteAddress", { value: addresses.shift() }));
    limitConnections(server, { client: 2, total: 4 });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const isServed = async () => {
      const socket = await open(`http://s:${server.address().port}`, "GET / HTTP/1.1\r\nhost: s\r\n\r\n");
      return new Promise((resolve) => socket.once("data", () => resolve(true)).once("close", () => resolve(false)));
    };
    try {
      const served = [];
      for (let i = 0; i < 6; i++) served.push(await isServed());
      expect(served).to.deep.equal([true, true, false, true, true, false]);
      sockets[0].destroy();
      await until("it is closed", () => new Promise((end) => server.getConnections((_, count) => end(count === 3))));
      expect(await isServed()).to.equal(true);
    } finally {
      server.close();
    }
  });

  it("that do not read hold few downloads, get 429 beyond their queue, and keep nobody else out", async () => {
    const { url, cid, opened, request } = await withLargeFile();
    const hog = await open(url, request.repeat(REQUESTS.files.client + WAITING.client));
    await until("its downloads have begun", () => opened.count >= REQUESTS.files.client);
    const head = (address) => fetch(`${url}/ipfs/${cid}`, { method: "HEAD", headers: { "x-forwarded-for": address } });
    const refused = await head("203.0.113.1");
    expect([refused.status, refused.headers.get("retry-after")]).to.deep.equal([429, "1"]);
    expect(opened.count).to.equal(REQUESTS.files.client);
    expect((await head("203.0.113.2")).status).to.equal(200);
    expect((await from(url, "203.0.113.1").put(noise(9, 1))).size).to.equal(9);
    hog.destroy();
    await until("its places are free", async () => (await head("203.0.113.1")).status === 200);
  });

  it("that share one address are all served", async () => {
    const client = from((await bench.service()).url, "203.0.113.1");
    const stored = await Promise.all(Array.from({ length: 150 }, (_, i) => client.put(noise(50, i))));
    expect(await Promise.all(stored.map(({ cid }) => client.has(cid)))).to.deep.equal(Array(150).fill(true));
  });

  it("that stall an upload or a download are disconnected, unlike one that goes on", async () => {
    const { url, opened, request } = await withLargeFile();
    const clock = install({ toFake: ["setInterval", "clearInterval"], shouldClearNativeTimers: true });
    try {
      const upload = `POST /v0/objects HTTP/1.1\r\nhost: s\r\ncontent-length: ${MIB}\r\n\r\nx`;
      const [stalled, steady] = [(await open(url, upload)).resume(), await open(url, upload)];
      await open(url, request);
      await until("all three are served", () => clock.countTimers() === 3 && opened.count === 1);
      let sent = 1;
      await until("only one is left", async () => {
        sent += 2 * SLOW_CLIENT.bytes;
        await new Promise((resolve) => steady.write(Buffer.alloc(2 * SLOW_CLIENT.bytes), resolve));
        for (let i = 0; i < 20; i++) await (await fetch(`${url}/healthz`)).text();
        clock.tick(SLOW_CLIENT.milliseconds);
        await nextLoop();
        return stalled.destroyed && clock.countTimers() === 1;
      });
      steady.write(Buffer.alloc(MIB - sent));
      expect(`${await once(steady, "data")}`).to.include("201 Created");
    } finally {
      clock.uninstall();
    }
  });
});

describe("storage limits: disk", () => {
  it("keeps the end of the quota from an address that has stored much, for a week", async () => {
    let now = 1_800_000_000_000;
    const { url } = await bench.service({ quotaBytes: 2_000_000, now: () => now });
    const greedy = from(url, "203.0.113.1");
    for (let i = 0; i < 18; i++) await greedy.put(noise(100_000, i));
    expect((await failsWith("STORAGE_FULL", greedy.put(noise(50_000, 20)))).message).to.include("kept for others");
    await from(url, "203.0.113.2").put(noise(50_000, 21));
    now += 8 * 86_400_000;
    expect((await greedy.put(noise(50_000, 20))).size).to.equal(50_000);
  });

  it("counts tiny blocks by their files", async () => {
    const { storage } = await bench.service({ quotaBytes: 10 * 4096 });
    for (let i = 0; i < 256 + 10; i++) await storage.put(Uint8Array.of(i, i >> 8));
    expect((await failsWith("STORAGE_FULL", storage.put(noise(3, 1)))).message).to.include("each block takes");
  });

  it("keeps a limited number of jobs, and takes more when some have expired", async () => {
    let now = 1_800_000_000_000;
    const service = await bench.service({ quotaBytes: 32 * 1024, token: "secret", now: () => now });
    const client = httpStorage({ url: service.url, token: "secret" });
    const part = { cid: await contentCid(noise(5, 1)), size: 5 };
    const text = { name: "", description: "", outputs: { mediaType: "text/plain" } };
    const { cid } = await publishJobManifest({ ...text, program: part, inputs: part }, client);
    const expectJob = (i) =>
      client.expectOutputs({
        ...{ jobId: `0x${`${i}`.padStart(64, "0")}`, chainId: 1, market: `0x${"2b".repeat(20)}`, manifest: cid },
        ...{ taskCount: 1, batchSize: 1, outputBytes: 1, ends: now / 1000, until: now / 1000 + 10 },
      });
    for (let i = 0; i < 65; i++) await expectJob(i);
    await failsWith("STORAGE_FULL", expectJob(65));
    await expectJob(0);
    now += 11_000;
    await service.collect();
    await expectJob(65);
    expect(service.storage.jobs.size).to.equal(1);
  });

  it("remembers only the latest libp2p peers, and its own key", async () => {
    const ledger = new Ledger(":memory:");
    const datastore = await ledgerDatastore(ledger);
    await datastore.put(new Key("/pkcs8/self"), noise(4, 1));
    for (let i = 0; i < 1200; i++) await datastore.put(new Key(`/peers/${i}`), noise(4, i));
    const keys = ledger.entries().map(({ key }) => key);
    ledger.close();
    expect(keys).to.have.length(1001).and.include.members(["/pkcs8/self", "/peers/1199"]).and.not.include("/peers/0");
  });
});

describe("storage limits: the SDK's client", () => {
  const clock = useFakeClock();
  /** When each request of one upload was sent, and how it ended. */
  async function upload(answers, requestTimeout = 60_000) {
    const [times, start] = [[], Date.now()];
    const fetch = async () => {
      const [status, wait] = answers[times.push(Date.now() - start) - 1] ?? answers.at(-1);
      return new Response("{}", { status, headers: wait === undefined ? {} : { "retry-after": wait } });
    };
    const stored = httpStorage({ url: "http://storage.example", fetch, requestTimeout }).put(noise(9, 1));
    const outcome = stored.then(
      () => "stored",
      (error) => error.message,
    );
    await clock.advance(120_000);
    return { times, outcome: await outcome };
  }

  it("backs off after 429 and 503, for at least as long as it is told", async () => {
    const { times, outcome } = await upload([[429], [503, "3"], [429, "0"], [201]]);
    expect(outcome).to.equal("stored");
    for (const [i, least] of [200, 3000, 800].entries())
      expect(times[i + 1] - times[i]).to.be.within(least - 1, 1.5 * least);
  });

  it("gives up with the refusal: soon if the service is down, the wait too long or its own time over", async () => {
    const cases = [
      [await upload([[429]]), 7, "429"],
      [await upload([[503]]), 3, "503"],
      [await upload([[429, "3600"]]), 1, "429"],
      [await upload([[429, "5"]], 1000), 1, "429"],
      [await upload([[500]]), 1, "500"],
    ];
    for (const [{ times, outcome }, tries, status] of cases) {
      expect(times).to.have.length(tries);
      expect(outcome).to.include(`answers ${status}`);
    }
  });
});
