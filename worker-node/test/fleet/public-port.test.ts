import { rejects } from "node:assert/strict";
import { once } from "node:events";
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { encodeMessage, PROTOCOL_VERSION } from "@conun/sdk/internal";
import { expect } from "chai";
import { WebSocket } from "ws";
import { until } from "../../../test/lib/until.ts";
import { PORT_LIMITS, type PortLimits, placeFor } from "../../src/fleet/public/limits.ts";
import type { NodeLink } from "../../src/fleet/public/link.ts";
import { PublicPort } from "../../src/fleet/public/port.ts";
import { CLOSE, challengeText, PATHS, readCoordinatorMessage, socketUrl } from "../../src/fleet/public/protocol.ts";
import { NO_EARNINGS, newKey, publicSection, TestNode, termsAt } from "../lib/public-nodes.ts";

const MIB = 2 ** 20;
const NEVER = new AbortController().signal;
const PROGRAM = new Uint8Array(1000);
/** A bucket that does not refill while a test runs. Its last withdrawal may overdraw it. */
const only = (burst: number) => ({ burst: burst - 0.5, perSecond: 1e-6 });
const taskOf = ({ program = 1, input = new Uint8Array(1), outputBytes = 100 } = {}) => ({
  jobId: "",
  programId: `0x${program.toString(16).padStart(64, "0")}` as never,
  index: 0n,
  input,
  limits: { steps: 1000n, pages: 1n, outputBytes: BigInt(outputBytes) },
  timeoutSeconds: 60,
});
const RESULT = { type: "result", task: 0, kind: "halted", code: 0, steps: "1", seconds: 1 };

describe("the port of a public coordinator", () => {
  const nodes = new Map<string, NodeLink>();
  const records = new Map<string, { checksPassed: number; isExcluded: boolean }>();
  const ends: (() => unknown)[] = [];
  let lines: Record<string, number>[];
  let url: string;

  async function open(limits: Partial<PortLimits> = {}, path = "", release?: string) {
    const section = await publicSection();
    url = section.url + path;
    lines = [];
    const port = new PublicPort({
      config: { host: "127.0.0.1", port: section.port },
      terms: () => termsAt(url),
      networks: {},
      release,
      registry: {
        changed: (node) => nodes.set(node.address, node as NodeLink),
        left: (node) => nodes.delete(node.address),
      },
      standing: (node) => records.get(node) ?? { checksPassed: 0, isExcluded: false },
      statement: () => NO_EARNINGS,
      log: { info: (facts) => lines.push(facts) } as never,
      limits: { ...PORT_LIMITS, ...limits },
    });
    await port.start();
    ends.push(() => port.stop());
  }

  afterEach(async () => {
    for (const end of ends.splice(0).reverse()) await end();
    expect(nodes.size).to.equal(0);
  });

  async function dial(client = "192.0.2.1", options = {}) {
    const socket = new WebSocket(socketUrl(url), { headers: { "x-forwarded-for": client }, ...options });
    ends.push(() => socket.terminate());
    const heard = [];
    socket.on("message", (bytes: Buffer) => heard.push(readCoordinatorMessage(bytes).said)).on("error", () => {});
    const closed = new Promise((resolve) => socket.once("close", resolve));
    await once(socket, "message");
    const say = (said, payload?: Uint8Array) => socket.send(encodeMessage(said, payload));
    const hello = (key = newKey(), text = challengeText(url, heard[0].nonce)) => {
      const signature = key.signMessageSync(text);
      say({ type: "hello", protocol: PROTOCOL_VERSION, address: key.address, signature, cores: 2, memoryBytes: MIB });
      return closed;
    };
    return { socket, heard, closed, say, hello };
  }

  async function join(key = newKey(), client?: string, options = {}) {
    const peer = await dial(client, options);
    void peer.hello(key);
    await once(peer.socket, "message");
    peer.say({ type: "state" });
    await until("it is ready", () => nodes.get(key.address)?.cores === 2);
    return { ...peer, node: nodes.get(key.address) as NodeLink };
  }

  function established(isExcluded = false) {
    const key = newKey();
    records.set(key.address, { checksPassed: 50, isExcluded });
    return key;
  }

  const get = (path: string, client = "192.0.2.1") => fetch(url + path, { headers: { "x-forwarded-for": client } });

  it("publishes terms and statements, and carries large tasks both ways, also below a path", async () => {
    await open({}, "/pool");
    const run = async (_, output) => ({ kind: "halted" as const, code: 0, steps: 5n, output });
    const client = new TestNode({ url, run });
    ends.push(() => client.leave());
    expect(await (await get(PATHS.terms)).json()).to.deep.equal(termsAt(url));
    expect(await (await get(PATHS.statement + client.key.address)).json()).to.deep.equal(NO_EARNINGS);
    await until("it is ready", () => nodes.get(client.key.address)?.cores === 1);
    const echo = async (fill: number) => {
      const input = Buffer.alloc(3 * MIB, fill);
      const task = taskOf({ input, outputBytes: input.length });
      expect(input.equals((await nodes.get(client.key.address).run(task, PROGRAM, NEVER)).outcome.output)).to.equal(
        true,
      );
    };
    await Promise.all([1, 2, 3].map(echo));
  });

  it("names the machine to upgrade when a node has another protocol", async () => {
    await open();
    for (const [protocol, older] of [
      [1, "this machine"],
      [PROTOCOL_VERSION + 1, "the coordinator"],
    ]) {
      const { socket, say } = await dial();
      say({ type: "hello", protocol });
      expect(String((await once(socket, "close"))[1])).to.include(`Upgrade CONUN on ${older}:`);
    }
  });

  it("tells the size of a release's file, which the web app asks for with HEAD, and refuses writes", async () => {
    using folder = mkdtempDisposableSync(`${tmpdir()}/conun-release-`);
    writeFileSync(`${folder.path}/conun.zip`, "archive");
    writeFileSync(`${folder.path}/SHA256SUMS`, `${"0".repeat(64)}  conun.zip\n`);
    await open({}, "", folder.path);
    const ask = (name: string, method: string) => fetch(`${url}/release/${name}`, { method });
    const { status, headers } = await ask("conun.zip", "HEAD");
    expect([status, headers.get("content-length")]).to.deep.equal([200, "7"]);
    expect((await ask("other.zip", "HEAD")).status).to.equal(404);
    expect((await ask("conun.zip", "PUT")).status).to.equal(400);
  });

  it("refuses a signature for another coordinator or challenge, and an excluded node", async () => {
    await open();
    const relayed = await dial();
    const { nonce } = relayed.heard[0];
    expect(await relayed.hello(newKey(), challengeText("https://other.example", nonce))).to.equal(CLOSE.invalid);
    expect(await (await dial()).hello(newKey(), challengeText(url, nonce))).to.equal(CLOSE.invalid);
    expect(await (await dial()).hello(established(true))).to.equal(CLOSE.excluded);
  });

  it("replaces the old connection of a node that returns, and takes its task back", async () => {
    await open();
    const key = newKey();
    const first = await join(key);
    await Promise.all([rejects(first.node.run(taskOf(), PROGRAM, NEVER), /left/), join(key)]);
    expect(await first.closed).to.equal(CLOSE.replaced);
  });

  it("limits the time before a request and before a signature", async () => {
    await open({ helloMs: 500 });
    const mute = connect(Number(new URL(url).port), "127.0.0.1").resume();
    const unsigned = new WebSocket(socketUrl(url)).on("error", () => {});
    await Promise.all([once(mute, "close"), new Promise((resolve) => unsigned.once("close", resolve))]);
  });

  it("limits unsigned connections and their bytes", async () => {
    await open({ unsigned: 2, helloMs: 3_600_000 });
    const oldest = await dial();
    const talker = await dial();
    await join();
    await oldest.closed;
    talker.socket.send(Buffer.alloc(PORT_LIMITS.messageBytes + 1), { fin: false });
    await talker.closed;
  });

  it("limits connections and open downloads", async () => {
    await open({ connections: 1 });
    await join();
    await rejects(get(PATHS.terms));
    await open({ files: { client: 0, total: 1 } });
    expect((await get("/")).status).to.equal(429);
    expect((await get(PATHS.terms)).status).to.equal(200);
    await join();
  });

  it("lets an established node in while newcomers hold every place and use up their rate", async () => {
    await open({ nodes: { client: 2, total: 3 }, newcomers: only(5) });
    const first = await join(newKey(), "2001:db8::1");
    await join(newKey(), "2001:db8::2");
    expect(await (await dial("2001:db8::3")).hello(), "a third of one /64").to.equal(CLOSE.busy);
    await join();
    expect(await (await dial()).hello(), "a fourth in all").to.equal(CLOSE.busy);
    expect(await (await dial("192.0.2.9")).hello(), "beyond the rate").to.equal(CLOSE.busy);
    await join(established(), "2001:db8::4");
    expect(await first.closed).to.equal(CLOSE.busy);
    expect(nodes.size).to.equal(3);
  });

  it("stops verifying false claims to an established address, and still lets its node return", async () => {
    await open({ newcomers: only(1) });
    const key = established();
    await join(key);
    expect(await (await dial("192.0.2.8")).hello(key, "forged")).to.equal(CLOSE.invalid);
    expect(await (await dial("192.0.2.9")).hello(key, "forged")).to.equal(CLOSE.busy);
    await join(key);
  });

  it("is left alone for a while by a node that it has excluded", async () => {
    await open();
    const node = new TestNode({ url, key: established(true) });
    ends.push(() => node.leave());
    expect(await until("it is refused", () => node.disconnects[0])).to.match(/excluded.*in 10 minutes/);
  });

  it("gives a crowded client's place to a newcomer from elsewhere, but never an established node's", () => {
    const crowd = (checksPassed: number) => ["a", "b", "b"].map((client) => ({ client, checksPassed }));
    const place = (present) => placeFor({ client: "c", checksPassed: 0 }, present, { client: 2, total: 3 });
    expect(place(crowd(0))).to.include({ client: "b" });
    expect(place(crowd(1))).to.equal("full");
  });

  it("limits each client's rate, believes only a proxy about the client, and logs only totals", async () => {
    await open({ rate: only(2), points: { ...PORT_LIMITS.points, request: 1 }, logMs: 100 });
    for (const status of [200, 200, 429]) expect((await get(PATHS.terms)).status).to.equal(status);
    await rejects(dial("192.0.2.7, 192.0.2.1"), /429/);
    await until("both are logged", () => lines.reduce((sum, { limited }) => sum + limited, 0) === 2);
    if (process.platform !== "linux") return;
    expect((await join(newKey(), "192.0.2.1", { localAddress: "127.0.0.5" })).node.client).to.equal("127.0.0.5");
  });

  const FAULTS = {
    "no message": ({ socket }) => socket.send("{}"),
    "too much text": ({ say }) => say({ type: "failure", task: 0, message: "x".repeat(5000) }),
    "an unfinished message beyond its task's limit": ({ socket }) => socket.send(Buffer.alloc(MIB), { fin: false }),
    "too long an output": ({ say }) => say(RESULT, Buffer.alloc(101)),
    "too many steps": ({ say }) => say({ ...RESULT, steps: "1001" }),
    "an impossible exit code": ({ say }) => say({ ...RESULT, code: 2 ** 32 }),
    "too many messages": ({ say }) => Array.from({ length: 20 }, () => say({ type: "back", task: 9 })),
    "too many pings": ({ socket }) => Array.from({ length: 20 }, () => socket.ping()),
  };
  for (const [name, fault] of Object.entries(FAULTS)) {
    it(`disconnects a node that sends ${name}`, async () => {
      await open({ messages: only(15) });
      const peer = await join();
      const running = peer.node.run(taskOf(), PROGRAM, NEVER);
      fault(peer);
      await rejects(running, { name: "HandedBack" });
      await peer.closed;
    });
  }

  it("removes control characters from a node's error", async () => {
    await open();
    const { node, say } = await join();
    const running = node.run(taskOf(), PROGRAM, NEVER);
    say({ type: "failure", task: 0, message: "a\u001b[2J\nb" });
    await rejects(running, /: a \[2J b$/);
  });

  it("disconnects the newcomer when unfinished outputs exceed the memory for all", async () => {
    await open({ bufferedBytes: 3 * MIB });
    const peers = [await join(established()), await join()];
    for (const { node, socket } of peers) {
      node.run(taskOf({ outputBytes: 8 * MIB }), PROGRAM, NEVER).catch(() => {});
      socket.send(Buffer.alloc(2 * MIB), { fin: false });
    }
    await peers[1].closed;
    expect([...nodes.keys()]).to.deep.equal([peers[0].node.address]);
  });

  it("holds one input for a node that does not read, and then disconnects it", async () => {
    await open();
    const { node, socket } = await join();
    socket.pause();
    const stop = new AbortController();
    const task = taskOf({ input: new Uint8Array(64 * MIB) });
    const runs = [1, 2, 3].map(() => rejects(node.run(task, PROGRAM, stop.signal)));
    stop.abort();
    await Promise.all(runs);
    expect(node.bufferedBytes).to.be.within(64 * MIB, 65 * MIB);
    node.peer.beat(performance.now() + 46_000);
    expect(nodes.size).to.equal(0);
  });

  it("limits repeated downloads of a program, whatever the key", async () => {
    await open({ downloads: only(PROGRAM.length) });
    (await join()).node.run(taskOf(), PROGRAM, NEVER).catch(() => {});
    await rejects((await join()).node.run(taskOf(), PROGRAM, NEVER), /too often/);
  });

  it("does not count answers against the rate, and has a node forget its oldest program", async () => {
    await open({ messages: only(15) });
    const { node, say, heard } = await join();
    for (let task = 0; task <= 64; task++) {
      const running = node.run(taskOf({ program: task + 1 }), PROGRAM, NEVER);
      say({ ...RESULT, task });
      await running;
    }
    const { id } = await until("it is told", () => heard.find(({ type }) => type === "unload"));
    expect(id).to.equal(taskOf().programId);
  });
});
