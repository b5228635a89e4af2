import { mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join, resolve } from "node:path";
import { json } from "node:stream/consumers";
import { listen } from "@conun/cli-kit/internal";
import {
  type Address,
  type Client,
  type ClientOptions,
  Conun,
  con,
  createClient,
  getBalance,
  getGasFunds,
  signPermit,
  stakeWithPermit,
  toCoins,
  toCon,
  transfer,
} from "@conun/sdk";
import type { Exchanged } from "@conun/sdk/internal";
import { connectExternalSigner, filePassword, saveNetwork, writeKeystore } from "@conun/sdk/node";
import { RELAY_METHOD } from "@conun/sdk/protocol";
import { expect } from "chai";
import { type HDNodeWallet, toQuantity, Wallet } from "ethers";
import { primesPath } from "../../cli/src/installed.ts";
import { conun } from "../../cli/test/lib/cli.ts";
import { expectResults, followed, inputOf, JOB, PROGRAM } from "../../test/lib/long-runs.ts";
import { startSigner } from "../../test/lib/signer.ts";
import { until } from "../../test/lib/until.ts";
import { WorkerProcess } from "../../test/lib/worker.ts";
import { mattersOf } from "../../worker-node/src/alerts/matters.ts";
import type { OwnDeployment } from "../src/folder/genesis.ts";
import { portsOf } from "../src/folder/settings.ts";
import type { Member } from "../src/member/member.ts";
import { describeWithEngines, startNetwork, type TestNetwork } from "./lib/network.ts";
import { peopleOf } from "./lib/people.ts";

const fresh = (): HDNodeWallet => Wallet.createRandom();
const at = ({ address }: { readonly address: string }) => address as Address;
/** Each is sent 10 CON, and nothing else. */
const [busy, twice, spender, asker, lone, detour, patient, ...signing] = Array.from({ length: 10 }, fresh) as [
  ...[HDNodeWallet, HDNodeWallet, HDNodeWallet, HDNodeWallet, HDNodeWallet, HDNodeWallet, HDNodeWallet],
  ...HDNodeWallet[],
];
const HELD = con("10");
const failureOf = (work: Promise<unknown>) =>
  work.then(
    () => expect.fail("it did not fail"),
    (error) => error,
  );

describeWithEngines("somebody who has nothing but CON", () => {
  let network: TestNetwork;
  let member: Member;
  let deployment: OwnDeployment;
  let reader: Client;
  const opened = new AsyncDisposableStack();

  async function clientOf(signer: ClientOptions["signer"], rpc = [`${member.url}/rpc`]) {
    const told: Exchanged[] = [];
    const client = await createClient({ rpc, deployment, signer, onTopUp: (one) => told.push(one) });
    opened.defer(() => client.close());
    return { client, told };
  }
  const conOf = (who: { readonly address: string }) => getBalance(reader, { address: at(who) });
  const coinsOf = (who: { readonly address: string }) => reader.provider.getBalance(who.address);

  before(async () => {
    const holders = [busy, twice, spender, asker, lone, detour, patient, ...signing];
    network = await startNetwork(1, { grants: holders.map((one) => ({ account: at(one), con: HELD })) });
    member = network.members[0] as Member;
    deployment = member.folder.genesis.deployment;
    reader = (await clientOf(undefined)).client;
  });
  after(() => opened.disposeAsync().then(() => network?.stop()));

  it("sends with a key, an external signer or a browser's wallet, and a member pays for the first exchange", async () => {
    const keys = signing.map(({ privateKey }) => [privateKey]) as [string[], string[], string[]];
    const habits = { dialect: "sends", rpc: `${member.url}/rpc` } as const;
    const [external, behindWallet] = await Promise.all([startSigner(keys[1]), startSigner(keys[2], habits)]);
    opened.defer(async () => void (await Promise.all([external.stop(), behindWallet.stop()])));
    const request = async ({ method, params = [] }: { method: string; params?: unknown }) => {
      const url = /^eth_(accounts|send|sign)/.test(method) ? behindWallet.url : habits.rpc;
      const answer = await fetch(url, {
        method: "POST",
        body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }),
      });
      const { result, error } = (await answer.json()) as { result?: unknown; error?: object };
      return error === undefined ? result : Promise.reject(error);
    };
    const signers = [signing[0], await connectExternalSigner(external.url), { request }];
    const staking = signers.map(async (signer) => {
      const { client, told } = await clientOf(signer);
      // By a permit, whose number the exchange must not take; and it leaves the amount.
      await stakeWithPermit(client, { amount: con("9.999") });
      expect(told.map(({ isRelayed }) => isRelayed)).to.deep.equal([true]);
      expect(await conOf(client as { address: Address })).to.equal(con("0.001") - (told[0] as Exchanged).amount);
      expect(client.money?.coinsPerCon).to.equal(1);
    });
    await Promise.all(staking);
  });

  it("exchanges once for many transactions, by itself for what it sends along, and beside another program", async () => {
    const [{ client, told }, ...two] = await Promise.all([clientOf(busy), clientOf(twice), clientOf(twice)]);
    const to = fresh();
    const senders = [client, client, client, ...two.map((one) => one.client)];
    await Promise.all(senders.map((one) => transfer(one, { to: at(to), amount: 1n })));
    expect([await conOf(to), told.length]).to.deep.equal([5n, 1]);
    const pay = (value: bigint) => client.tx?.send({ to: at(to), data: "0x", value, kind: "bond" }) as Promise<unknown>;
    await Promise.all([pay(con("2")), pay(con("3"))]);
    expect(await coinsOf(to)).to.equal(con("5"));
    expect(told.map(({ isRelayed }) => isRelayed)).to.deep.equal([true, false, false]);
    expect(await failureOf(pay(con("6")))).to.include({ code: "GAS_TOO_LOW" });
    expect(Number(await getGasFunds(client, { address: at(busy) })) / 1e18).to.be.within(4.9999, 5);
  });

  it("is told to spend less where nothing would be left for gas, and nothing is exchanged", async () => {
    const { client } = await clientOf(spender);
    const all = await failureOf(transfer(client, { to: at(busy), amount: HELD }));
    expect(all.message).to.contain("holds 10 CON, which leaves nothing for gas beside the 10 CON that it spends");
    expect(all.hint).to.contain("spend a little less");
    expect(await failureOf(toCoins(client, { amount: HELD + 1n }))).to.include({ code: "BALANCE_TOO_LOW" });
    expect(await failureOf(toCon(client))).to.include({ code: "BALANCE_TOO_LOW" });
    expect([await conOf(spender), await coinsOf(spender)]).to.deep.equal([HELD, 0n]);
  });

  it("gets from a member only an exchange that holds, helps, and that it cannot pay for", async () => {
    const { client } = await clientOf(asker);
    const permit = async (amount: bigint) => ({
      ...{ holder: asker.address, amount: toQuantity(amount) },
      ...(await signPermit(client, { spender: deployment.exchange, amount })),
    });
    const ask = (given: unknown) => network.provider().send(RELAY_METHOD, [given]);
    const refusal = async (given: unknown) => (await failureOf(ask(given))).error.message;
    const sent = () => network.provider().getTransactionCount(network.wallet().address, "pending");
    const [before, good] = [await sent(), await permit(con("1"))];
    for (const bad of [null, { ...good, holder: "me" }, { ...good, amount: "-1" }, { ...good, v: 1 }]) {
      expect(await refusal(bad)).to.contain("a permit has holder");
    }
    expect(await refusal({ ...good, amount: toQuantity(con("2")) })).to.equal("execution reverted");
    expect(await refusal(await permit(HELD + 1n))).to.equal("execution reverted");
    expect(await refusal(await permit(1n))).to.contain("would not pay for the gas");
    const both = await Promise.allSettled([ask(good), ask(good)]);
    expect(both.map(({ status }) => status)).to.have.members(["fulfilled", "rejected"]);
    expect(await refusal(await permit(con("1")))).to.contain("can pay for this itself");
    expect([(await sent()) - before, await coinsOf(asker)]).to.deep.equal([1, con("1")]);
  });

  it("goes on to the next member where one pays for no more, and says so where none is reached", async () => {
    const rpc = `${member.url}/rpc`;
    let refused = 0;
    const spent = createServer(async (request, response) => {
      const call = (await json(request)) as { id: number; method: string };
      const error = { code: -32005, message: "too many requests" };
      if (call.method === RELAY_METHOD && ++refused > 0)
        return void response.end(JSON.stringify({ id: call.id, error }));
      response.end(await (await fetch(rpc, { method: "POST", body: JSON.stringify(call) })).text());
    });
    const first = await listen(spent, 0, "127.0.0.1");
    opened.defer(() => first.stop());
    const { client } = await clientOf(detour, [first.url, rpc]);
    expect(await toCoins(client, { amount: con("1") })).to.include({ isRelayed: true });
    expect([refused, await coinsOf(detour)]).to.deep.equal([1, con("1")]);

    const geth = await clientOf(lone, [`http://127.0.0.1:${portsOf(member.folder.settings).rpc}`]);
    expect(await failureOf(transfer(geth.client, { to: at(busy), amount: 1n }))).to.include({ code: "RELAY_REFUSED" });
  });

  it("is funded by a member, stakes a worker, has a job computed, and takes back what was for gas", async () => {
    const home = join(network.path, "home");
    const env = { CONUN_CONFIG_DIR: home, CONUN_DATA_DIR: home, CONUN_NETWORK: "test" };
    const [rpc, password] = [`${member.url}/rpc`, join(home, "password")];
    mkdirSync(join(home, "networks"), { recursive: true });
    writeFileSync(password, "secret", { mode: 0o600 });
    const definition = { name: "test", rpc: [rpc], storage: [`${member.url}/storage`], deployment };
    await saveNetwork(definition, { path: join(home, "networks.json") });
    const [requester, owner, operator] = [fresh(), fresh(), fresh()];
    const walletOf = ({ address }: HDNodeWallet) => join(home, `${address}.json`);
    for (const one of [requester, owner]) {
      await writeKeystore(walletOf(one), one.privateKey, [filePassword(password)], { scryptN: 4096 });
    }
    const typed = (...args: string[]) =>
      conun([...args, "--wallet", walletOf(requester), "--password-file", password], env);
    const done = async (...args: string[]) => {
      const { code, stdout, stderr } = await typed(...args);
      expect(code, stderr).to.equal(0);
      return stdout + stderr;
    };

    expect((await typed("wallet", "fund")).stderr).to.contain(`${member.folder.settings.name} (${member.url})`);
    writeFileSync(join(home, "networks", "test.json"), JSON.stringify([join(home, "gone"), member.folder.path]));
    expect((await typed("wallet", "fund", "--amount", "2000000")).stderr).to.contain("Give a smaller --amount");
    expect(await done("wallet", "fund", "--amount", "150")).to.contain("got 150 CON from the validator");
    expect((await typed("wallet", "send", deployment.exchange, "1", "--yes")).stderr).to.contain("would be lost");
    expect(await done("wallet", "send", owner.address, "102", "--yes")).to.contain("are set aside for gas");
    // So that the job, too, is posted without any.
    await done("wallet", "exchange", "back");

    const worker = await WorkerProcess.create(home, { name: "worker", owner, operator, rpc, deployment }, "secret");
    opened.defer(async () => void (await worker.kill()));
    const stake = (...args: string[]) =>
      worker.run("stake", ...args, "--wallet", walletOf(owner), "--wallet-password-file", password, "--yes");
    expect((await stake("setup", "102")).log).to.contain("1.001 CON are missing");
    expect((await stake("setup", "100", "--gas", "0.04")).log).to.contain("The operator got 0.04 CON for gas");
    const doctor = await worker.run("doctor");
    await worker.start();
    const refill = `conun-worker stake gas --operator ${operator.address}`;
    expect(doctor.out).to.contain("0.04 CON, which runs low").and.contain(refill);
    const alerts = mattersOf(await until("it reports", () => worker.status()), con("0.005"));
    expect(alerts.map(({ text }) => text).join()).to.contain(refill);
    expect((await stake("gas", "--operator", operator.address)).code).to.equal(0);
    // Less the gas of the one transaction of a first start.
    expect(Number(con("1.04") - (await coinsOf(operator)))).to.be.within(0, 1e13);

    const before = await conOf(owner);
    writeFileSync(join(home, "input"), "1000\n");
    const ran = await done("job", "run", primesPath(), "--input", join(home, "input"), "--final", "--yes");
    expect(ran).to.contain("168").and.contain("are set aside for gas");
    await until("the worker is paid", async () => (await conOf(owner)) > before, { context: () => worker.log });

    await done("wallet", "exchange", "gas", "2");
    expect(await done("wallet", "show")).to.match(/for gas +2(\.0\d*)? CON/);
    const funds = await getGasFunds(reader, { address: at(requester) });
    await done("wallet", "exchange", "back");
    expect(Number(await coinsOf(requester))).to.be.below(1e13);
    expect(Number(funds - (await conOf(requester)))).to.be.within(0, 1e13);
  });

  it("has a long task continued by the member's relay, and gets the rest back", async () => {
    const [rpc, storage] = [`${member.url}/rpc`, `${member.url}/storage`];
    await using owner = await Conun.connect({ rpc, storage, deployment, signer: patient });
    const inputs = [inputOf(2)];
    const job = await owner.map(PROGRAM, inputs, { ...JOB, timeouts: {} });
    const run = await owner.startLongRun(job, { budget: con("1") });
    expect(run.relayed).to.equal(true);
    const { segments, spent } = await followed(run, { drive: true });
    expect(segments).to.be.greaterThan(1);
    await expectResults(run, inputs);
    const lost = async () => HELD - spent - (await getGasFunds(reader, { address: at(patient) }));
    await until("all is back but the gas that was used", async () => (await lost()) < con("0.0001"));
  });

  // Last, because it closes the network.
  it("needs only an invitation to work or compute on a closed network, within a quota, until it is revoked", async () => {
    const people = await peopleOf(network, opened);
    await people.administer("close");
    const [student, home] = [
      await people.invite("김 student", "--compute", "50"),
      await people.invite("home", "--worker"),
    ];
    const worker = await people.join(home);

    writeFileSync(join(network.path, "input"), "1000\n");
    const job = ["job", "run", resolve(primesPath()), "--input", join(network.path, "input"), "--yes"];
    const owner = /conun pool add POOL (0x\w{40})/.exec(worker.log)?.[1];
    expect(worker.log).to.contain(`${owner} has staked 2000 CON`);
    const ran = await people.type(student, ...job, "--final");
    expect(ran.out, ran.log + worker.log).to.contain("168");
    const [id] = [...member.access.ledger.state.charges.keys()].map((key) => key.slice(0, 66)) as [string];
    const peek = await people.stranger("job", "get", id, "--revealed", "--out", "peek", "--network", member.url);
    expect(peek.log).to.contain("INVITATION_REFUSED").and.contain("an invitation is needed");
    expect((await fetch(`${member.url}/storage/v0/objects`, { method: "POST", body: "hello\n" })).status).to.equal(401);

    // The invitation is remembered for the validator's URL.
    const greedy = await people.type(member.url, ...job, "--budget", "51");
    expect(greedy.log).to.match(/QUOTA_EXCEEDED: This needs 51 CON, .* of 50 CON per month .* renews on \d{4}-\d\d-01/);
    const [first, second] = JSON.parse(await people.administer("usage", "--output", "json")).users;
    expect(first.time.threadHours).to.be.above(0).and.equal(first.time.estimatedThreadHours);
    expect([first.jobs, first.uploadedBytes > 0, second.uploadedBytes, second.outputBytes > 0]).to.deep.equal([
      1,
      true,
      0,
      true,
    ]);

    await people.administer("revoke", "home");
    await until("the worker says why it ends", () => worker.log.includes("error INVITATION_REFUSED"), { seconds: 60 });
    expect(await worker.ended).to.equal(7);
    expect(worker.log).to.contain("The invitation was revoked");
    const printed = [ran, greedy, worker].flatMap(({ out, log }) => [out, log]).join() + network.log.join();
    for (const invitation of [student, home]) expect(printed).not.to.contain(invitation.slice(-40));
  });
});
