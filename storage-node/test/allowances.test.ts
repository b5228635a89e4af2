import { randomBytes } from "node:crypto";
import { payCode } from "@conun/contracts/internal/deploy";
import { type Conun, con } from "@conun/sdk";
import { claimMessage, escrowFor, FileService } from "@conun/sdk/internal/pools";
import { decodeInputsIndex } from "@conun/sdk/internal/storage";
import { getPayToken, PayLists } from "@conun/sdk/pay";
import { httpStorage } from "@conun/sdk/storage";
import { expect } from "chai";
import { fetchRoom } from "../../sdk/src/requester/submit/room.ts";
import { failsWith } from "../../sdk/test/storage/helpers.ts";
import type { TestWorker } from "../../sdk/test/support/bench.ts";
import { JOB } from "../../test/lib/long-runs.ts";
import { paymentsTo } from "../../test/lib/pay-lists.ts";
import { mixer, mixerInput } from "../../test/lib/programs.ts";
import { volume } from "../../test/lib/volume.ts";
import { Allowances } from "../src/funding/allowances.ts";
import { Ledger } from "../src/ledger.ts";
import { FUNDING_TABLES } from "../src/ledger-schema.ts";
import { Dag, MIB } from "./dags.ts";
import { FundedGroup } from "./funded-group.ts";
import type { TestMember } from "./group.ts";

const QUOTA = 10 * MIB;
const PIECE = QUOTA / 32;
const OPTIONS = { ...JOB, keeper: false, budget: con("0.001"), price: { taskFee: con("0.0001"), stepPrice: 0n } };

describe("storage allowances of an open network", function () {
  this.timeout(120_000);
  const site = new FundedGroup();
  let member: TestMember;
  let other: TestMember;
  let conun: Conun;
  let worker: TestWorker;
  let isOpen = true;
  before(async () => {
    [member, other] = await site.start(2, { quotaBytes: QUOTA, group: { isOpenNetwork: () => isOpen } });
    worker = await site.worker(1, member);
    conun = await site.requester(member);
  });
  after(() => site.stop());

  const from = (address) =>
    httpStorage({
      url: member.url,
      fetch: (url, init) => fetch(url, { ...init, headers: { ...init.headers, "x-forwarded-for": address } }),
    });
  const status = async () => (await fetch(`${member.url}/v0/status`)).json();
  const reserved = async () => (await site.catchUp().then(status)).room.reservedBytes;
  const has = (...cids) => Promise.all(cids.map((cid) => member.client.has(cid)));

  /** Uploads more than the quota, an hour after everything else unless one address is named. */
  async function flood(address?) {
    if (address === undefined) site.passInStorage(3_700);
    for (let i = 0; i < 36; i++) await from(address ?? `192.0.2.${i}`).put(randomBytes(PIECE));
  }

  async function post(bytes, options = {}) {
    const job = await conun.map(mixer, [Buffer.concat([mixerInput(1, 1), randomBytes(bytes)])], {
      ...OPTIONS,
      ...options,
    });
    const { chunks } = decodeInputsIndex(await member.client.get((await job.manifest()).inputs.cid));
    return { job, input: chunks[0].cid, posted: { jobId: job.id, spec: job.spec, hint: job.hint } };
  }

  it("cost a posting an extra request only where they apply", async () => {
    let requests = 0;
    const counted = (url, init) => {
      requests++;
      return fetch(url, init);
    };
    const storage = httpStorage({ url: member.url, fetch: counted });
    for (isOpen of [false, true, false, true]) {
      await storage.addresses();
      requests = 0;
      const room = await fetchRoom(storage, undefined);
      expect([room !== undefined, requests]).to.deep.equal([isOpen, isOpen ? 1 : 0]);
    }
  });

  it("have the documented rates", () => {
    const rateAt = (share) => 2 ** 30 * escrowFor(1, { capacityBytes: 1e9, reservedBytes: share * 1e9 - 1 });
    expect([0.1, 0.25, 0.5, 0.9, 1].map((share) => +rateAt(share).toFixed(2))).to.deep.equal([
      0,
      0.04,
      1,
      729,
      Infinity,
    ]);
  });

  it("keep a funded job, its results and a payout list through floods, but not a cancelled job", async () => {
    const { job, input, posted } = await post(PIECE);
    const cancelled = await post(PIECE, { budget: con("1000") });
    const before = await reserved();
    await cancelled.job.cancel();
    expect(before - (await reserved())).to.be.above(PIECE);
    for (const entry of Object.entries(payCode())) await site.bench.anvil.request("anvil_setCode", ...entry);
    const lists = new PayLists(conun.client, { storage: member.url });
    const plan = await lists.plan({ token: await getPayToken(conun.client), payments: paymentsTo("nodes", 2) });
    const { list } = await lists.send(plan);

    await flood();
    expect(await has(input, cancelled.input)).to.deep.equal([true, false]);
    await worker.commit(posted, 0n, 0);
    await site.reveal(worker, job.id);
    await site.pass(60);
    await job.settle();
    await flood();
    await site.group.copied([input], 2);
    expect(await (await conun.attach(job.id)).gather({ check: false })).to.have.length(1);
    expect(await (await lists.open(list.id)).row(1)).to.include({ index: 1 });
    expect((await status()).bytes).to.be.below(0.92 * QUOTA);
    expect(await reserved(), "a finished job reserves nothing").to.be.below(PIECE);
    await other.stop();
  });

  it("refuse a job before payment, with a budget that fits, and let no richer job displace it", async () => {
    site.passInStorage(3_700);
    const balance = await conun.balance();
    const error = await post(2.5 * MIB).catch((thrown) => thrown);
    expect(error).to.include({ code: "BUDGET_TOO_SMALL" });
    expect(error.message).to.match(/below the [\d.]+ CON that reserves storage/);
    expect(await conun.balance()).to.equal(balance);

    site.passInStorage(3_700);
    const { job, input } = await post(2.5 * MIB, { budget: error.details.needed });
    expect(await reserved()).to.be.above(2.5 * MIB);
    await failsWith("STORAGE_FULL", post(1.6 * MIB, { budget: con("1000") }));
    await (await post(1, { budget: con("0.000003"), price: { taskFee: con("0.000001"), stepPrice: 0n } })).job.cancel();
    // As a released client, which does not ask.
    site.passInStorage(3_700);
    const storage = Object.assign(httpStorage({ url: member.url, concurrency: 1 }), { endpoint: undefined });
    const old = await site.bench.conun(0, { storage, deployment: site.bench.deployment });
    const rich = await old.map(mixer, [randomBytes(3.6 * MIB)], { ...OPTIONS, budget: con("1000") });
    await flood();
    expect(await has(input)).to.deep.equal([true]);
    for (const one of [job, rich]) await one.cancel();
  });

  // The other cases run with the full volume.
  if (volume(true, false)) return;

  it("take everything from one busy address, at the expense of its own unfunded uploads", async () => {
    site.passInStorage(3_700);
    const { cid } = await from("192.0.2.100").put(randomBytes(PIECE));
    await flood("192.0.2.101");
    expect(await has(cid)).to.deep.equal([true]);
  });

  it("count the repeated blocks of a file against its uploader", async () => {
    const dag = new Dag();
    const root = await dag.node(Array(200).fill(await dag.leaf(randomBytes(4096))));
    site.passInStorage(3_700);
    await site.catchUp();
    await dag.upload(member.url);
    await member.client.pin(`${root.cid}`);
    for (let i = 0; i < 28; i++) await from(`192.0.2.${200 + i}`).put(randomBytes(PIECE));
    expect((await (await fetch(`${member.url}/v0/objects/${root.cid}`)).json()).pin).to.equal(null);
  });

  it("cover the files of a job's worker, but not those of a stranger", async () => {
    const { job, posted } = await post(1, { budget: con("10") });
    await worker.commit(posted, 0n, 0);
    const owner = { owner: conun.client.address.toLowerCase(), job: job.id };
    const hold = async (signer?) => {
      const slot = { batch: 0, slot: 0 };
      const claim = signer && { ...slot, signature: await signer.signMessage(claimMessage(owner, slot)) };
      const file = await member.client.put(randomBytes(PIECE));
      await new FileService({ url: member.url }, {}).hold({ ...owner, claim }, [file], 0);
      return file.cid;
    };
    const cids = [await hold(worker.operator.signer), await hold(worker.owner.signer), await hold()];
    await member.stop();
    await member.start();
    await flood();
    expect(await has(...cids)).to.deep.equal([true, false, false]);
  });

  it("do not apply once the network is closed", async () => {
    await site.catchUp();
    isOpen = false;
    await failsWith("STORAGE_FULL", flood());
    expect(await status()).not.to.have.property("room");
  });
});

describe("a nearly full store that an older release has left", () => {
  it("keeps its pins for their time, and shares out the rest of the quota", async () => {
    const ledger = new Ledger(":memory:");
    const pin = (cid, size, until) => {
      ledger.addBlock(cid, size, 0);
      ledger.pin({ cid, size, until }, [cid]);
    };
    pin("old", 0.9 * QUOTA, 1_000);
    for (const [, table] of FUNDING_TABLES.matchAll(/CREATE TABLE (\w+)/g)) ledger.execute(`DROP TABLE ${table}`);
    ledger.execute(`ALTER TABLE blocks DROP COLUMN client; ${FUNDING_TABLES}`);
    let now = 999_000;
    const allowances = new Allowances({ ledger, files: { removeFiles() {} }, quotaBytes: QUOTA, now: () => now });
    const kept = async () => {
      allowances.reserve();
      await allowances.evict();
      return ["old", "a", "b", "c"].filter((cid) => ledger.getPin(cid) !== null);
    };
    for (const cid of ["a", "b", "c"]) pin(cid, PIECE, 9_000);
    expect(await kept())
      .to.have.length(3)
      .and.include("old");
    ledger.pin({ cid: "old", size: 0.9 * QUOTA, until: 9_000 }, ["old"]);
    now = 1_001_000;
    expect(await kept()).not.to.include("old");
    ledger.close();
  });
});
