import { addPoolMember, con, createPool, setWorkerProfile } from "@conun/sdk";
import { PROTOCOL_HEADER, PROTOCOL_HEADERS, PROTOCOL_VERSION } from "@conun/sdk/internal";
import { ChannelLink, closingMessage, MAILBOX_LIMITS, ticketMessage } from "@conun/sdk/internal/pools";
import { expect } from "chai";
import { id, type Signer, Wallet } from "ethers";
import * as z from "zod/mini";
import { useFakeClock } from "../../test/lib/fake-clock.ts";
import { JOB } from "../../test/lib/long-runs.ts";
import { echo } from "../../vm/test/lib/programs.ts";
import { QUEUE_LIMITS, Queue } from "../src/mailbox/queue.ts";
import { FundedGroup } from "./funded-group.ts";

const LARGEST = Buffer.alloc(MAILBOX_LIMITS.bundleBytes).toString("base64");
const resultOf = (batch: number, bundle = "AAAA") => ({ batch, bundle, signature: `0x${"11".repeat(65)}` });

describe("the queue of streamed results", () => {
  const clock = useFakeClock();
  const newQueue = () => new Queue(({ bundle }) => bundle.length);

  function batchesIn(queue, jobId: string, after = 0): number[] {
    const page = queue.page(jobId, after);
    expect(JSON.stringify(page).length).to.be.at.most(MAILBOX_LIMITS.messageBytes);
    if (page.items.length === 0) return [];
    return [...page.items.map(({ batch }) => batch), ...batchesIn(queue, jobId, page.cursor)];
  }

  it("drops the oldest results of any job beyond its size, and gives the others once in limited pages", () => {
    const queue = newQueue();
    const batches = [...Array(200).keys()];
    queue.add("earlier", resultOf(0));
    for (const batch of batches) queue.add("job", resultOf(batch, LARGEST));
    expect(batchesIn(queue, "earlier")).to.deep.equal([]);
    expect(batchesIn(queue, "job")).to.deep.equal(batches.slice(-Math.floor(QUEUE_LIMITS.bytes / LARGEST.length)));
  });

  it("forgets a result after its time", async () => {
    const queue = newQueue();
    queue.add("job", resultOf(0));
    await clock.advance(QUEUE_LIMITS.ms - 1);
    queue.add("job", resultOf(1));
    expect(batchesIn(queue, "job")).to.deep.equal([0, 1]);
    await clock.advance(1);
    expect(batchesIn(queue, "job")).to.deep.equal([1]);
  });

  it("continues from a cursor after a restart", async () => {
    const first = newQueue();
    first.add("job", resultOf(0));
    await clock.advance(1);
    const second = newQueue();
    second.add("job", resultOf(1));
    expect(batchesIn(second, "job", first.page("job", 0).cursor)).to.deep.equal([1]);
  });
});

describe("the requests to a mailbox", function () {
  this.timeout(120_000);
  const site = new FundedGroup();
  const REPORT = { postedBlock: 0, block: 0, held: [], claimers: [], results: [] };
  const held = (batch: number, state = "running") => ({ batch, seconds: 1, state });
  let isOpen = false;
  let url: string;
  let jobId: string;
  let hint: string;
  let jobWithoutPool: string;
  let operator: Signer;
  let requester: Signer;

  before(async () => {
    const [member] = await site.start(1, { group: { isOpenNetwork: () => isOpen } });
    const conun = await site.requester(member);
    const worker = await site.worker(1, member);
    await createPool(conun.client, { name: "lab" });
    await addPoolMember(conun.client, { pool: 1, owner: worker.owner.address });
    await setWorkerProfile(worker.operator, { profile: { publicKey: id("key") } });
    const options = { ...JOB, keeper: false, budget: con(10) };
    ({ id: jobId, hint } = await conun.map(echo, ["a"], { ...options, pool: 1 }));
    jobWithoutPool = (await conun.map(echo, ["a"], options)).id;
    url = member.target;
    operator = worker.operator.signer;
    requester = conun.client.signer;
  });
  after(() => site.stop());

  async function ask(path: string, body?: object, job = jobId) {
    const init = body && { method: "POST", body: JSON.stringify(body) };
    const response = await fetch(`${url}/v0/mailbox/${job}/${path}`, { ...init, headers: PROTOCOL_HEADERS });
    const { error, ...reply } = await response.json();
    return { ...reply, code: error?.code, status: response.status };
  }
  async function ticketOf(signer: Signer, job = jobId) {
    const { nonce } = await ask("leases", REPORT);
    return { nonce, signature: await signer.signMessage(ticketMessage(job, nonce)) };
  }
  const leased = async () => Object.values((await ask("leases")).batches).flat();
  const report = async (parts: object, job = jobId) =>
    ask("leases", { ...REPORT, ticket: await ticketOf(operator, job), ...parts }, job);

  it("hand out no work to another release, and name the machine to upgrade", async () => {
    const newer = { [PROTOCOL_HEADER]: String(PROTOCOL_VERSION + 1) };
    for (const [headers, older] of [
      [{}, "this machine"],
      [newer, "the storage service"],
    ] as const) {
      for (const [method, path] of [
        ["POST", "leases"],
        ["POST", "messages"],
        ["GET", "messages"],
      ]) {
        const { error } = await (await fetch(`${url}/v0/mailbox/${jobId}/${path}`, { method, headers })).json();
        expect(error.code).to.equal("STORAGE_DENIED");
        expect(error.message).to.include(`Upgrade CONUN on ${older}:`);
      }
    }
    const preflight = { method: "OPTIONS", headers: { origin: "http://localhost:1" } };
    const { headers } = await fetch(`${url}/v0/mailbox/${jobId}/leases`, preflight);
    expect(headers.get("access-control-allow-headers")).to.include(PROTOCOL_HEADER);
  });

  it("pass on the first result of a finished batch, and no other", async () => {
    const results = [resultOf(0, LARGEST), resultOf(0), resultOf(1), resultOf(2)];
    const parts = { held: [held(0, "finished"), held(1)], results };
    const waiting = ask("results");
    await report(parts);
    await report(parts);
    for (const page of [await waiting, await ask("results")]) expect(page.results).to.deep.equal([results[0]]);
    expect(await leased()).to.deep.equal([0, 1]);
  });

  it("pass on a message up to its limit, to one inbox only", async () => {
    const { signature } = resultOf(0);
    const largest = { number: 1, text: "a".repeat(MAILBOX_LIMITS.textBytes - 2), signature };
    const small = { number: 2, text: "b", signature };
    await ask("messages", largest, id("inbox"));
    await ask("messages", small, id("another inbox"));
    const escaped = { ...largest, text: '"'.repeat(MAILBOX_LIMITS.textBytes / 2) };
    expect((await ask("messages", escaped, id("inbox"))).code).to.equal("STORAGE_BAD_INPUT");
    expect((await ask("messages", undefined, id("inbox"))).messages).to.deep.equal([largest]);
    expect((await ask("messages", undefined, id("another inbox"))).messages).to.deep.equal([small]);
  });

  it("cannot make a channel accept a forged, altered, redirected or repeated message", async () => {
    const [sender, recipient, stranger] = [0, 1, 2].map(() => Wallet.createRandom());
    const linkOf = (signer) => new ChannelLink({ channel: "channel", hint, signer, address: signer.address });
    const inboxOf = ({ address }) => id(`channel ${address.toLowerCase()}`);
    await linkOf(sender).send(recipient.address, 1, { word: "first" });
    await linkOf(sender).send(stranger.address, 2, { word: "redirected" });
    await linkOf(stranger).send(recipient.address, 3, { word: "forged" });
    const [first] = (await ask("messages", undefined, inboxOf(recipient))).messages;
    const [redirected] = (await ask("messages", undefined, inboxOf(stranger))).messages;
    for (const message of [first, { ...first, number: 4 }, redirected])
      await ask("messages", message, inboxOf(recipient));
    await linkOf(sender).send(recipient.address, 5, { word: 5 });
    await linkOf(sender).send(recipient.address, 6, { word: "last" });
    const words = [];
    const isSender = (address) => address === sender.address.toLowerCase();
    for await (const { message } of linkOf(recipient).receive(
      z.object({ word: z.string() }),
      isSender,
      AbortSignal.timeout(60_000),
    )) {
      if (words.push(message.word) === 2) break;
    }
    expect(words).to.deep.equal(["first", "last"]);
  });

  it("are refused to a stranger, with another job's ticket, and for a job without a pool", async () => {
    for (const ticket of [await ticketOf(Wallet.createRandom()), await ticketOf(operator, jobWithoutPool)]) {
      expect((await report({ ticket, held: [held(7)] })).code).to.equal("STORAGE_DENIED");
    }
    expect(await leased()).not.to.include(7);
    expect((await report({}, jobWithoutPool)).code).to.equal("STORAGE_DENIED");
  });

  it("may be repeated for a job that the service has not seen on chain", async () => {
    expect((await report({}, id("no job"))).status).to.equal(502);
  });

  it("get only a new nonce for a stale ticket", async () => {
    const ticket = await ticketOf(operator);
    expect(await report({ ticket })).to.have.property("answer");
    site.passInStorage(60);
    const reply = await report({ ticket });
    expect(reply).not.to.have.property("answer");
    expect(reply.nonce).to.be.a("string").and.not.equal(ticket.nonce);
  });

  it("are refused beyond their limits", async () => {
    const request = (...free: number[][]) => ({ request: { count: 1, free, block: 0, repeats: false } });
    const malformed = {
      batch: { held: [held(MAILBOX_LIMITS.batches)] },
      held: { held: Array(MAILBOX_LIMITS.held + 1).fill(held(0)) },
      bundle: { results: [resultOf(0, `AAAA${LARGEST}`)] },
      base64: { results: [resultOf(0, '"')] },
      range: request([0, MAILBOX_LIMITS.batches + 1]),
      overlap: request([0, 2], [1, 3]),
      "no range": request(null),
    };
    for (const [name, parts] of Object.entries(malformed)) expect((await report(parts)).status, name).to.equal(400);
    expect((await report({ results: Array(6).fill(resultOf(0, LARGEST)) })).code).to.equal("STORAGE_TOO_LARGE");
  });

  it("let only the requester announce the closing", async () => {
    const close = async (signer: Signer) =>
      ask("closing", { signature: await signer.signMessage(closingMessage(jobId)) });
    const toClaim = async () => (await report({ held: [held(1)] })).answer.claim;
    await report({});
    expect([(await close(operator)).code, await toClaim()]).to.deep.equal(["STORAGE_DENIED", []]);
    expect([(await close(requester)).status, await toClaim()]).to.deep.equal([200, [1]]);
  });

  it("find no mailbox on an open network", async () => {
    isOpen = true;
    const replies = await Promise.all([ask("leases"), ask("leases", REPORT), ask("results"), ask("closing", {})]);
    isOpen = false;
    expect(replies.map(({ code }) => code)).to.deep.equal(Array(4).fill("STORAGE_NOT_FOUND"));
  });
});
