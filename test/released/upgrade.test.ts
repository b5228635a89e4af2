// One story, in order, on the chain that c4cdf50f recorded. Its own market takes no work, so that is upgraded first.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { listen } from "@conun/cli-kit/internal";
import { parseDeployment, withUpgrades } from "@conun/contracts/internal";
import { artifactOf, deployUpgrade, isUpToDate, upgradeDecision, upgradeFault } from "@conun/contracts/internal/deploy";
import {
  con,
  createClient,
  getAccount,
  getAllotment,
  getAllotmentOf,
  getCredit,
  getDefender,
  NOBODY,
  setDefender,
  toUnits,
  transfer,
} from "@conun/sdk";
import { Conun, developmentSigner, filePassword, writeKeystore } from "@conun/sdk/node";
import { createStorageService } from "@conun/storage-node";
import { createWorker } from "@conun/worker-node/internal";
import { deposit, employ, moveStake, planStakeMove } from "@conun/worker-node/internal/cli";
import { expect } from "chai";
import { Contract, JsonRpcProvider } from "ethers";
import { pino } from "pino";
import { conun as command } from "../../cli/test/lib/cli.ts";
import { followUpgrades } from "../../sdk/src/members/upgrades.ts";
import { chainLookup } from "../../sdk/src/storage/service/assignments.ts";
import { stakeDefender, stakeRevoke } from "../../worker-node/src/commands/stake.ts";
import { loadConfig } from "../../worker-node/src/config/load.ts";
import { mixed, mixer, mixerInput, readMixed } from "../lib/programs.ts";
import { until } from "../lib/until.ts";
import { fixtureOf, resumeChain } from "./lib/fixtures.ts";
import { upgraded } from "./lib/upgraded.ts";

const STAKE = con("100");
const { path, facts } = fixtureOf("c4cdf50f", "payments");

describe("an upgrade of a market with open jobs", function () {
  this.timeout(240_000);
  this.bail(true);
  const stack = new AsyncDisposableStack();
  const { signal } = new AbortController();
  const [owner, operator, defender] = [7, 8, 9].map((index) => developmentSigner(index));
  const jobs = {};
  let [old, chain, provider, governor, storage, folder, worker, upgrade, current] = [];

  const connect = (deployment) =>
    Conun.connect({ rpc: chain.url, deployment, storage: storage.url, signer: developmentSigner(0) });
  const asOwner = async (deployment, use) => {
    const client = await createClient({ rpc: chain.url, deployment, signer: owner });
    return use(client).finally(() => client.close());
  };
  const move = () =>
    asOwner(current, async (client) => {
      const moves = await planStakeMove(client, operator.address, signal);
      return moveStake(client, { operator: operator.address, signer: operator }, moves, signal);
    });
  const startWorker = async (deployment, config = {}) => {
    await worker?.stop();
    const places = { dataDir: join(folder, "worker"), lockDir: join(folder, "locks") };
    const settings = { config: { work: { cores: 1 }, log: { level: "error" }, ...config } };
    worker = await createWorker({ operator, rpc: chain.url, deployment, ...places, ...settings });
    await worker.start();
  };
  const pass = async (seconds) => {
    await chain.request("evm_increaseTime", seconds);
    await chain.request("evm_mine");
  };
  const post = (conun, value, options = {}) =>
    conun.map(mixer, [mixerInput(1000, value)], { budget: con("5"), auditRate: 0, ...options });
  const outputsOf = async (job) => (await Array.fromAsync(job.results())).map(({ output }) => readMixed(output));
  const typed = async (...words) => {
    const where = ["--rpc", chain.url, "--storage", storage.url, "--deployment", join(folder, "deployment.json")];
    const env = { CONUN_CONFIG_DIR: join(folder, "config"), CONUN_DATA_DIR: join(folder, "data") };
    const { code, stdout, stderr } = await command([...words, ...where, "--yes"], env);
    expect(code, stderr).to.equal(0);
    return stdout;
  };

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "conun-upgrade-"));
    stack.defer(() => rmSync(folder, { recursive: true, force: true }));
    chain = stack.adopt(await resumeChain(join(path, "payments-chain.br"), facts.time), (one) => one.stop());
    // The search for a job's key reads the state of recent blocks, which the recording lacks.
    await chain.request("anvil_mine", 70);
    old = await upgraded(chain.url, facts.deployment);
    provider = new JsonRpcProvider(chain.url, undefined, {
      staticNetwork: true,
      cacheTimeout: -1,
      batchMaxCount: 1,
      pollingInterval: 50,
    });
    stack.defer(() => provider.destroy());
    governor = await provider.getSigner(0);
    storage = stack.adopt(createStorageService({ dataDir: null, httpPort: 0, keeper: true }), (one) => one.stop());
    await storage.start();
    await using conun = await connect(old);
    await transfer(conun.client, { to: owner.address, amount: STAKE });
    await conun.deposit(con("3"));
    await asOwner(old, async (client) => {
      await deposit(client, STAKE, signal);
      await employ(client, operator, { market: old.disputeGame, units: toUnits(STAKE) }, signal);
      await setDefender(client, { defender: defender.address });
    });
    await startWorker(old);
    stack.defer(() => worker.stop());
  });
  after(() => stack.disposeAsync());

  it("starts from a market on which today's client and worker finish a job", async () => {
    await using conun = await connect(old);
    const job = await post(conun, 1, { key: "before" });
    expect(await outputsOf(job)).to.deep.equal([mixed(1000, 1)]);
    expect((await job.settle()).spent > 0n).to.equal(true);
    jobs.finished = job.id;

    const { spec, hint } = await conun.prepare(mixer, [mixerInput(1000, 2)], { budget: con("5"), auditRate: 0 });
    jobs.open = (await conun.submit({ spec: { ...spec, challengeWindow: 600 }, hint })).id;
    const isRevealed = ({ job, status }) => job === jobs.open && status === "revealed";
    await until("the second job is revealed", () => worker.status().commitments.some(isRevealed));
    await worker.stop();
  });

  it("resumes an interrupted deployment", async () => {
    let sent = [];
    const interrupt = (creations) => {
      sent = [...creations];
      if (sent.length === 3) throw new Error("interrupted");
    };
    const attempt = deployUpgrade(governor, old, { onSent: interrupt, pollingMs: 20 });
    expect(await attempt.catch(({ message }) => message)).to.equal("interrupted");
    await provider.waitForTransaction(sent[2]);
    upgrade = await deployUpgrade(governor, old, { sent, pollingMs: 20 });
    expect(upgrade.creations.slice(0, 3)).to.deep.equal(sent);
    expect(await upgradeFault(provider, old, upgrade)).to.equal(undefined);
    expect(await isUpToDate(provider, facts.deployment)).to.equal(false);
    expect(await isUpToDate(provider, withUpgrades(old, [upgrade]))).to.equal(true);
  });

  it("is not verified with other code, addresses or settings", async () => {
    const faultOf = (changes) => upgradeFault(provider, old, { ...upgrade, ...changes });
    // The same deployed code, from another creation transaction.
    const other = await governor.sendTransaction({ data: `${artifactOf("Machine").bytecode}00` });
    const creations = upgrade.creations.with(3, (await other.wait()).hash);
    expect(await faultOf({ creations })).to.include("its Machine was not created from this release's code");
    expect(await faultOf({ disputeGame: old.disputeGame })).to.include("other contracts or settings");
    expect(await faultOf({ fees: { ...upgrade.fees, council: owner.address } })).to.include(
      "other contracts or settings",
    );
    expect(await faultOf({ from: upgrade.market })).to.include("not the current market");
  });

  it("counts for clients only when two validators' chains show that it was executed", async () => {
    const yes = JSON.stringify({ id: 1, jsonrpc: "2.0", result: `0x${"1".padStart(64, "0")}` });
    const dishonest = stack.adopt(
      await listen(
        createServer((_, response) => response.end(yes)),
        0,
        "127.0.0.1",
      ),
      (one) => one.stop(),
    );
    const relay = createServer(async (request, response) => {
      const asked = {
        method: "POST",
        body: Buffer.concat(await request.toArray()),
        headers: { "content-type": "application/json" },
      };
      response.end(await (await fetch(chain.url, asked)).text());
    });
    const honest = stack.adopt(await listen(relay, 0, "127.0.0.1"), (one) => one.stop());
    const reports = [
      { url: dishonest.url, upgrades: [upgrade] },
      { url: honest.url, upgrades: [] },
    ];
    const followed = () => followUpgrades(old, reports, 2, signal);
    const decision = upgradeDecision(upgrade);
    await (await governor.sendTransaction({ to: old.timelock, data: decision.schedule(0) })).wait();
    expect(await followed()).to.deep.equal(old);
    await (await governor.sendTransaction({ to: old.timelock, data: decision.execute })).wait();
    writeFileSync(join(folder, "deployment.json"), JSON.stringify(await followed()));
    current = parseDeployment(JSON.parse(readFileSync(join(folder, "deployment.json"), "utf8")));
    expect(current).to.include({
      market: upgrade.market,
      rewards: upgrade.fees.rewards,
      token: old.token,
      registry: old.registry,
    });
    expect(current.previous.map(({ market }) => market)).to.deep.equal([facts.deployment.market, old.market]);
    const councilOf = ({ research }) => new Contract(research, artifactOf("ResearchFund").abi, provider).councilUntil();
    expect(await councilOf(current)).to.equal(await councilOf(old));
  });

  it("keeps the worker and its defender in the old market until it has settled, and keeps the whole stake", async () => {
    await using conun = await connect(current);
    const [, earlier] = await conun.earlier();
    const { spec } = await conun.attach(jobs.open);
    expect(await move()).to.equal(toUnits(spec.bond));
    await startWorker(current, { accept: { resolvers: [old.disputeGame, current.disputeGame] } });
    await until("it waits for its result", () => worker.status().commitments.length === 1);
    expect(worker.status().newMarket).to.equal(current.market);
    const logged = [];
    const startDefender = async (deployment) => {
      const started = await createWorker({
        ...{ operator: defender, rpc: chain.url, deployment, works: false },
        ...{ dataDir: join(folder, "defender"), lockDir: join(folder, "locks") },
        config: { work: { cores: 1 }, defend: { for: [owner.address] } },
        log: pino({}, { write: (line) => void logged.push(line) }),
      });
      stack.defer(() => started.stop());
      await started.start();
      return started;
    };
    await (await startDefender(old)).stop();
    const guard = await startDefender(current);
    const stays = () => logged.some((line) => line.includes("staying in the old market"));
    await until("the defender has decided", () => stays() || guard.superseded.aborted);
    expect(guard.superseded.aborted, "the defender has left an open result").to.equal(false);
    await pass(700);
    await until("both have left", () => worker.superseded.aborted && guard.superseded.aborted, {
      seconds: 30,
      context: () => JSON.stringify(worker.status()),
    });
    expect((await (await conun.attach(jobs.open)).settle()).spent > 0n).to.equal(true);
    expect(await getCredit(earlier.client, { owner: owner.address })).to.equal(0n);
    expect((await conun.balance(owner.address)) > 0n).to.equal(true);

    expect(await move()).to.equal(0n);
    expect(await asOwner(current, (client) => planStakeMove(client, operator.address, signal))).to.deep.equal([]);
    const allotmentId = await getAllotmentOf(conun.client, { operator: operator.address, market: current.disputeGame });
    expect((await getAllotment(conun.client, { allotmentId })).units).to.equal(toUnits(STAKE));
    expect((await getAccount(conun.client, { owner: owner.address })).stake).to.equal(toUnits(STAKE));
  });

  it("runs a job in the new market, and posts no job twice", async () => {
    await using conun = await connect(current);
    const job = await post(conun, 3);
    await startWorker(current);
    expect(worker.status().newMarket).to.equal(undefined);
    expect(await outputsOf(job)).to.deep.equal([mixed(1000, 3)]);
    expect((await job.settle()).spent > 0n).to.equal(true);
    jobs.after = job.id;
    expect((await post(conun, 1, { key: "before" })).id).to.equal(jobs.finished);
    await worker.stop();
  });

  it("keeps old jobs and prepaid balances reachable", async () => {
    await using conun = await connect(current);
    expect(await outputsOf(await conun.attach(jobs.finished))).to.deep.equal([mixed(1000, 1)]);
    const lookup = chainLookup(async () => conun.client);
    const place = { chainId: old.chainId, market: old.market, jobId: jobs.finished };
    expect(await lookup.isSettled(place, signal)).to.equal(true);

    const listed = JSON.parse(await typed("job", "list", "--output", "json")).jobs.map(({ jobId }) => jobId);
    expect(listed).to.deep.equal([jobs.after, jobs.open, jobs.finished]);
    for (const id of [jobs.finished, jobs.after])
      expect(await typed("job", "describe", id.slice(0, 10))).to.include(id);
    await typed("job", "get", jobs.finished, "--out", join(folder, "out"));
    const files = readdirSync(join(folder, "out"), { withFileTypes: true }).filter((one) => one.isFile());
    const contents = files
      .map(({ name }) => readFileSync(join(folder, "out", name)))
      .filter(({ length }) => length === 8);
    expect(contents.map(readMixed)).to.deep.equal([mixed(1000, 1)]);

    const before = await conun.balance();
    const unclaimed = await post((await conun.earlier())[1], 4);
    await typed("job", "cancel", unclaimed.id);
    const withdrawal = /conun (prepaid withdraw .*)/.exec(await typed("prepaid", "show"))[1];
    await typed(...withdrawal.split(" "));
    expect((await conun.balance()) - before).to.equal(con("3"));
  });

  it("revokes an operator and a defender that were not moved", async () => {
    await using conun = await connect(current);
    await transfer(conun.client, { to: owner.address, amount: STAKE });
    const stolen = developmentSigner(6);
    await asOwner(old, async (client) => {
      await deposit(client, STAKE, signal);
      await employ(client, stolen, { market: old.disputeGame, units: toUnits(STAKE) }, signal);
    });
    const keys = { wallet: join(folder, "wallet.json"), walletPasswordFile: join(folder, "password") };
    writeFileSync(keys.walletPasswordFile, "correct horse", { mode: 0o600 });
    await writeKeystore(keys.wallet, owner.privateKey, [filePassword(keys.walletPasswordFile)], { scryptN: 4096 });
    const env = { CONUN_CONFIG_DIR: join(folder, "config"), CONUN_DATA_DIR: join(folder, "data") };
    const loaded = loadConfig({ env, flags: { rpc: [chain.url], deployment: join(folder, "deployment.json") } });
    const context = { loaded, out: { result: () => undefined, note: () => undefined }, yes: true, signal };

    await stakeRevoke(context, stolen.address, keys);
    expect(await getAllotmentOf(conun.client, { operator: stolen.address, market: old.disputeGame })).to.equal(0);
    await stakeDefender(context, "none", keys);
    expect(await getDefender(conun.client, { owner: owner.address, resolver: old.disputeGame })).to.equal(NOBODY);
  });
});
