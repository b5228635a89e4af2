// One story, in order, on the contracts that c4cdf50f deployed. `data.test.ts` finishes and settles its recorded jobs.
import { join } from "node:path";
import { approve, claim, con, getAllotment, getAllotmentOf, getJobState, post, toUnits, transfer } from "@conun/sdk";
import { Conun, developmentSigner } from "@conun/sdk/node";
import { createStorageService } from "@conun/storage-node";
import { deposit, employ, moveStake, planStakeMove } from "@conun/worker-node/internal/cli";
import { expect } from "chai";
import { viewChain } from "../../sdk/src/requester/plan/chain-view.ts";
import { mixer, mixerInput } from "../lib/programs.ts";
import { planVersion1Job } from "../lib/version-1-jobs.ts";
import { fixtureOf, resumeChain } from "./lib/fixtures.ts";
import { upgraded } from "./lib/upgraded.ts";

const STAKE = con("100");
const DIGEST = `0x${"cd".repeat(32)}` as const;
const { path, facts } = fixtureOf("c4cdf50f", "payments");

describe("an outdated market", function () {
  this.timeout(120_000);
  this.bail(true);
  const old = facts.deployment;
  const stack = new AsyncDisposableStack();
  const { signal } = new AbortController();
  const [requester, owner, operator] = [0, 7, 8].map((index) => developmentSigner(index));
  let [chain, storage, spec, jobId, current] = [];

  const connect = (deployment, signer) => Conun.connect({ rpc: chain.url, deployment, storage: storage.url, signer });

  before(async () => {
    chain = stack.adopt(await resumeChain(join(path, "payments-chain.br"), facts.time), (one) => one.stop());
    storage = stack.adopt(createStorageService({ dataDir: null, httpPort: 0 }), (one) => one.stop());
    await storage.start();
    await using conun = await connect(old, requester);
    const { client } = conun;
    await transfer(client, { to: owner.address, amount: STAKE });
    await conun.deposit(con("3"));
    const work = { programId: DIGEST, tasksRoot: DIGEST, manifestDigest: DIGEST, taskCount: 1, measured: undefined };
    const identity = { requester: requester.address, salt: DIGEST };
    spec = planVersion1Job({ budget: con("5"), limits: { steps: 1000n } }, work, await viewChain(client, {}), identity);
    await approve(client, { spender: old.market, amount: spec.budget });
    // As that release's client would have posted it.
    const unaware = { ...client, deployment: { ...client.deployment, isOutdated: false } };
    ({ jobId } = await post(unaware, { spec, hint: "none" }));
    await using staker = await connect(old, owner);
    await deposit(staker.client, STAKE, signal);
    await employ(staker.client, operator, { market: old.disputeGame, units: toUnits(STAKE) }, signal);
  });
  after(() => stack.disposeAsync());

  it("takes no job and no claim, before anything is uploaded or sent", async () => {
    await using conun = await connect(old, requester);
    await using worker = await connect(old, operator);
    const sent = () =>
      Promise.all(
        [requester, operator].map(({ address }) => chain.request("eth_getTransactionCount", address, "pending")),
      );
    const before = await sent();
    const attempts = [
      () => conun.map(mixer, [mixerInput(1000, 1)], { budget: con("5") }),
      () => post(conun.client, { spec: { ...spec, taskCount: 2n }, hint: "none" }),
      () => claim(worker.client, { spec, claims: [{ batch: 0n, slot: 0 }] }),
    ];
    for (const attempt of attempts) {
      const error = await attempt().catch((thrown) => thrown);
      expect(error.code).to.equal("MARKET_OUTDATED");
      expect(error.hint).to.include("conun network upgrade");
    }
    expect(await sent()).to.deep.equal(before);
    expect(await (await fetch(`${storage.url}/v0/status`)).json()).to.include({ blocks: 0 });
  });

  it("still shows and refunds its jobs, and pays out prepaid balances, after the upgrade", async () => {
    current = await upgraded(chain.url, old);
    await using conun = await connect(current, requester);
    const [earlier] = await conun.earlier();
    const before = await conun.balance();
    expect((await getJobState(earlier.client, { jobId })).spec).to.deep.equal(spec);
    await (await conun.attach(jobId)).cancel();
    await earlier.withdrawPrepaid(con("3"));
    expect((await conun.balance()) - before).to.equal(con("8"));
  });

  it("lets the whole stake move", async () => {
    await using conun = await connect(current, owner);
    const { client } = conun;
    const moves = await planStakeMove(client, operator.address, signal);
    await moveStake(client, { operator: operator.address, signer: operator }, moves, signal);
    const allotmentId = await getAllotmentOf(client, { operator: operator.address, market: current.disputeGame });
    expect((await getAllotment(client, { allotmentId })).units).to.equal(toUnits(STAKE));
  });
});
