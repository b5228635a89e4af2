import { readFileSync } from "node:fs";
import { expect } from "chai";
import { openWire, type Wire } from "../../test/lib/proxy.ts";
import { until } from "../../test/lib/until.ts";
import { sleep } from "../src/abort.ts";
import { con, getBalance, getWindowEnd, runJob, transfer } from "../src/index.ts";
import { THREAD_RUNTIME } from "../src/requester/local/runtime.ts";
import { Bench } from "./support/bench.ts";

const PROGRAM = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));
const BATCHES = 500;
const LIMITS = Array.from({ length: 2 * BATCHES }, (_, task) => 10 + task);
/** With two threads, one task of each batch takes longer than the challenge window. */
const TASK_MS = 320;
const OUTAGE_MS = 8_000;

function primesUpTo(limit: number): number {
  const primes: number[] = [];
  for (let n = 2; n <= limit; n++) if (primes.every((prime) => n % prime !== 0)) primes.push(n);
  return primes.length;
}

describe("a worker that forges 500 batches on a private network", function () {
  this.timeout(900_000);
  const stop = new AbortController();
  let bench: Bench;
  /** A validator serves both the chain and the storage, so they fail together. */
  let wires: Wire[] = [];

  before(async () => {
    bench = await Bench.startPrivate();
    wires = [await openWire(bench.anvil.url), await openWire(bench.storage.url)];
  });
  after(async () => {
    stop.abort();
    await bench?.stop();
    for (const wire of wires) await wire.stop();
  });

  it("is paid for none, although local threads are slow and the network fails at the first detection", async () => {
    const { anvil, deployment } = bench;
    const forger = await bench.worker(2, deployment.disputeGame, con("1000000"));
    const runtime = { threads: 2, run: (task) => sleep(TASK_MS, task.signal).then(() => THREAD_RUNTIME.run(task)) };
    const [rpc, storage] = wires.map(({ url }) => url);
    const conun = await bench.conun(1, { rpc, storage, deployment, runtime, pollingMs: undefined });
    const observer = await bench.conun(0, { deployment });
    await transfer(observer.client, { to: conun.address, amount: con("10000") });
    // With so large a bond, the market draws no audit, which would need a second worker.
    const job = await conun.map(PROGRAM, LIMITS.map(String), { batchSize: 2, auditRate: 0, bond: con("1000") });
    const { spec } = job;
    expect(spec).to.include({ version: 2, challengeWindow: 60 });
    const batches = Array.from({ length: BATCHES }, (_, batch) => BigInt(batch));
    await forger.forge({ jobId: job.id, spec, hint: job.hint }, batches);
    await anvil.request("anvil_mine", "0x4", "0x0"); // audits are drawn from a later block
    await anvil.request("evm_setAutomine", false);
    await anvil.request("evm_setIntervalMining", 1);

    const texts: string[] = [];
    const troubles: string[] = [];
    let outage: Promise<void> | undefined;
    const cut = async () => {
      for (const wire of wires) wire.cut();
      await sleep(OUTAGE_MS);
      for (const wire of wires) wire.mend();
    };
    const run = runJob(conun, job, {
      signal: stop.signal,
      onEvent: (event) => {
        if (event.type === "result") texts[event.result.index] = event.result.text();
        if (event.type === "wrong") outage ??= cut();
        if (event.type === "trouble") troubles.push(event.doing);
      },
    });
    run.catch(() => undefined);
    await forger.revealAll(job.id);

    const watched = await observer.attach(job.id);
    const forgeries = async () =>
      [...(await watched.state()).batches.values()].map(({ assignments }) => assignments[0]);
    const isDecided = async () => {
      await sleep(1000);
      const all = await forgeries();
      return all.some(({ status }) => status === "paid") || all.every(({ contests }) => contests > 0);
    };
    await Promise.race([run, until("every batch is challenged, or one is paid", isDecided, { seconds: 600 })]);
    expect((await forgeries()).filter(({ status }) => status === "paid")).to.have.length(0);
    expect(troubles).to.include("challenging");

    // The forger stays silent, which ties up the bonds longest. Every window ends before its time to answer does.
    const windowEnd = await getWindowEnd(observer.client, { spec, batch: batches.at(-1) });
    await bench.pass(3000);
    const [summary] = await Promise.all([run, outage]);
    expect((await observer.client.provider.getBlock("latest")).timestamp).to.be.above(windowEnd);
    expect((await forgeries()).map(({ status }) => status)).to.deep.equal(batches.map(() => "refuted"));
    expect((await watched.receipt()).spent).to.equal(0n);
    expect(await getBalance(observer.client, { address: forger.owner.address })).to.equal(0n);
    expect(summary.forgeries).to.deep.equal({ detected: BATCHES, refuted: BATCHES, accepted: 0, open: 0 });
    expect(texts).to.deep.equal(LIMITS.map((limit) => `${primesUpTo(limit)}\n`));
  });
});
