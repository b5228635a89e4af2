import { con, transfer } from "@conun/sdk";
import { FileService, freeMessage } from "@conun/sdk/internal/pools";
import { decodeInputsIndex } from "@conun/sdk/internal/storage";
import { expect } from "chai";
import { Wallet } from "ethers";
import { failsWith } from "../../sdk/test/storage/helpers.ts";
import { inputOf, LONG, PROGRAM } from "../../test/lib/long-runs.ts";
import { mixer, mixerInput } from "../../test/lib/programs.ts";
import { until } from "../../test/lib/until.ts";
import { volume } from "../../test/lib/volume.ts";
import { FundedGroup, segmentsOnDisk } from "./funded-group.ts";

describe("a storage group releases checkpoints", function () {
  this.timeout(120_000);
  let site: FundedGroup;
  beforeEach(() => {
    site = new FundedGroup();
  });
  afterEach(() => site.stop());

  for (const relay of [true, false].slice(0, volume(1, 2))) {
    it(`on every disk, also of a member that was down, ${relay ? "with" : "without"} a relay`, async () => {
      const members = await site.start(volume(2, 3), { group: { compareSeconds: 2 } });
      const absent = members.at(-1);
      const workers = [await site.worker(1, members[0]), await site.worker(2, members.at(-2))];
      const inputs = Array.from({ length: volume(1, 2) }, () => inputOf(20));
      const { conun, run, step } = await site.startRun(inputs, workers, { window: 20, seconds: 60, relay });
      expect(run.relayed).to.equal(relay);
      const stopping = new AbortController();
      const driving = relay ? undefined : run.drive({ signal: stopping.signal }).catch(() => undefined);
      const keep = (some, segments: string) =>
        until(`checkpoints ${segments}`, () => site.catchUp().then(() => `${segmentsOnDisk(some)}` === segments), {
          context: () => `${segmentsOnDisk(some)}`,
        });
      try {
        for (let i = 0; i < 3; i++) await step();
        await keep([absent], "0,1,2");
        await absent.stop();
        for (let i = 0; i < 3; i++) await step();
        await site.pass(60);
        site.passInStorage(400);
        // The first job's outputs belong to the wallet, not to the run key.
        await keep(members.slice(0, -1), "0,3,4,5");
        await absent.start();
        await keep([absent], "0,3,4,5");
        await until("repair", () => members.every(({ status }) => status.lastRepair && status.underCopied === 0));
        expect(segmentsOnDisk(members)).to.deep.equal([0, 3, 4, 5]);
        const [task] = (await (await conun.longRun(run.job)).state()).tasks;
        expect(task.segments.slice(0, 5).map(({ evidence }) => evidence)).to.deep.equal(Array(5).fill("confirmed"));
      } finally {
        stopping.abort();
        await driving;
      }
    });
  }

  // The other cases run with the full volume.
  if (volume(true, false)) return;

  it("only for their owners, and only when nothing else needs them", async () => {
    const [member] = await site.start(1);
    const worker = await site.worker(1, member);
    const alice = await site.requester(member);
    const bob = await site.requester(member, 3);
    await transfer(alice.client, { to: bob.client.address, amount: con("10") });
    const computed = async (conun, program, input) => {
      const job = await conun.map(program, [input], { ...LONG, timeouts: { verify: 500 } });
      await worker.commit({ jobId: job.id, spec: job.spec, hint: job.hint }, 0n, 0);
      await site.reveal(worker, job.id);
      const { hint } = (await job.state()).timeline.find(({ name }) => name === "ResultRevealed");
      return { job, cid: hint.split(" ")[0] };
    };
    const free = async (signer, ...parts) =>
      new FileService({ url: member.url }, {}).free(
        signer.address.toLowerCase(),
        parts,
        1,
        await signer.signMessage(freeMessage(parts, 1)),
      );
    const release = ({ job }) => free(job.client.signer, `${job.id}/i0`, `${job.id}/o0`);
    const isKept = (cid) => site.catchUp().then(() => member.client.has(cid));

    const input = inputOf(3);
    const own = await computed(alice, PROGRAM, input);
    const twin = await computed(bob, PROGRAM, input);
    const open = await computed(alice, PROGRAM, inputOf(3));
    const plain = await computed(alice, mixer, mixerInput(1, 1));
    await failsWith("STORAGE_DENIED", free(Wallet.createRandom(), `${own.job.id}/o0`));
    await failsWith("STORAGE_BAD_INPUT", free(bob.client.signer, `${twin.job.id}/o0`, `${own.job.id}/o0`));
    await site.pass(600);
    for (const { job } of [own, twin, plain]) await job.settle();
    for (const one of [twin, open, plain]) await release(one);
    expect(await isKept(own.cid), "needed by another job").to.equal(true);
    expect(await isKept(open.cid), "not settled").to.equal(true);
    expect(await isKept(plain.cid), "no checkpoint").to.equal(true);
    const { chunks } = decodeInputsIndex(await member.client.get((await plain.job.manifest()).inputs.cid));
    expect(await isKept(chunks[0].cid), "no checkpoint").to.equal(true);

    await member.client.pin(own.cid);
    await release(own);
    expect(await isKept(own.cid), "just pinned").to.equal(true);
    await open.job.settle();
    await site.pass(301);
    expect([await isKept(own.cid), await isKept(open.cid)]).to.deep.equal([false, false]);
  });
});
