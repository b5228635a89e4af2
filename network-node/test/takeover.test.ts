import { artifactOf, deployLocalSale, type Lock, SUPPLY } from "@conun/contracts/internal/deploy";
import { type Address, con } from "@conun/sdk";
import { expect } from "chai";
import { type Takeover, verifyTakeover } from "../src/takeover/allot.ts";
import { checkChain } from "../src/takeover/check-chain.ts";
import type { Inside, TakeoverFile } from "../src/takeover/file.ts";
import { formatTakeover, parseTakeover } from "../src/takeover/file.ts";
import { fingerprintOf, kindOf } from "../src/takeover/inside/code.ts";
import { type Made, makeTakeover } from "../src/takeover/make/make.ts";
import { compute, DAY, DELEGATOR, type OldChain, POOL, sell, stake, startSale } from "./lib/old-chain.ts";
import { refusalOf } from "./lib/refusal.ts";

const { signal } = new AbortController();
const small = (address: string) => address.toLowerCase() as Address;

const freeOf = ({ shares }: Takeover, who: string): bigint =>
  shares.flatMap((share) => (share.to === small(who) && "amount" in share ? [share.amount] : []))[0] ?? 0n;
const locksOf = ({ shares }: Takeover, who: string): Lock[] =>
  shares.flatMap((share) => (share.to === small(who) && "lock" in share ? [share.lock] : []));
const potOf = ({ potted }: Takeover) => Object.fromEntries(potted.map(({ what, amount }) => [what, amount]));

describe("taking over CON with all that its contracts keep", function () {
  this.timeout(120_000);
  let old: OldChain;
  let jobs: Awaited<ReturnType<typeof compute>>;
  let made: Made;
  let begun: unknown;
  let saved: unknown;
  const make = (deployment = old.deployment) =>
    makeTakeover({ rpc: [old.node.url], token: deployment.token, deployment, signal });
  const balanceOf = (account: string) => old.token.read<bigint>("balanceOf", account);
  const changed = (change: Partial<TakeoverFile>) => parseTakeover(formatTakeover({ ...made.file, ...change }));
  const refusal = (change: Partial<TakeoverFile>) =>
    refusalOf("TAKEOVER_INVALID", async () => verifyTakeover(changed(change)));
  const within = (contract: string, change: (inside: Inside) => Partial<Inside>) => ({
    inside: made.file.inside.map((one) => (one.contract === small(contract) ? { ...one, ...change(one) } : one)),
  });

  before(async () => {
    old = await startSale();
    begun = await old.node.request("evm_snapshot");
    await sell(old);
    await stake(old);
    jobs = await compute(old);
    made = await make();
  });
  beforeEach(async () => {
    saved = await old.node.request("evm_snapshot");
  });
  afterEach(() => old.node.request("evm_revert", saved));
  after(() => old?.node.stop());

  it("knows the code of today's contracts: else compare their slots, and add the fingerprint", () => {
    const names = { token: "ConunToken", sale: "TokenSale", vault: "VestingVault", registry: "WorkerRegistry" };
    for (const [kind, name] of Object.entries({ ...names, market: "JobMarket" })) {
      const code = artifactOf(name).deployedBytecode as string;
      expect(kindOf(code), `${name} is ${fingerprintOf(code)}`).to.equal(kind);
    }
  });

  it("finds what is left in a market that an upgrade has replaced", async () => {
    // Any contract without CON can stand for the new market.
    const deployment = { ...old.deployment, market: old.deployment.annex, previous: [old.deployment] };
    expect((await make(deployment)).takeover.shares).to.deep.equal(made.takeover.shares);
  });

  it("gives out the supply that was not burned, as a file proves it that is the same each time", async () => {
    const { file, takeover } = made;
    const amounts = takeover.shares.map((one) => ("amount" in one ? one.amount : one.lock.total - one.lock.released));
    expect([takeover.supply, amounts.reduce((a, b) => a + b)]).to.deep.equal(Array(2).fill(SUPPLY - con(123)));
    expect(await verifyTakeover(changed({}))).to.deep.equal(takeover);
    expect(formatTakeover((await make()).file)).to.equal(formatTakeover(file));
    await checkChain(takeover, { rpc: [old.node.url], signal });
  });

  it("keeps what was bought, and what vests, locked until the same dates", async () => {
    const listing = await old.sale.read<bigint>("listing");
    const bought = { total: con(100_000), released: 0n, start: listing + BigInt(365 * DAY), duration: 0n, steps: 0n };
    expect([freeOf(made.takeover, old.buyer), locksOf(made.takeover, old.buyer)]).to.deep.equal([con(5), [bought]]);
    const calendarOf = async (name: "operation" | "team" | "advisors", total: number): Promise<Lock> => {
      const read = (what: string, ...args: unknown[]) => old.vault(name).read<bigint>(what, ...args);
      const times = { start: await read("start"), duration: await read("duration"), steps: await read("STEPS") };
      return { total: con(total), released: await read("released(address)", old.token.address), ...times };
    };
    expect(locksOf(made.takeover, old.heir)).to.deep.equal([await calendarOf("operation", 250e6)]);
    expect(freeOf(made.takeover, old.heir)).to.equal(locksOf(made.takeover, old.heir)[0]?.released);
    expect(locksOf(made.takeover, old.deployer)).to.deep.include(await calendarOf("advisors", 100e6));
    expect(locksOf(made.takeover, "members")).to.deep.equal([await calendarOf("team", 250e6)]);
  });

  it("gives owners their stake and earnings, and payers what the market would give back", async () => {
    const { market, requester, sponsor, worker } = old;
    expect(freeOf(made.takeover, old.staker)).to.equal(con(970));
    const earned = await market.read<bigint>("credit", worker);
    expect([earned > 0n, freeOf(made.takeover, worker)]).to.deep.equal([true, con(10 ** 6) + earned]);
    expect((await market.read<{ reserved: bigint }>("job", jobs.claimedId)).reserved > 0n).to.equal(true);
    await market.send(requester, "close", jobs.shared);
    await market.send(sponsor, "refund", jobs.shared, sponsor);
    expect((await balanceOf(sponsor)) / con(1), "a part was spent").to.equal(99n);
    expect(freeOf(made.takeover, sponsor)).to.equal(await balanceOf(sponsor));
    expect(freeOf(made.takeover, requester)).to.equal((await balanceOf(requester)) + con(11) + con(3));
  });

  it("lists what is nobody's, or a contract's, for the members' pot", async () => {
    expect(potOf(made.takeover)).to.deep.equal({
      "sale: not sold": con(1_750_000_000 - 120_000),
      "a contract: vesting": con(250e6),
      "treasury: balance": con(600),
      "a contract: balance": con(70),
      "registry: slashed stake": con(30),
      "a contract: stake": con(9),
      "market: fees": await old.market.read("fees"),
    });
    expect([freeOf(made.takeover, POOL), freeOf(made.takeover, DELEGATOR)]).to.deep.equal([0n, con(8)]);
  });

  it("frees what was bought when its lock is over, and gives nobody twice what it has claimed", async () => {
    await old.pass(365 * DAY);
    await old.sale.send(old.buyer, "claim", old.buyer);
    const { takeover } = await make();
    expect([freeOf(takeover, old.buyer), locksOf(takeover, old.buyer)]).to.deep.equal([con(100_005), []]);
    expect(freeOf(takeover, old.sponsor) - freeOf(made.takeover, old.sponsor)).to.equal(con(20_000));
  });

  it("refuses a file in which a balance is changed, or a holder left out", async () => {
    const { [old.buyer]: own = 0n, ...others } = made.file.balances;
    const shifted = { ...others, [old.buyer]: own + 1n, [DELEGATOR]: con(8) - 1n };
    expect(await refusal({ balances: shifted })).to.match(/balance of 0x\w+ is not the one that is proved/);
    expect(await refusal({ balances: others })).to.contain("a holder is left out");
    expect(await refusal({ decimals: 17 })).to.contain("layout and decimals");
    expect(await refusal({ layout: { ...made.file.layout, balances: 2n ** 200n } })).to.contain('damaged in "layout"');
  });

  it("refuses a file that leaves out a buyer, a staker or a payer, or names one twice", async () => {
    const without = (who: string) => (one: Inside) => ({ accounts: one.accounts.filter((other) => other !== who) });
    const { sale, registry, market } = old.deployment;
    expect(await refusal(within(sale, without(old.buyer)))).to.contain("buyer of the sale is left out");
    expect(await refusal(within(registry, without(old.staker)))).to.contain("owner of stake is left out");
    const alone = ({ jobs }: Inside) => ({ jobs: jobs.map(({ spec }) => ({ spec, payers: [] })) });
    expect(await refusal(within(market, alone))).to.contain("payer of the job");
    expect(await refusal(within(market, ({ jobs }) => ({ jobs: [...jobs, ...jobs] })))).to.contain("twice");
    const twice = ({ accounts }: Inside) => ({ accounts: [...accounts, ...accounts] });
    expect(await refusal(within(market, twice))).to.contain('damaged in "inside"');
    expect(await refusal({ inside: [...made.file.inside, ...made.file.inside] })).to.contain("twice");
  });

  it("refuses a file that calls an account a contract, or a stranger's contract CONUN's", async () => {
    expect(await refusal({ contracts: [old.deployer] })).to.contain("said to be a contract, and is none");
    expect(await refusal({ inside: [{ contract: POOL, accounts: [], jobs: [] }] })).to.contain("is not a sale, vault");
    const unnamed = await verifyTakeover(changed({ contracts: [] }));
    expect(locksOf(unnamed, "members"), "a large owner is known without being named").to.have.length(1);
  });

  it("refuses a file with another block, or without any one of its nodes", async () => {
    await old.work.give(old.buyer, 1n);
    expect(await refusal({ header: (await make()).file.header })).to.contain("of another block");
    expect(await refusal({ header: "0xc0" })).to.contain("header is none");
    const { proof, header } = made.file;
    for (const gone of proof.filter((_, index) => index % 16 === 0)) {
      expect(await refusal({ proof: proof.filter((node) => node !== gone) })).to.contain("is missing");
    }
    // Another parent: the proofs hold, and only the chain can tell.
    const forged = await verifyTakeover(changed({ header: `0x${header.slice(2, 12)}00000000${header.slice(20)}` }));
    const held = () => checkChain(forged, { rpc: [old.node.url], signal });
    expect(await refusalOf("TAKEOVER_INVALID", held)).to.contain("has no block");
  });

  it("waits for an open sale; after a failed one vaults have dates only by its successor", async () => {
    await old.node.request("evm_revert", begun);
    saved = await old.node.request("evm_snapshot");
    await old.buy(old.buyer, "0.1");
    expect(await refusalOf("TOKEN_UNFIT", make)).to.contain("The sale is open");
    await old.pass(15 * DAY);
    const { takeover } = await make();
    expect(takeover.shares.filter((share) => "lock" in share || share.to === old.buyer)).to.deep.equal([]);
    expect(potOf(takeover)).to.include({ "vault team: without dates, as the sale has failed": con(250e6) });
    const next = await deployLocalSale(old.node.url, old.deployment, { tokens: con(10 ** 6), softCap: con(1000) });
    const [operation] = locksOf((await make({ ...old.deployment, ...next })).takeover, old.deployer);
    expect(operation?.start).to.equal(await old.vault("operation").read("start"));
  });
});
