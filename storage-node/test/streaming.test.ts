import { setImmediate as nextLoop } from "node:timers/promises";
import { openFile, outputsHead, readFile, storedRoot } from "@conun/sdk/internal/storage";
import { bundleTree, encodeOutputsBundle, fetchReceipt, httpStorage, leavesOf } from "@conun/sdk/storage";
import { toHex } from "@conun/vm";
import { concat } from "@conun/vm/internal";
import { expect } from "chai";
import * as fc from "fast-check";
import { decodeOutputsHead } from "../../sdk/src/storage/outputs/head.ts";
import { Bench, failsWith, noise } from "../../sdk/test/storage/helpers.ts";
import { Dag, MIB } from "./dags.ts";

const PLACE = { chainId: 31_337, market: `0x${"2b".repeat(20)}`, jobId: `0x${"1a".repeat(32)}`, batch: 0n } as const;

const bench = new Bench();
after(() => bench.clean());

const bundleOf = (lengths, seed = 1) => ({
  firstTask: 7,
  results: lengths.map((length, i) => ({ kind: "halted", code: i, steps: BigInt(i), output: noise(length, seed + i) })),
});
const usedBytes = async (url) => (await (await fetch(`${url}/v0/status`)).json()).bytes;

describe("storage: reading a file", () => {
  it("fetches blocks only as they are consumed", async () => {
    const dag = new Dag();
    const root = await dag.node(Array(600).fill(await dag.leaf(noise(MIB, 1))));
    const file = await openFile(`${root.cid}`, dag.get, { maxBytes: root.size });
    const parts = file.content()[Symbol.asyncIterator]();
    await parts.next();
    for (let i = 0; i < 20; i++) await nextLoop();
    expect(dag.fetched).to.have.length(1 + 4);
    await parts.next();
    expect(dag.fetched).to.have.length(1 + 5);
  });

  it("gives any range of any tree", async () => {
    const bytes = fc.uint8Array({ maxLength: 9 });
    const { tree } = fc.letrec((tie) => ({
      tree: fc.oneof(
        { maxDepth: 3 },
        bytes,
        fc.record({ data: bytes, below: fc.array(tie("tree"), { maxLength: 6 }) }),
      ),
    }));
    const flat = (one) => (one instanceof Uint8Array ? one : concat([one.data, ...one.below.map(flat)]));
    const ranges = fc.property(tree, fc.nat(60), fc.nat(200), async (shape, offset, length) => {
      const dag = new Dag();
      const build = async (one) =>
        one instanceof Uint8Array ? dag.leaf(one) : dag.node(await Promise.all(one.below.map(build)), one.data);
      const read = await readFile(`${(await build(shape)).cid}`, dag.get, { offset, length });
      expect([...read]).to.deep.equal([...flat(shape).subarray(offset, offset + length)]);
    });
    await fc.assert(ranges);
  });

  const shapes = {
    "nested too deeply": async (dag) => {
      let node = await dag.leaf(noise(5, 1));
      for (let i = 0; i < 40; i++) node = await dag.node([node]);
      return node;
    },
    "does not have the size": async (dag) => {
      const [short, long] = [await dag.leaf(noise(4, 1)), await dag.leaf(noise(6, 2))];
      return dag.node([short, long].map((leaf) => ({ ...leaf, size: 5 })));
    },
    "it is a symlink": async (dag) => dag.node([await dag.node([], noise(5, 1), "symlink")]),
  };
  for (const [cause, build] of Object.entries(shapes)) {
    it(`refuses to read or pin a file: ${cause}`, async () => {
      const [dag, { url }] = [new Dag(), await bench.service()];
      const cid = `${(await build(dag)).cid}`;
      expect((await failsWith("STORAGE_CORRUPT", readFile(cid, dag.get))).message).to.include(cause);
      await dag.upload(url);
      expect((await failsWith("STORAGE_CORRUPT", httpStorage({ url }).pin(cid))).message).to.include(cause);
    });
  }

  it("gives up on a million blocks of one byte", async () => {
    const dag = new Dag();
    const root = await dag.node(Array(1000).fill(await dag.node(Array(1000).fill(await dag.leaf(noise(1, 1))))));
    const error = await failsWith("STORAGE_CORRUPT", readFile(`${root.cid}`, dag.get));
    expect(error.message).to.include("too little content");
    expect(dag.fetched.length).to.be.below(5000);
  });
});

describe("storage service: a file that repeats its blocks", () => {
  it("is neither pinned, read nor signed for beyond the quota", async () => {
    const [dag, { url, keeper }] = [new Dag(), await bench.service({ quotaBytes: 16 * MIB, keeper: true })];
    const cid = `${(await dag.node(Array(600).fill(await dag.leaf(noise(MIB, 1))))).cid}`;
    await dag.upload(url);
    await failsWith("STORAGE_TOO_LARGE", httpStorage({ url }).pin(cid));
    await failsWith("STORAGE_TOO_LARGE", fetchReceipt(url, { ...PLACE, cid, keeper, resultRoot: PLACE.jobId }));
    for (const headers of [{}, { range: "bytes=0-9" }]) {
      expect((await fetch(`${url}/ipfs/${cid}`, { headers })).status).to.equal(413);
    }
  });

  it("counts with its whole size while it is pinned, also after a restart", async () => {
    const options = { dataDir: bench.folder(), quotaBytes: 16 * MIB };
    const first = await bench.service(options);
    const { cid } = await httpStorage({ url: first.url }).put(new Uint8Array(10 * MIB));
    await httpStorage({ url: first.url }).pin(cid);
    const used = await usedBytes(first.url);
    expect(used).to.be.within(10 * MIB, 10 * MIB + 1024);
    await first.stop();
    const { url, storage } = await bench.service(options);
    expect(await usedBytes(url)).to.equal(used);
    await failsWith("STORAGE_FULL", httpStorage({ url }).put(new Uint8Array(9 * MIB)));
    await failsWith("STORAGE_FULL", storage.put(new Uint8Array(9 * MIB)));
    await storage.unpin(cid);
    expect((await storage.put(new Uint8Array(9 * MIB))).size).to.equal(9 * MIB);
  });

  it("is read no further than its client", async () => {
    const [dag, { url, storage }] = [new Dag(), await bench.service()];
    const { cid } = await dag.node(Array(600).fill(await dag.leaf(noise(MIB, 1))));
    await dag.upload(url);
    let sent = 0;
    const open = storage.open.bind(storage);
    storage.open = async (...args) => {
      const file = await open(...args);
      async function* content(...range) {
        for await (const part of file.content(...range)) {
          sent += part.length;
          yield part;
        }
      }
      return { ...file, content };
    };
    const response = await fetch(`${url}/ipfs/${cid}`);
    expect(response.headers.get("content-length")).to.equal(`${600 * MIB}`);
    for (let i = 0; i < 60; i++) await (await fetch(`${url}/healthz`)).text();
    // What the sockets' buffers hold.
    expect(sent).to.be.within(MIB, 40 * MIB);
    await response.body?.cancel();
  });
});

describe("storage: hashing a stored bundle", () => {
  const cases = {
    "one empty output": [0],
    "outputs around 1 MiB": [MIB - 1, 1, MIB, 0, MIB + 1, 5],
    "one large output": [3 * MIB + 33],
    "exactly one group of results": Array(1024).fill(3),
    "one result more": Array(1025).fill(3),
    "several groups": Array.from({ length: 4400 }, (_, i) => i % 70),
  };
  for (const [name, lengths] of Object.entries(cases)) {
    it(`gives the roots of ${name}, reading at most 1 MiB at a time`, async () => {
      const bundle = bundleOf(lengths);
      const bytes = encodeOutputsBundle(bundle);
      const root = await storedRoot(bytes.length, async (offset, length) => {
        expect(length).to.be.at.most(MIB);
        return bytes.subarray(offset, offset + length);
      });
      expect(root).to.equal(toHex(bundleTree(bundle).root));
      const rootsOf = (leaves) => leaves.map(({ outputRoot }) => toHex(outputRoot));
      expect(rootsOf(decodeOutputsHead(await outputsHead(bytes)))).to.deep.equal(rootsOf(leavesOf(bundle)));
    });
  }

  it("signs for a small bundle while large ones are being hashed", async () => {
    const { url, keeper, storage } = await bench.service({ keeper: true });
    const bundles = [bundleOf([24 * MIB], 1), bundleOf([10], 2)];
    const wanted = [];
    for (const bundle of bundles) {
      const { cid } = await storage.put(encodeOutputsBundle(bundle));
      wanted.push({ ...PLACE, keeper, cid, resultRoot: toHex(bundleTree(bundle).root) });
    }
    const signed = [];
    await Promise.all([0, 0, 0, 1].map((i) => fetchReceipt(url, wanted[i]).then(() => signed.push(i))));
    expect(signed).to.deep.equal([1, 0, 0, 0]);
  });
});
