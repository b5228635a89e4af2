import { setTimeout as sleep } from "node:timers/promises";
import { Conun, con, Job, jobIdOf } from "@conun/sdk";
import { expect } from "chai";
import { eventsOf, MIXER_JOB, post, whenEvents } from "../lib/market.ts";
import { mixed, mixer, mixerInput, readMixed, TURNS_A_SECOND } from "../lib/programs.ts";
import { openWire } from "../lib/proxy.ts";
import { expectSentOnce } from "../lib/rpc/sent.ts";
import { RpcService } from "../lib/rpc/service.ts";
import { describeScenarios, settleExactly, stakeLost } from "../lib/scenario.ts";
import { until } from "../lib/until.ts";

const CUT_MS = 4_000;

describeScenarios("a connection to the chain that fails", con("1000"), (stage) => {
  it("drops while a batch is computed and before it is revealed: the worker goes on when it is back", async () => {
    const { market, requester } = stage();
    const wire = await openWire(market.node.url);
    market.defer(() => wire.stop());
    const config = { work: ["cores = 1", "short_batch_seconds = 0"] };
    const [worker] = await market.staff({ name: "remote", rpc: wire.url.replace("http", "ws"), config });
    if (worker === undefined) throw new Error("nobody was hired");
    // A worker tries a job with the first task of a batch: that result is there before the claim.
    const inputs = [1, 2, 3].flatMap((value) => [mixerInput(1000, value), mixerInput(TURNS_A_SECOND, value)]);
    const job = await post(requester, inputs, { batchSize: 2, timeouts: { execute: 120, verify: 3 } });
    await whenEvents(job, "BatchClaimed", 1, market);
    wire.cut();
    await sleep(CUT_MS);
    expect(await eventsOf(job, "ResultCommitted")).to.be.empty;
    wire.mend();
    await whenEvents(job, "ResultCommitted", 1, market);
    wire.cut();
    await sleep(CUT_MS / 2);
    wire.mend();
    await job.gather({ timeouts: { total: 240 } });
    await settleExactly(requester, job);
    for (const bad of ["AssignmentExpired", "AssignmentReleased", "AssignmentRefuted"] as const) {
      expect(await eventsOf(job, bad), bad).to.be.empty;
    }
    expect(await stakeLost(requester, worker)).to.equal(0n);
    expect(await worker.stop(), worker.log).to.equal(0);
  });
});

describeScenarios("a service of the chain that misbehaves", con("1000"), (stage) => {
  it("a job is posted and paid as on a good one, only later; nothing is sent twice", async () => {
    const { market } = stage();
    // One of two nodes lags, receipts are late, broadcasts time out though they arrive, and the first block is not there.
    const faults = { lag: 2, receiptsAfterMs: 1_500, errorEvery: 37, timeoutEvery: 2, headless: true };
    const service = await RpcService.open(market.node.url, faults);
    market.defer(() => service.stop());
    const [worker] = await market.staff({ name: "patient", rpc: service.url });
    if (worker === undefined) throw new Error("nobody was hired");
    const signer = await market.account();
    await market.give(signer.address, con("100"));
    const { deployment, storage } = market;
    const connection = { rpc: service.url, deployment, signer, storage: storage.url, pollingMs: 100 };
    await using conun = await Conun.connect(connection);
    const job = await post(conun, [mixerInput(1000, 7)], { batchSize: 1 });
    const [result] = await job.gather({ timeouts: { total: 240 } });
    expect(readMixed(result?.output ?? new Uint8Array(8))).to.equal(mixed(1000, 7));
    await settleExactly(conun, job);
    for (const account of [signer.address, worker.operator]) await expectSentOnce(market, account);
    expect(await worker.stop(), worker.log).to.equal(0);
  });

  it("a job that was just posted is known, though the first answers lack it and no block follows", async () => {
    const { market } = stage();
    const service = await RpcService.open(market.node.url, {});
    market.defer(() => service.stop());
    const signer = await market.account();
    await market.give(signer.address, con("100"));
    const { deployment, storage } = market;
    await using conun = await Conun.connect({ rpc: service.url, deployment, signer, storage: storage.url });
    const job = await post(conun, [mixerInput(1000, 8)], { batchSize: 1 });
    const asked = () => service.asked.get("eth_getLogs") ?? 0;
    const from = asked();
    service.faults = {
      noBlooms: true,
      get omitsLogs() {
        return asked() <= from + 3 ? ("all" as const) : (undefined as never);
      },
    };
    expect((await job.state()).spec).to.deep.equal(job.spec);
  });

  it("among members, a job is waited for while the one that is asked lacks its block", async () => {
    const { market, requester } = stage();
    const prepared = await requester.prepare(mixer, [mixerInput(1000, 9)], MIXER_JOB);
    const { client } = requester;
    const { spec, hint } = prepared;
    const jobId = jobIdOf({ chainId: client.chainId, market: market.deployment.market, spec });
    const members = {
      ...client,
      pollingMs: 10,
      deployment: { ...client.deployment, members: market.deployment.market },
    };
    const first = new Job(members, undefined, { jobId, spec, hint }).progress().next();
    await Promise.race([first, sleep(2_000)]);
    await requester.submit(prepared);
    expect((await first).value).to.include({ done: false });
  });
});

describeScenarios("an operator without coins for gas", con("1000"), (stage) => {
  it("says so in `why`, claims nothing, and works once it has some", async () => {
    const { market, requester } = stage();
    const [worker] = await market.staff({ name: "poor", gas: 10n ** 12n });
    if (worker === undefined) throw new Error("nobody was hired");
    const job = await post(requester, [mixerInput(1000, 5)], { batchSize: 1 });
    const why = await until("`why` names the gas", async () => {
      const answer = await worker.why();
      return answer.refusals.some(({ reason }) => reason === "gas-low") && answer;
    });
    expect(why.live).to.equal(true);
    expect(why.obstacles.map(({ what }) => what).join(" ")).to.match(/cannot pay for transactions/);
    expect(why.obstacles.map(({ todo }) => todo).join(" ")).to.match(/Send it native tokens/);
    expect((await worker.status())?.account.gas).to.equal(String(10n ** 12n));
    expect(await eventsOf(job, "BatchClaimed")).to.be.empty;

    await market.setCoins(worker.operator, 10n ** 20n);
    const [result] = await job.gather({ timeouts: { total: 240 } });
    expect(readMixed(result?.output ?? new Uint8Array(8))).to.equal(mixed(1000, 5));
    await settleExactly(requester, job);
    await worker.stop();
  });

  it("runs dry between claim and commitment: it says so, commits once it has coins, and loses nothing", async () => {
    const { market, requester } = stage();
    const config = { work: ["cores = 1", "short_batch_seconds = 0"] };
    const [worker] = await market.staff({ name: "spender", config });
    if (worker === undefined) throw new Error("nobody was hired");
    // The second task is long enough to take its coins away meanwhile; the first is tried before the claim.
    const job = await post(requester, [mixerInput(1000, 5), mixerInput(5 * TURNS_A_SECOND, 6)], { batchSize: 2 });
    await whenEvents(job, "BatchClaimed", 1, market);
    await market.setCoins(worker.operator, 0n);
    await until("the log names the gas", () => /GAS_TOO_LOW/.test(worker.log), { context: () => worker.log });
    expect(await eventsOf(job, "ResultCommitted")).to.be.empty;
    await market.setCoins(worker.operator, 10n ** 20n);
    const [result] = await job.gather({ timeouts: { total: 240 } });
    expect(result?.kind).to.equal("halted");
    await settleExactly(requester, job);
    expect(await stakeLost(requester, worker)).to.equal(0n);
  });
});
