import { buffer } from "node:stream/consumers";
import { PROTOCOL_HEADERS } from "@conun/sdk/internal";
import type { OutputsBundle } from "@conun/sdk/internal/storage";
import {
  bundleTree,
  contentCid,
  encodeInputsIndex,
  encodeOutputsBundle,
  fetchReceipt,
  findKept,
  httpStorage,
  publishJobManifest,
} from "@conun/sdk/storage";
import { createStorageService } from "@conun/storage-node";
import { type Hex, toHex } from "@conun/vm";
import { expect } from "chai";
import { id, Wallet } from "ethers";
import { jobManifest } from "../../sdk/src/storage/codec/manifest.ts";
import { streamObject } from "../../sdk/src/storage/read/stream.ts";
import { memberDigest } from "../../sdk/src/storage/service/member-proof.ts";
import { openStorages } from "../../sdk/src/storage/storages.ts";
import { Bench, failsWith, noise } from "../../sdk/test/storage/helpers.ts";
import { until } from "../../test/lib/until.ts";
import { KEEPER, TestGroup, type TestMember } from "./group.ts";

const PLACE = { chainId: 31_337, market: `0x${"2b".repeat(20)}`, jobId: `0x${"1a".repeat(32)}` } as const;
const DAY = 86_400;
const seconds = (): number => Math.floor(Date.now() / 1000);

async function outputsOf(seed: number) {
  const bundle: OutputsBundle = {
    firstTask: 0,
    results: [{ kind: "halted", code: 0, steps: 5n, output: noise(10, seed) }],
  };
  const bytes = encodeOutputsBundle(bundle);
  const [cid, resultRoot] = [await contentCid(bytes), toHex(bundleTree(bundle).root)];
  return { bytes, wanted: { ...PLACE, batch: 0n, keeper: KEEPER.address as Hex, cid, resultRoot } };
}

/** Offers entries to a member as another one would. */
async function offer(to: TestMember, signer: Wallet, entries: unknown[], signed: object = {}) {
  const body = Buffer.from(JSON.stringify({ entries }));
  const request = { to: to.account, name: "offer", time: seconds(), body, ...signed };
  const signature = signer.signingKey.sign(memberDigest(request)).serialized;
  const headers = { ...PROTOCOL_HEADERS, "x-conun-time": `${request.time}`, "x-conun-signature": signature };
  const response = await fetch(`${to.url}/v0/group/offer`, { method: "POST", headers, body });
  return response.ok ? (await response.json()).answers : response.status;
}

describe("a group of storage services", function () {
  this.timeout(120_000);
  const [group, bench] = [new TestGroup(), new Bench()];
  let a: TestMember;
  let b: TestMember;
  before(async () => {
    [a, b] = await group.add(5);
  });
  after(() => Promise.all([group.close(), bench.clean()]));
  const without = async (cid: string): Promise<TestMember> => {
    const holders = await group.holders(cid);
    return group.members.find((member) => !holders.includes(member)) as TestMember;
  };

  it("keeps three copies, and serves them at every member without making more", async () => {
    const bytes = noise(2 * 2 ** 20 + 9, 1);
    const { cid } = await a.client.put(bytes);
    await group.copied([cid], 3);
    const other = await without(cid);
    expect(Buffer.compare(await other.client.get(cid), bytes)).to.equal(0);
    const streamed = await buffer(streamObject({ cid, size: bytes.length }, other.client, { offset: 7 }));
    expect(streamed.compare(bytes.subarray(7))).to.equal(0);
    const part = await fetch(`${other.url}/ipfs/${cid}`, { headers: { range: "bytes=-4" } });
    expect(new Uint8Array(await part.arrayBuffer())).to.deep.equal(bytes.slice(-4));
    const cached = await fetch(`${other.url}/ipfs/${cid}`, { headers: { "cache-control": "only-if-cached" } });
    expect([cached.status, await other.client.has(cid)]).to.deep.equal([412, false]);
    await failsWith("STORAGE_NOT_FOUND", other.client.get(await contentCid(noise(5, 2))));
  });

  it("names three members for a manifest URI, and nothing but HTTP", async () => {
    const addresses = await a.client.addresses();
    expect([addresses[0], new Set(addresses).size, a.service?.multiaddrs]).to.deep.equal([a.url, 3, []]);
    expect(group.members.map(({ url }) => url)).to.include.members(addresses);
  });

  it("prolongs all copies of what is pinned again at any member, for 120 days at most", async () => {
    const { cid } = await a.client.put(noise(10, 3), { until: seconds() + DAY });
    await group.copied([cid], 3);
    const pin = await (await without(cid)).client.pin(cid);
    expect(pin.until).to.be.closeTo(seconds() + 120 * DAY, 600);
    await until("three more have the time", async () => {
      const told = group.members.map(async ({ url }) => (await fetch(`${url}/v0/objects/${cid}`)).json());
      return (await Promise.all(told)).filter((one) => one.pin?.until === pin.until).length >= 4;
    });
  });

  it("signs a receipt at any member when a second one has bundle and root, and finds it by that root", async () => {
    const { bytes, wanted } = await outputsOf(1);
    await failsWith("STORAGE_NOT_FOUND", fetchReceipt(b.url, wanted));
    await a.client.put(bytes);
    await fetchReceipt(b.url, wanted);
    const knowing = group.members.map(({ url }) => fetch(`${url}/v0/group/results/${wanted.resultRoot}`));
    expect((await Promise.all(knowing)).filter(({ ok }) => ok).length).to.be.at.least(2);
    for (const { url } of group.members) expect(await findKept(url, wanted.resultRoot)).to.equal(wanted.cid);
  });

  it("takes no wrong bytes and no wrong root from a member", async () => {
    const { bytes, wanted } = await outputsOf(2);
    const { cid } = await a.client.put(bytes);
    await group.copied([cid], 3);
    const [other, [honest, ...liars]] = [await without(cid), await group.holders(cid)];
    try {
      for (const liar of liars) liar.fault = "forging";
      expect(await other.client.get(cid)).to.deep.equal(bytes);
      if (honest) honest.fault = "forging";
      await failsWith("STORAGE_UNREACHABLE", other.client.pin(cid));
    } finally {
      for (const member of group.members) member.fault = undefined;
    }
    const entry = { kind: "pin", cid, size: bytes.length, until: seconds() + DAY };
    const signed = (root: string) => [{ ...entry, receipt: { root, until: entry.until } }];
    const answered = (root: string) =>
      until("it has decided", async () =>
        (await offer(other, a.wallet, signed(root))).find((one: string) => one !== "coming"),
      );
    expect(await answered(PLACE.jobId)).to.equal("refused");
    expect(await answered(wanted.resultRoot)).to.equal("held");
  });

  it("listens to no stranger, and to no signature that was made for something else", async () => {
    expect(await offer(a, b.wallet, [])).to.deep.equal([]);
    expect(await offer(a, new Wallet(id("stranger")), [])).to.equal(401);
    for (const other of [{ to: b.account }, { name: "compare" }, { time: seconds() - 3600 }, { body: noise(1, 1) }]) {
      expect(await offer(a, b.wallet, [], other)).to.equal(401);
    }
    const compare = (headers = {}) => fetch(`${a.url}/v0/group/compare`, { method: "POST", headers, body: "{}" });
    expect((await compare(PROTOCOL_HEADERS)).status).to.equal(401);
    expect((await (await compare()).json()).error.message).to.include("Upgrade CONUN on this machine");
    expect(await offer(a, b.wallet, [{ kind: "pin", cid: "none", size: 1, until: null }])).to.equal(400);
  });

  it("lets nobody unpin, enter a job, or have it ask a place that is no member", async () => {
    const { cid } = await a.client.put(noise(10, 4));
    await failsWith("STORAGE_DENIED", a.client.unpin(cid));
    expect((await fetch(`${a.url}/v0/jobs/${PLACE.jobId}`, { method: "PUT", body: "{}" })).status).to.equal(401);
    const outside = await bench.service();
    const there = await outside.storage.put(noise(10, 5));
    await failsWith("STORAGE_NOT_FOUND", a.client.pin(there.cid, { providers: await outside.storage.addresses() }));
  });

  it("stands in for a member to which a requester writes, and for no other service", async () => {
    const outside = await bench.service();
    const { url } = outside;
    await Promise.all([outside.stop(), a.stop()]);
    const storage = openStorages([a.url, url, b.url])?.storage;
    const { cid = "" } = (await storage?.put(noise(10, 6))) ?? {};
    expect([await b.client.has(cid), (await storage?.addresses())?.[0]]).to.deep.equal([true, b.url]);
    await failsWith("STORAGE_UNREACHABLE", Promise.resolve(openStorages([url, b.url])?.storage.put(noise(10, 6))));
  });
});

describe("a group of storage services, each time another", function () {
  this.timeout(120_000);
  let group: TestGroup;
  afterEach(() => group.close());

  it("signs beside a silent member, and alone where nobody else can take a copy", async () => {
    group = new TestGroup();
    const [a, b, c] = await group.add(3);
    b.fault = "silent";
    for (const seed of [1, 2, 3]) {
      const { bytes, wanted } = await outputsOf(seed);
      await a.client.put(bytes);
      await fetchReceipt(a.url, wanted);
      expect(await c.client.has(wanted.cid)).to.equal(true);
    }
    expect(a.status.loneReceipts).to.equal(0);
    b.fault = undefined;
    await Promise.all([b.stop(), c.stop()]);
    const { bytes, wanted } = await outputsOf(4);
    await a.client.put(bytes);
    await fetchReceipt(a.url, wanted);
    expect(a.status.loneReceipts).to.equal(1);
  });

  it("signs nothing alone because it is stopped while it waits for a second copy", async () => {
    group = new TestGroup();
    const [a, b] = await group.add(2);
    const { bytes, wanted } = await outputsOf(1);
    b.fault = "silent";
    await a.client.put(bytes);
    const refused = failsWith("STORAGE_UNREACHABLE", fetchReceipt(a.url, wanted));
    await until("it is about to sign", async () => (await fetch(`${a.url}/v0/group/results/${wanted.resultRoot}`)).ok);
    await Promise.all([refused, a.stop()]);
  });

  it("takes what a member offers whom it had given up for away", async () => {
    group = new TestGroup();
    const [a, b] = await group.add(2, { group: { copies: 1 } });
    const { cid, size } = await b.client.put(noise(10, 7));
    await a.burn();
    const { target } = b;
    // It is asked for all but blocks in vain.
    b.onAsked = (line) => {
      b.target = line.startsWith("GET /v0/group/blocks/") ? target : "";
    };
    await a.start();
    await until("it is given up", () => a.status.members.some(({ away }) => away));
    const answers = () => offer(a, b.wallet, [{ kind: "pin", cid, size, until: null }]);
    expect(
      await until("it has decided", async () => (await answers()).find((one: string) => one !== "coming")),
    ).to.equal("held");
  });

  it("with a token tells every member of jobs and of the outputs that were taken for them", async () => {
    const operator = new Wallet(id("operator"));
    const assignments = async () => ({ operator: operator.address as Hex, turn: 0, committed: true });
    group = new TestGroup({ token: "secret", assignments, group: { copies: 2 } });
    const [a, b, c] = await group.add(3);
    const program = await a.client.put(noise(10, 1));
    const chunks = [{ ...program, root: PLACE.jobId }];
    const inputs = await a.client.put(
      encodeInputsIndex({ kind: "conun/inputs", version: 1, taskCount: 1, chunkTasks: 1, chunks }),
    );
    const text = { name: "", description: "", outputs: { mediaType: "text/plain" } };
    const layer = await a.client.put(noise(2 ** 20 + 1, 2));
    const manifest = jobManifest({ ...text, program, inputs, blobs: [layer] });
    const { cid } = await publishJobManifest(manifest, a.client);
    const times = { ends: seconds() + 200 * DAY, until: seconds() + 201 * DAY };
    await a.client.expectOutputs({ ...PLACE, manifest: cid, ...times, taskCount: 1, batchSize: 1, outputBytes: 10 });
    for (const { client } of [b, c]) await until("the job is known", () => client.takesOutputs(PLACE.jobId));
    await group.copied([cid, program.cid, inputs.cid, layer.cid], 2);
    expect(await a.client.pin(layer.cid, { until: 1 })).to.include({ until: times.until });
    const { bytes, wanted } = await outputsOf(1);
    await httpStorage({ url: b.url }).pushOutputs(bytes, { ...PLACE, batch: 0, slot: 0, turn: 0, signer: operator });
    await group.copied([wanted.cid], 2);
    await a.burn();
    await a.start();
    await until("the burned one signs", () => fetchReceipt(a.url, wanted).catch(() => false));
    expect(await a.client.pin(wanted.cid, { until: 1 })).to.include({ until: times.until });
  });

  it("lets pages of its members store, and no others", async () => {
    group = new TestGroup();
    // The same proxy, under a name that pages of this machine do not have.
    const page = (await group.enlist()).url.replace("127.0.0.1", "[::ffff:127.0.0.1]");
    const members = () => [...group.list.slice(1), { account: PLACE.market, url: page }];
    const [a] = await group.add(1, { group: { members } });
    const stores = async (origin: string) =>
      (await fetch(`${a.url}/v0/objects`, { method: "POST", body: "x", headers: { origin } })).status;
    expect([await stores(new URL(page).origin), await stores("https://other.example")]).to.deep.equal([201, 401]);
  });

  it("does not start with a key that is not its own, without a keeper's key, or with no copies", async () => {
    group = new TestGroup();
    const wallet = new Wallet(id("one"));
    const right = {
      self: wallet.address as Hex,
      members: () => [],
      sign: (digest: Hex) => wallet.signingKey.sign(digest).serialized,
    };
    const start = async (changes: object, keeper = false) => {
      const service = createStorageService({ dataDir: null, keeper, group: { ...right, ...changes } });
      await service.start().finally(() => service.stop());
    };
    await start({});
    for (const wrong of [{ self: KEEPER.address }, { sign: undefined }, { keeperKey: "0x12" }, { copies: 0 }]) {
      await failsWith("STORAGE_BAD_INPUT", start(wrong));
    }
    await failsWith("STORAGE_BAD_INPUT", start({}, true));
  });
});
