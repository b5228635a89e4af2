import { con } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";
import { expect } from "chai";
import { PRIMES } from "../lib/default-market.ts";
import { inputOf, LONG, PROGRAM } from "../lib/long-runs.ts";
import { Market } from "../lib/market.ts";
import { currentProcess, type SimulatedProcess } from "../lib/simulation/process.ts";
import { RpcEndpoint } from "../lib/simulation/rpc-endpoint.ts";
import { startSimulation } from "../lib/simulation/simulation.ts";
import { until } from "../lib/until.ts";
import type { JobPlan, Plan } from "./plan.ts";
import { runPlan } from "./run-seed.ts";
import type { World } from "./world.ts";

/** Longer than two rounds of the attempts that a client makes at an RPC address. */
const DOWN_MS = 9_000;

function planOf(kind: JobPlan["kind"]): Plan {
  const workers = ["worker-0", "worker-1"].map((name) => ({ name, cores: 2, slowness: 1 }));
  const job = { user: "ann", kind, sizes: [0.1, 0.2, 0.4], startsAfterMs: 0, flags: ["--final"] };
  return { seed: 0, hasInstantBlocks: true, workers, jobs: [job], faults: [] };
}

/** Cuts a user off at each kind of request, again after each transaction. The request arrives, but its answer is lost. */
class Restarts {
  /** The kinds of request whose answers were lost, each after the number of transactions that were sent before it. */
  readonly struck = new Set<string>();
  command: SimulatedProcess | undefined;
  #transactions = 0;
  #downUntil = 0;

  disturb({ traffic, pace }: World): void {
    traffic.intercept = async (service, kind, send) => {
      const sender = currentProcess();
      if (sender?.options.name !== "program-0" || !traffic.hasReached(sender, service)) return send();
      this.command = sender;
      if (Date.now() < this.#downUntil) throw new Error("connect ECONNREFUSED");
      const answer = await send();
      const moment = `${this.#transactions} ${kind}`;
      if (this.struck.has(moment)) return answer;
      this.struck.add(moment);
      if (kind === "eth_sendRawTransaction") this.#transactions++;
      this.#downUntil = Date.now() + DOWN_MS;
      pace.noteActivity();
      throw new Error("read ECONNRESET");
    };
  }
}

describe("a command that loses the server in every phase", function () {
  this.timeout(300_000);

  for (const kind of ["private", "pipeline"] as const) {
    it(`says so, and ends a ${kind} job by all rules`, async () => {
      const restarts = new Restarts();
      await runPlan(planOf(kind), (world) => restarts.disturb(world));
      expect([...restarts.struck]).to.include.members([
        "0 PUT /v0/blocks/*",
        "0 eth_sendRawTransaction",
        "1 eth_getLogs",
      ]);
      expect(restarts.command?.log)
        .to.include("warning: The network is not responding. Retrying for up to 2 minutes.")
        .and.include("The network is responding again.")
        .and.not.include("ECONN");
    });
  }
});

describe("the SDK during an outage", function () {
  this.timeout(120_000);
  // With these, no task is measured on this machine.
  const PLANNED = { budget: con(1), limits: { steps: 10n ** 9n }, batchSize: 10, bond: con("0.01") };
  const codeOf = (call: Promise<unknown>): Promise<string> =>
    call.then(
      () => "succeeded",
      ({ code }) => code,
    );
  let simulation: AsyncDisposable;
  let market: Market;
  let endpoint: RpcEndpoint;
  let conun: Conun;
  let warnings: string[];
  const onWarning = (text: string): void => void (text.includes("not responding") && warnings.push(text));

  before(async () => {
    simulation = startSimulation({ isCoarse: true });
    market = await Market.open();
    endpoint = await RpcEndpoint.open((body) => RpcEndpoint.at(market.node.url).answer(body));
  });
  beforeEach(async () => {
    warnings = [];
    endpoint.isDown = false;
    const signer = await market.account();
    await market.give(signer.address, con(10));
    const { deployment, storage } = market;
    conun = await Conun.connect({ rpc: endpoint.url, deployment, storage: storage.url, signer });
  });
  afterEach(() => conun.close());
  after(async () => {
    endpoint?.close();
    await market?.stop();
    await simulation[Symbol.asyncDispose]();
  });

  it("posts inputs that can be read only once, while a plain read fails", async () => {
    async function* inputs() {
      for (let task = 0; task < 50; task++) yield `${task}`;
      endpoint.isDown = true;
    }
    const posting = conun.map(PRIMES, inputs(), { ...PLANNED, onWarning });
    await until("it warns", () => warnings.length > 0);
    expect(await codeOf(conun.balance())).to.equal("CHAIN_UNAVAILABLE");
    endpoint.isDown = false;
    expect((await posting).spec.taskCount).to.equal(50n);
    expect(await conun.balance()).to.equal(con(9));
    expect(warnings).to.have.length(1);
  });

  it("gives up after one limit on the virtual clock, which a caller may shorten", async () => {
    const job = await conun.map(PRIMES, ["1"], PLANNED);
    endpoint.isDown = true;
    const began = Date.now();
    const minutesOf = async (call: Promise<unknown>): Promise<number> => {
      expect(await codeOf(call)).to.equal("CHAIN_UNAVAILABLE");
      return Math.round((Date.now() - began) / 60_000);
    };
    const calls = [
      conun.map(PRIMES, ["2"], { ...PLANNED, onWarning }),
      job.wait(),
      job.wait({ timeouts: { chain: 60 } }),
    ];
    expect(await Promise.all(calls.map(minutesOf))).to.deep.equal([2, 2, 1]);
  });

  it("follows a long run through an outage that is longer than the limit", async () => {
    const job = await conun.map(PROGRAM, [inputOf(1.5)], LONG);
    const run = await conun.startLongRun(job, { budget: con(5) });
    const end = Date.now() + 180_000;
    const onTrouble = (): void => {
      endpoint.isDown = Date.now() < end;
    };
    endpoint.isDown = true;
    const { value } = await run.follow({ onTrouble }).next();
    expect([value.status, endpoint.isDown]).to.deep.equal(["running", false]);
  });

  it("stops waiting at the caller's signal", async () => {
    endpoint.isDown = true;
    const stop = new AbortController();
    const posting = conun.map(PRIMES, ["1"], { ...PLANNED, signal: stop.signal, onWarning: () => stop.abort() });
    expect(await posting.catch((error) => error)).to.equal(stop.signal.reason);
  });

  it("does not wait for a storage address that has never answered", async () => {
    await market.storage.stop();
    expect(await codeOf(conun.map(PRIMES, ["1"], { ...PLANNED, onWarning }))).to.equal("STORAGE_UNREACHABLE");
    expect(warnings).to.deep.equal([]);
  });
});
