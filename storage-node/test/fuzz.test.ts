import { outputsHead, readFile, storedRoot } from "@conun/sdk/internal/storage";
import {
  bundleTree,
  decodeInputsChunk,
  decodeInputsIndex,
  decodeJobManifest,
  decodeOutputsBundle,
  encodeInputsChunk,
  encodeJobManifest,
  encodeOutputsBundle,
  httpStorage,
  isStorageErrorCode,
  parseManifestUri,
  StorageError,
} from "@conun/sdk/storage";
import { toHex } from "@conun/vm";
import { expect } from "chai";
import * as fc from "fast-check";
import { decodeOutputsHead } from "../../sdk/src/storage/outputs/head.ts";
import { Bench, failsWith, noise } from "../../sdk/test/storage/helpers.ts";
import { Dag } from "./dags.ts";

const CID = "bafkreihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku";
const HASH = `0x${"1a".repeat(32)}`;
const STORED = { cid: CID, size: 0 };
const MANIFEST = {
  ...{ kind: "conun/job", version: 3, name: "n", description: "d" },
  ...{ program: STORED, inputs: STORED, outputs: { mediaType: "text/plain" } },
};
const INDEX = { kind: "conun/inputs", version: 1, taskCount: 1, chunkTasks: 1, chunks: [{ ...STORED, root: HASH }] };
const BUNDLE = encodeOutputsBundle({
  firstTask: 0,
  results: [5, 0, 40].map((length) => ({ kind: "halted", code: 0, steps: 5n, output: noise(length, 1) })),
});

const json = (value) => new TextEncoder().encode(JSON.stringify(value));

/** Valid bytes with a few of them overwritten, inserted or removed. */
function damaged(valid) {
  const piece = fc.oneof(
    fc.uint8Array({ maxLength: 3 }),
    fc.constantFrom([255, 255, 255, 255], [0, 0, 0, 0], [1], [2]),
  );
  const edit = fc.tuple(fc.nat(valid.length), piece, fc.option(fc.nat(30), { freq: 2 }));
  return fc.array(edit, { minLength: 1, maxLength: 3 }).map((edits) => {
    const bytes = [...valid];
    for (const [at, put, removed] of edits) bytes.splice(at, removed ?? put.length, ...put);
    return Uint8Array.from(bytes);
  });
}

const edge = fc.constantFrom(
  0,
  -1,
  2,
  0.5,
  2 ** 31,
  2 ** 32,
  2 ** 52,
  2 ** 53 - 1,
  1e308,
  "",
  "\0",
  "\ud800",
  CID,
  null,
);

/** A valid JSON value with one part replaced. */
function altered(valid) {
  const anything = fc.oneof({ arbitrary: edge, weight: 3 }, fc.jsonValue({ maxDepth: 2 }));
  if (typeof valid !== "object") return anything;
  const withPart = (key) => (part) => Object.assign(structuredClone(valid), { [key]: part });
  return fc.oneof(anything, ...Object.keys(valid).map((key) => altered(valid[key]).map(withPart(key))));
}

const bodiesOf = (valid) => fc.oneof({ arbitrary: altered(valid).map(json), weight: 3 }, damaged(json(valid)));

/** The result, or undefined after a StorageError. Any other error fails the test. */
async function typed(parse) {
  try {
    return await parse();
  } catch (error) {
    if (!(error instanceof StorageError)) throw error;
    expect(error.message.length).to.be.below(1000);
    return undefined;
  }
}

describe("storage fuzzing: parsers", () => {
  const uri = new TextEncoder().encode(`${CID} http://storage.example /dns4/storage.example/tcp/1`);
  const parsers = {
    "job manifests": [decodeJobManifest, bodiesOf(MANIFEST)],
    "inputs' indexes": [decodeInputsIndex, bodiesOf(INDEX)],
    "input chunks": [decodeInputsChunk, damaged(encodeInputsChunk([noise(9, 1), noise(0, 2), noise(4, 3)]))],
    "manifest URIs": [(bytes) => parseManifestUri(new TextDecoder().decode(bytes)), damaged(uri)],
  };
  for (const [name, [parse, inputs]] of Object.entries(parsers)) {
    it(`throw only storage errors for ${name}`, async () => {
      await fc.assert(
        fc.property(inputs, async (bytes) => void (await typed(() => parse(bytes)))),
        { numRuns: 400 },
      );
    });
  }

  it("throw only storage errors for bundle summaries", async () => {
    const heads = damaged(await outputsHead(BUNDLE));
    await fc.assert(fc.property(heads, async (bytes) => void (await typed(() => decodeOutputsHead(bytes)))));
  });

  it("agree on a bundle in memory and in storage, which is read at most twice", async () => {
    const agree = async (bytes) => {
      let read = 0;
      const part = async (offset, length) => {
        read += length;
        return bytes.subarray(offset, offset + length);
      };
      const whole = await typed(() => decodeOutputsBundle(bytes));
      const root = whole?.results.length > 0 ? toHex(bundleTree(whole).root) : undefined;
      expect(await typed(() => storedRoot(bytes.length, part))).to.equal(root);
      expect(read).to.be.at.most(24 + 2 * bytes.length);
    };
    await fc.assert(fc.property(damaged(BUNDLE), agree), { numRuns: 500 });
  });

  it("read a file with a damaged root in a few blocks, or refuse it", async () => {
    const dag = new Dag();
    const leaf = await dag.leaf(noise(7, 1));
    const { cid } = await dag.node([leaf, await dag.node([leaf, leaf]), leaf], noise(3, 2));
    const isBounded = async (root) => {
      let fetched = 0;
      const get = async (wanted) => (fetched++ === 0 ? root : (dag.blocks.get(`${wanted}`) ?? noise(7, 3)));
      await typed(() => readFile(`${cid}`, get));
      expect(fetched).to.be.at.most(6);
    };
    await fc.assert(fc.property(damaged(dag.blocks.get(`${cid}`)), isBounded), { numRuns: 400 });
  });

  it("stop at the first of many bad entries, and parse no JSON with millions of values", async () => {
    const decode = async (chunks) => decodeInputsIndex(json({ ...INDEX, chunks }));
    const { cause } = await failsWith("STORAGE_CORRUPT", decode(Array(100_000).fill({})));
    expect(cause.issues.length).to.be.below(5);
    await failsWith("STORAGE_TOO_LARGE", decode(Array(600_000).fill({})));
    const long = await failsWith(
      "STORAGE_CORRUPT",
      decode([{ ...INDEX.chunks[0], cid: `Qm${"z".repeat(1_000_000)}` }]),
    );
    expect(long.message).to.include("chunks[0].cid");
  });
});

describe("storage fuzzing: request bodies", () => {
  const bench = new Bench();
  const warnings = [];
  const stored = {};
  let url = "";
  before(async () => {
    const logger = { debug() {}, info() {}, warn: (message, { error }) => warnings.push(`${message}: ${error}`) };
    ({ url } = await bench.service({ keeper: true, logger }));
    stored.bundle = (await httpStorage({ url }).put(BUNDLE)).cid;
    stored.manifest = (await httpStorage({ url }).put(encodeJobManifest(MANIFEST))).cid;
  });
  after(() => bench.clean());

  const domain = { chainId: 1, market: `0x${"2b".repeat(20)}` };
  const sizes = { taskCount: 3, batchSize: 3, outputBytes: 50, ends: 4e9, until: 4e9 };
  const routes = {
    // The content is here, so no provider is contacted.
    pins: () => ["PUT", `pins/${stored.bundle}`, { until: 4e9, timeout: 1000, providers: [] }],
    jobs: () => ["PUT", `jobs/${HASH}`, { ...domain, ...sizes, manifest: stored.manifest }],
    receipts: () => ["PUT", `receipts/${HASH}/0/${stored.bundle}`, domain],
    inputs: () => {
      const tasks = { taskCount: 2, chunkTasks: 2, firstTask: 0, seeding: "derived", args: ["p"] };
      return [
        "POST",
        "inputs",
        {
          ...tasks,
          bundles: [stored.bundle],
          inputs: [
            [0, 1],
            [1, 2],
          ],
        },
      ];
    },
  };
  for (const [name, route] of Object.entries(routes)) {
    it(`of /v0/${name} are accepted or get a typed 4xx error`, async () => {
      const [method, path, valid] = route();
      const send = (body) => fetch(`${url}/v0/${path}`, { method, body });
      expect((await send(json(valid))).ok).to.equal(true);
      const isTyped = async (body) => {
        const response = await send(body);
        const { error } = await response.json();
        expect(response.status, error?.message).to.be.below(500);
        expect(response.ok || isStorageErrorCode(error.code)).to.equal(true);
        expect(warnings).to.deep.equal([]);
      };
      await fc.assert(fc.property(bodiesOf(valid), isTyped), { numRuns: name === "inputs" ? 250 : 80 });
    });
  }
});
