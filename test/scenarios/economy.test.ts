import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { deployLocalEconomy } from "@conun/contracts/deploy";
import { ALLOCATIONS, SALE_CON } from "@conun/contracts/internal/deploy";
import {
  type Address,
  type Client,
  claimReward,
  con,
  getBalance,
  getJob,
  monthOf,
  readContract,
  writeContract,
} from "@conun/sdk";
import {
  buy,
  COIN,
  castVote,
  claimPurchase,
  collectProceeds,
  delegate,
  donate,
  formatSalePermit,
  getHolding,
  getProject,
  getProposal,
  getProposals,
  getRewards,
  getSale,
  getVaults,
  getVeto,
  parseSalePermit,
  payGrants,
  propose,
  queueProposal,
  registerProject,
  releaseUnsold,
  releaseVault,
  signSalePermit,
  splitFees,
  sponsorJob,
  suspendProject,
  vestedAt,
  vetoProposal,
} from "@conun/sdk/economy";
import type { ClientDeployment } from "@conun/sdk/internal";
import { encodeCall } from "@conun/sdk/internal/economy";
import { windowSeconds } from "@conun/sdk/protocol";
import { expect } from "chai";
import { parseEther, parseUnits } from "ethers";
import { Bench, runAll } from "../../sdk/test/support/bench.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";
import { until } from "../lib/until.ts";

useSimulation();

const PROGRAM = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));
const DAY = 86_400;
const MONTH = 30 * DAY;
const SUPPLY = con("5000000000");

/** Money from the first purchase to the last release, over four years. */
describe("four years of the token's economy", function () {
  this.timeout(300_000);
  let bench: Bench;
  let deployment: ClientDeployment;
  let founder: Client;

  const clientOf = (key: number) => bench.client(key, { deployment });
  const now = async () => (await founder.provider.getBlock("latest"))?.timestamp ?? 0;
  const passTo = async (time: number) => bench.pass(Math.max(1, time - (await now())));
  const holds = (address: string | undefined) => getBalance(founder, { address: address as Address });

  before(async () => {
    bench = await Bench.start();
    const sale = { softCap: parseEther("1000"), secondRound: DAY, duration: 2 * DAY, lock: 30 * DAY };
    deployment = await deployLocalEconomy(bench.anvil.url, bench.deployment as never, sale);
    founder = await clientOf(0);
  });
  after(() => bench?.stop());

  it("lets the council stop what votes decided, until a date", async () => {
    await delegate(founder);
    const data = encodeCall("splitter", "setResearchShare", { parts: 400_000 });
    const calls = [{ to: deployment.splitter as Address, data, value: 0n }];
    const { id } = await propose(founder, { description: "All for research", calls });
    await passTo((await getProposal(founder, { id })).opens + 1);
    await castVote(founder, { id, choice: "for" });
    await passTo((await getProposal(founder, { id })).closes + 1);
    const proposal = await getProposal(founder, { id });
    await queueProposal(founder, { proposal });
    const veto = await getVeto(founder);
    expect(veto.council).to.equal(founder.address);
    expect(veto.until).to.be.above(await now());
    await vetoProposal(founder, { proposal, reason: "A test" });
    const [known] = await getProposals(founder, { known: [proposal] });
    expect(known?.state).to.equal("cancelled");
  });

  it("brings each CON where it belongs, and leaves none behind", async () => {
    const { sale, splitter, research, treasury, rewards, market, registry } = deployment;
    const buyers = await Promise.all([1, 2].map(clientOf));
    const worker = await bench.worker(3);
    const owner = worker.owner.address as Address;

    // Two buyers, who pay in different coins.
    await passTo((await getSale(founder)).opens);
    const { closes, hardCap, terms, assets } = await getSale(founder);
    const dollar = assets.find(({ address }) => address !== COIN)?.address as Address;
    const pay = parseUnits("5000", 6);
    const asToken = { contract: "token", address: dollar } as const;
    await writeContract(founder, asToken, "transfer", [buyers[1]?.address, pay]);
    const bought: bigint[] = [];
    for (const [i, buyer] of buyers.entries()) {
      const permit = { buyer: buyer.address as Address, region: i, limitUsd: hardCap, until: closes, nonce: 1n, terms };
      const signature = await signSalePermit(founder, permit);
      const signed = parseSalePermit(formatSalePermit({ permit, signature }));
      const paid = i === 0 ? { asset: COIN, amount: parseEther("3") } : { asset: dollar, amount: pay };
      bought.push((await buy(buyer, { ...signed, ...paid })).con);
    }
    expect(bought).to.deep.equal([
      (parseEther("6000") * 10n ** 18n) / parseEther("0.03"),
      166_666_666_666_666_666_666_666n,
    ]);
    await passTo(closes);
    for (const asset of [COIN, dollar]) await collectProceeds(founder, { asset });
    await releaseUnsold(founder);
    const unsold = con(String(SALE_CON)) - (bought[0] as bigint) - (bought[1] as bigint);
    expect(await holds(research)).to.equal(unsold);

    // Nobody sets the listing: it is the end of the time for it.
    const { claimableFrom, listing } = await getSale(founder);
    await passTo(claimableFrom);
    for (const [i, buyer] of buyers.entries()) {
      await claimPurchase(founder, { buyer: buyer.address as Address });
      expect(await holds(buyer.address)).to.equal(bought[i]);
    }

    // Jobs are done all the while; fees are shared, rewards claimed, and what has vested is released.
    const requester = await bench.conun(4, { deployment: { ...deployment, disputeGame: undefined } });
    await writeContract(founder, "token", "transfer", [requester.address, con("100")]);
    const toBeneficiary = new Map<string, bigint>();
    let split = { rewards: 0n, research: 0n, treasury: 0n };
    for (let halfYear = 1; halfYear <= 8; halfYear++) {
      await passTo(Math.ceil((await now()) / MONTH) * MONTH + 1);
      const month = monthOf(await now());
      const job = await requester.map(PROGRAM, ["1000"], { budget: con("10"), price: { taskFee: con("1") } });
      await runAll({ jobId: job.id, spec: job.spec, hint: job.hint }, [worker]);
      await bench.pass(windowSeconds(job.spec) + 1);
      await job.settle();
      const shared = await splitFees(founder);
      split = {
        rewards: split.rewards + shared.rewards,
        research: split.research + shared.research,
        treasury: split.treasury + shared.treasury,
      };
      await payGrants(founder);
      await passTo(Number(month + 1n) * MONTH + 1);
      await claimReward(founder, { owner, month });
      await passTo(listing + halfYear * 6 * MONTH);
      const asked = await now();
      for (const vault of await getVaults(founder)) {
        const { name, releasable, start, end, total } = vault;
        const vested = vault.released + releasable;
        const [least, most] = [asked, (await now()) + 60].map((time) => vestedAt(vault, time)) as [bigint, bigint];
        expect(least <= vested && vested <= most, name).to.equal(true);
        const due = Math.min(1, Math.max(0, ((await now()) - start) / (end - start)));
        const released = toBeneficiary.get(name) ?? 0n;
        expect(Number(released + releasable), `${name} after ${halfYear * 6} months`).to.be.at.most(
          Number(total) * due + 1e15,
        );
        if (releasable > 0n) await releaseVault(founder, { name });
        toBeneficiary.set(name, released + releasable);
      }
    }

    // At the end each vault and the sale are empty, and everything else holds what came in and did not leave.
    await bench.pass(3 * MONTH);
    for (const vault of await getVaults(founder)) {
      expect(vault.released, vault.name).to.equal(con(String(ALLOCATIONS[vault.name].con)));
      expect(await holds(vault.address), vault.name).to.equal(0n);
    }
    const { claimed } = await getRewards(founder, { owner });
    expect(claimed > 0n && claimed < split.rewards).to.equal(true);
    await writeContract(founder, "rewards", "releaseRest", []);
    expect(await holds(rewards), "rewards that nobody can claim any more").to.equal(0n);
    expect(await holds(sale)).to.equal(0n);
    expect(await holds(splitter)).to.equal(0n);
    expect(await holds(research)).to.equal(unsold + split.research + split.rewards - claimed);
    expect(await holds(treasury)).to.equal(split.treasury);
    expect(await getHolding(founder, { asset: COIN, account: treasury as Address })).to.equal(parseEther("3"));
    expect(await getHolding(founder, { asset: dollar, account: treasury as Address })).to.equal(pay);
    for (const asset of [COIN, dollar]) {
      expect(await getHolding(founder, { asset, account: sale as Address })).to.equal(0n);
    }
    const { market: ofMarket, registry: ofRegistry } = await requester.solvency();
    expect([ofMarket.delta, ofRegistry.delta]).to.deep.equal([0n, 0n]);
    const everybody = [founder, ...buyers, requester.client, worker.owner].map(({ address }) => address);
    const all = await Promise.all([...everybody, research, treasury, market, registry].map(holds));
    expect(
      all.reduce((sum, amount) => sum + amount, 0n),
      "all CON that there is",
    ).to.equal(SUPPLY);
    expect(await readContract(founder, "token", "totalSupply", [])).to.equal(SUPPLY);
  });

  it("has a project pay for a job that its requester waits for, with notice and week by week", async () => {
    const requester = await bench.conun(4, { deployment });
    const { id } = await registerProject(requester.client, { about: "How proteins fold" });
    // In the place of a vote.
    const { timelock: from, research: to } = deployment;
    await bench.anvil.request("anvil_impersonateAccount", from);
    await bench.anvil.request("anvil_setBalance", from, "0xde0b6b3a7640000");
    const end = (await now()) + MONTH;
    for (const data of [
      encodeCall("research", "approve", { id, until: end }),
      encodeCall("research", "setCouncil", [founder.address as Address, end]),
    ]) {
      const hash = String(await bench.anvil.request("eth_sendTransaction", { from, to, data }));
      // ethers' `waitForTransaction` waits for a next block, for ever, where this one is mined between two of its looks.
      await until("the decision is mined", async () => (await founder.provider.getTransactionReceipt(hash)) !== null);
    }
    await donate(founder, { id, amount: con("16") });

    const own = await requester.estimate(PROGRAM, ["1000"], { project: id });
    expect(own.fees > 0n, "a budget of its own pays fees").to.equal(true);
    const job = await requester.map(PROGRAM, ["1000"], { project: id, budget: 0n, timeouts: { match: 14 * DAY } });
    expect(job.spec.postingDeadline).to.be.closeTo((await now()) + 17 * DAY, 60);
    await sponsorJob(requester.client, { spec: job.spec, amount: con("8") });
    const waited = job.wait();
    for (const [days, left] of [
      [3, con("12")],
      [7, con("9")],
    ] as const) {
      const before = (await getProject(founder, { id })).funds;
      await bench.pass(days * DAY);
      // What the requester could not do it tries again after a minute of the chain, which makes no block by itself.
      while ((await getProject(founder, { id })).funds === before) await sleep(200).then(() => bench.pass(60));
      expect((await getProject(founder, { id })).funds).to.equal(left);
    }
    await suspendProject(founder, { id });
    await waited;
    expect(await getJob(founder, { jobId: job.id })).to.include({ free: con("7"), seed: 0 });
  });
});
