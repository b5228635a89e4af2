import { rejects } from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { useInvitation } from "@conun/sdk/internal";
import { announce } from "@conun/sdk/internal/pools";
import { containerProgramId, encodeContainerProgram } from "@conun/sdk/runtimes";
import { contentCid } from "@conun/sdk/storage";
import { expect } from "chai";
import { countedService, libraryIn, publishJob } from "../../../bench/scale/origin.ts";
import { withdrawInvitation } from "../../../sdk/src/http/invitations.ts";
import { imageConfig } from "../../../sdk/src/node/containers/layout.ts";
import { encryptBlob } from "../../../sdk/src/private/blobs.ts";
import { containerBench, layerOf, MIB } from "../../../sdk/test/support/containers.ts";
import { until } from "../../../test/lib/until.ts";
import { PeerPace } from "../../src/runtime/storage-pace.ts";
import { BlockServer, UploadLimit } from "../../src/runtime/storage-server.ts";
import { fetchWithKey } from "../../src/runtime/storage-tls.ts";

describe("images on a closed network", function () {
  this.timeout(120_000);
  const SECRET = "patient 17";
  const KEY = "1".repeat(64);
  const stop = new AbortController();
  const { signal } = stop;
  let bench: Awaited<ReturnType<typeof containerBench>>;
  let origin: Awaited<ReturnType<typeof countedService>>;

  async function openOrigin() {
    origin = await countedService();
    const url = useInvitation(`${origin.url}/invite/${"s".repeat(43)}`);
    signal.addEventListener("abort", () => withdrawInvitation([url]));
  }
  before(async () => {
    bench = await containerBench();
    await openOrigin();
  });
  after(async () => {
    stop.abort();
    await origin[Symbol.asyncDispose]();
    await bench.close();
  });

  async function store({ open, ...blob }, key) {
    const { cid, size } = await origin.storage.put(key ? encryptBlob({ key, size: blob.size }, open()) : open());
    return { ...blob, stored: { cid, size }, key };
  }
  const randomLayer = async (mebibytes) => store(await layerOf("random", randomBytes(mebibytes * MIB)));
  async function jobOf(layers) {
    const digests = layers.map(({ digest }) => digest);
    const config = await store(imageConfig(digests, {}));
    const program = encodeContainerProgram({ ...(await bench.program()), config, layers });
    const job = await publishJob(program, origin.storage, [origin.url]);
    return { ...job, spec: { ...job.spec, programId: containerProgramId(program) } };
  }
  const worker = async (name, storage = {}, life = signal) =>
    libraryIn(join(bench.folder, name), life, { storage }, [await bench.open(`${name}/containers`)]);
  /** The MiB that storage sends while the workers load a job. */
  async function sentFor(job, ...workers) {
    const before = origin.sent.blockBytes;
    for (const material of await Promise.all(workers.map((one) => one.material(job, signal))))
      material[Symbol.dispose]();
    return Math.round((origin.sent.blockBytes - before) / MIB);
  }
  const holdersOf = async ({ stored }, own = { key: KEY }) =>
    announce(origin.url, await contentCid(randomBytes(9)), { port: 2000, file: stored.cid, ...own }, signal);
  function cacheOf(name) {
    const folder = join(bench.folder, name, "containers", "blocks");
    return Buffer.concat(readdirSync(folder).map((file) => readFileSync(join(folder, file))));
  }
  async function listen(onSocket) {
    const server = createServer((socket) => onSocket(socket.on("error", () => undefined)));
    await once(server.listen({ port: 0, host: "127.0.0.1", signal }), "listening");
    return server;
  }

  it("leave storage once, reach a late worker from a restarted one, and stay encrypted", async () => {
    const layers = [
      await randomLayer(3),
      await store(await layerOf("data", Buffer.alloc(3 * MIB, SECRET)), `0x${KEY}`),
    ];
    const job = await jobOf(layers);
    const night = new AbortController();
    const early = await Promise.all(["a", "b", "c"].map((name) => worker(name, {}, night.signal)));
    expect(await sentFor(job, ...early)).to.be.within(6, 12);
    night.abort();
    expect(cacheOf("a").length).to.be.above(6 * MIB);
    expect(cacheOf("a").includes(SECRET)).to.equal(false);

    // Another validator has the image, but knows of no download.
    await using first = origin;
    await openOrigin();
    for (const { stored } of layers) await origin.storage.put(await first.storage.get(stored.cid));
    const next = await jobOf(layers);
    const free = await listen(() => undefined);
    const { port } = free.address();
    await once(free.close(), "close");
    const restarted = await worker("a", { share_port: port });
    expect(await sentFor(next, restarted)).to.equal(0);
    await until("it offers the image", async () => (await holdersOf(layers[1])).some((one) => one.port === port));
    expect(await holdersOf(layers[1], {})).to.deep.equal([]);
    const late = await worker("late");
    expect(await sentFor(next, late)).to.be.below(6);

    const alone = await worker("b", { share: false });
    expect(await sentFor(await jobOf([await randomLayer(1), ...layers]), alone)).to.equal(1);
  });

  it("load within the disk limit although peers lie, hang up or never answer, or the port is taken", async () => {
    const layer = await randomLayer(5);
    const asked = new Set();
    const silent = await listen((socket) => asked.add("silent") && socket.resume());
    const dead = await listen((socket) => asked.add("dead") && socket.destroy());
    const liar = serverOf(() => asked.add("liar") && randomBytes(MIB));
    const content = await origin.storage.get(layer.stored.cid);
    const peers = [silent.address(), dead.address(), { port: await liar.port() }];
    for (const [i, { port }] of peers.entries()) {
      const cid = await contentCid(content.subarray(i * MIB, (i + 1) * MIB));
      liar.offer(cid);
      await announce(origin.url, cid, { port, key: liar.key }, signal);
    }
    const job = await jobOf([layer]);
    expect(await sentFor(job, await worker("small", { share_gib: 2 / 1024 }))).to.equal(5);
    expect([...asked]).to.have.members(["silent", "dead", "liar"]);
    expect(cacheOf("small").length).to.be.at.most(2 * MIB);
    expect(await sentFor(job, await worker("taken", { share_port: dead.address().port }))).to.equal(5);
  });

  function serverOf(read) {
    const server = new BlockServer({ host: "127.0.0.1", hasKey: true, read, upload: new UploadLimit(100) });
    signal.addEventListener("abort", () => server.close());
    return server;
  }

  it("go only to those who have the key, and neither a block nor its CID is visible on the way", async () => {
    const cid = await contentCid(Buffer.from(SECRET));
    const server = serverOf(() => Buffer.from(SECRET));
    server.offer(cid);
    const port = await server.port();
    let seen = "";
    const proxy = await listen((socket) => {
      const onward = connect(port, "127.0.0.1").on("error", () => socket.destroy());
      for (const side of [socket, onward]) side.on("data", (bytes) => (seen += bytes.toString("latin1")));
      socket.pipe(onward).pipe(socket);
    });
    const urlAt = (at) => `http://127.0.0.1:${at}/ipfs/${cid}?format=raw`;
    await rejects(fetch(urlAt(port)));
    await rejects(fetchWithKey(urlAt(port), KEY, signal));
    expect(await (await fetchWithKey(urlAt(proxy.address().port), server.key, signal)).text()).to.equal(SECRET);
    expect(seen).to.contain("conun").and.not.contain(SECRET).and.not.contain(cid);
  });

  it("are not asked of slow peers, unless storage is as slow, nor of any while most are unreachable", () => {
    const pace = new PeerPace();
    const chosen = (now) => pace.choose([{ name: "slow" }, { name: "new" }], now).map(({ name }) => name);
    pace.record("slow", { ms: 10_000, endedAt: 0, hasFailed: false });
    expect(chosen(199_000)).to.deep.equal(["new"]);
    expect(chosen(200_000)).to.deep.equal(["new", "slow"]);
    pace.recordOrigin(5_000);
    expect(chosen(0)).to.deep.equal(["new", "slow"]);
    for (let i = 0; i < 10; i++) pace.record(`${i}`, { ms: 3_000, endedAt: 0, hasFailed: true });
    expect(chosen(59_000)).to.deep.equal([]);
    expect(chosen(60_000)).to.deep.equal(["new", "slow"]);
    pace.record("slow", { ms: 20_000, endedAt: 60_000, hasFailed: true });
    expect(chosen(65_000)).to.deep.equal(["new", "slow"]);
  });
});
