import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import {
  announceBlock,
  contentCid,
  fetchBlock,
  httpBlockSource,
  ProviderBook,
  parseCid,
} from "@conun/sdk/internal/storage";
import { expect } from "chai";
import { countedService, libraryIn, originCopies, programOf, publishJob } from "../../../bench/scale/origin.ts";
import { peerUrl, scopeOfService } from "../../src/runtime/storage-peers.ts";
import { BlockServer, UploadLimit } from "../../src/runtime/storage-server.ts";

const MIB = 2 ** 20;

describe("large programs", () => {
  let [folder, stop, program, blocks] = [];
  before(async () => {
    program = await programOf(5 * MIB);
    blocks = await Promise.all([0, 1, 2, 3, 4].map((i) => contentCid(program.subarray(i * MIB, (i + 1) * MIB))));
  });
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "conun-sharing-"));
    stop = new AbortController();
  });
  afterEach(async () => {
    stop.abort();
    await rm(folder, { recursive: true });
  });

  async function fetchAs(name, job, config) {
    const parts = await libraryIn(join(folder, name), stop.signal, config).parts(job, stop.signal);
    expect(program.equals(parts.program)).to.equal(true);
  }
  async function serve(answer) {
    const server = createServer(answer);
    await once(server.listen(0, "127.0.0.1"), "listening");
    stop.signal.addEventListener("abort", () => server.close().closeAllConnections());
    return server.address().port;
  }

  it("leave the origin about once, compressed, however many workers start together", async () => {
    const { copies, wireRatio } = await originCopies({ workers: 5, megabytes: 6 });
    expect(copies).to.be.within(1, 2);
    expect(wireRatio).to.be.below(0.6);
  });

  it("come from all mirrors, and a worker that does not share announces nothing", async () => {
    await using first = await countedService();
    await using second = await countedService();
    await second.storage.put(program);
    const job = await publishJob(program, first.storage, [first.url, second.url]);
    await fetchAs("a", job, { storage: { share: false } });
    for (const { sent } of [first, second]) expect(sent.blockBytes).to.be.within(2 * MIB, 3.1 * MIB);
    expect(await announceBlock(first.url, blocks[0], 2000, stop.signal)).to.deep.equal([]);
  });

  it("come from the origin where peers lie, inflate without end or hang up", async () => {
    await using origin = await countedService();
    const job = await publishJob(program, origin.storage, [origin.url]);
    const answers = [
      (response) => response.end(Buffer.alloc(MIB)),
      (response) => response.writeHead(200, { "content-encoding": "gzip" }).end(gzipSync(Buffer.alloc(8 * MIB))),
      (response) => response.writeHead(200).write("half", () => response.destroy()),
    ];
    const asked = new Set();
    for (const [i, answer] of answers.entries()) {
      const port = await serve((_, response) => asked.add(i) && answer(response));
      await announceBlock(origin.url, blocks[i], port, stop.signal);
    }
    await fetchAs("a", job);
    expect(asked.size).to.equal(3);
    expect(origin.sent.blockBytes).to.be.at.least(program.length);
  });

  it("come from a gateway that knows no peers and no compression", async () => {
    await using origin = await countedService();
    const port = await serve(async ({ url }, response) => {
      if (!url.startsWith("/ipfs/")) return response.writeHead(404).end();
      response.end(await (await fetch(`${origin.url}${url}`)).bytes());
    });
    await fetchAs("a", await publishJob(program, origin.storage, [`http://127.0.0.1:${port}`]));
  });

  it("go uncompressed to a client that does not accept gzip", async () => {
    await using origin = await countedService();
    await origin.storage.put(program);
    const encodingFor = async (accepted) => {
      const headers = { "accept-encoding": accepted };
      const response = await fetch(`${origin.url}/ipfs/${blocks[0]}?format=raw`, { headers });
      expect(program.subarray(0, MIB).equals(await response.bytes())).to.equal(true);
      return response.headers.get("content-encoding");
    };
    for (const accepted of ["identity", "br", "gzip;q=0"]) expect(await encodingFor(accepted)).to.equal(null);
    for (const accepted of ["br, gzip", "gzip;q=0.5"]) expect(await encodingFor(accepted)).to.equal("gzip");
  });

  it("may take longer than the time-out for a block, as long as bytes keep coming", async () => {
    const port = await serve(async (_, response) => {
      for (let at = 0; at < MIB; at += MIB / 16) await sleep(50, response.write(program.subarray(at, at + MIB / 16)));
      response.end();
    });
    const sources = [httpBlockSource({ url: `http://127.0.0.1:${port}` })];
    const outcomes = [true, false].map((allowsSlow) =>
      fetchBlock(parseCid(blocks[0]), sources, { book: new ProviderBook(), timeout: 700, allowsSlow }).then(
        ({ length }) => length,
        ({ code }) => code,
      ),
    );
    expect(await Promise.all(outcomes)).to.deep.equal([MIB, "STORAGE_TIMEOUT"]);
  });

  it("are served by a worker only as offered, eight times at most, and within its upload limit", async () => {
    const block = Buffer.from("block");
    const upload = new UploadLimit(1);
    const server = new BlockServer({ host: "127.0.0.1", read: async () => block, upload });
    stop.signal.addEventListener("abort", () => server.close());
    for (const cid of blocks.slice(0, 2)) server.offer(cid, Promise.resolve(block));
    const statusOf = async (path) => {
      const response = await fetch(`http://127.0.0.1:${await server.port()}/${path}`);
      await response.bytes();
      return response.status;
    };
    for (const path of [`ipfs/${blocks[2]}?format=raw`, "v0/status", ""]) expect(await statusOf(path)).to.equal(404);
    const statuses = [];
    for (let i = 0; i < 9; i++) statuses.push(await statusOf(`ipfs/${blocks[0]}?format=raw`));
    expect(statuses).to.deep.equal([...Array(8).fill(200), 404]);
    upload.reserve(10 * MIB);
    expect(await statusOf(`ipfs/${blocks[1]}?format=raw`)).to.equal(404);
  });

  // These addresses are only classified; nothing connects to them.
  it("are never asked of a private address that a service outside that network names", () => {
    const allowed = (service, isConfigured = false) =>
      ["203.0.113.7", "192.168.0.7", "::ffff:10.0.0.7", "127.0.0.1", "169.254.0.7", "fe80::7", "0.0.0.0", "a.example"]
        .filter((host) => peerUrl({ host, port: 4000 }, scopeOfService(service, isConfigured)) !== undefined)
        .join(" ");
    expect(allowed("https://storage.example")).to.equal("203.0.113.7");
    expect(allowed("http://203.0.113.1", true)).to.equal("203.0.113.7");
    expect(allowed("http://127.0.0.1:8550")).to.equal("203.0.113.7 127.0.0.1");
    expect(allowed("http://192.168.0.1")).to.equal("203.0.113.7 192.168.0.7 ::ffff:10.0.0.7");
    expect(allowed("https://storage.example", true)).to.equal("203.0.113.7 192.168.0.7 ::ffff:10.0.0.7");
    expect(allowed("http://169.254.0.1")).to.equal("203.0.113.7");
    expect(peerUrl({ host: "203.0.113.7", port: 25 }, "public")).to.equal(undefined);
  });
});
