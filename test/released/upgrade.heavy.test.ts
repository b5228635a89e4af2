// One story, in order, on the private network that c4cdf50f created.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as node from "@conun/network-node/internal";
import { con } from "@conun/sdk";
import { Conun, conunPaths, openNetwork } from "@conun/sdk/node";
import { expect } from "chai";
import { Wallet } from "ethers";
import { startStaff } from "../../cli/src/commands/network/staff.ts";
import { conun as command } from "../../cli/test/lib/cli.ts";
import { describeWithEngines, membersHere } from "../../network-node/test/lib/network.ts";
import { mixed, mixer, mixerInput, readMixed } from "../lib/programs.ts";
import { until } from "../lib/until.ts";
import { unpack } from "./data/archive.ts";
import { runValidator } from "./data/validator.ts";
import { fixtureOf } from "./lib/fixtures.ts";

const { path } = fixtureOf("c4cdf50f", "validator");

describeWithEngines("conun network upgrade, on the network that c4cdf50f created", function () {
  this.bail(true);
  const stack = new AsyncDisposableStack();
  const { signal } = new AbortController();
  let [root, env, first, second, old, before] = [];

  const level = async () => {
    const heads = () => [first, second].flatMap((member) => member?.chain.current?.head().number ?? []);
    const newest = Math.max(...heads());
    await until("both have the newest block", () => Math.min(...heads()) >= newest);
  };
  const typed = async (...words) => {
    await level();
    const { code, stdout, stderr } = await command(words, env);
    expect(code, stderr).to.equal(0);
    return stdout;
  };
  const by = (member, ...words) => typed("network", ...words, "--member", member.folder.path, "--yes");
  /** As a client that remembers the network from earlier runs. */
  const opened = () => openNetwork(first.url, { paths: conunPaths(env) });
  const connect = async () => Conun.connect({ network: await opened(), signer: new Wallet(first.folder.keys.account) });
  const outputsOf = async (job) => (await Array.fromAsync(job.results())).map(({ output }) => readMixed(output));
  const runJob = async (conun, value) => {
    const job = await conun.map(mixer, [mixerInput(1000, value)], { budget: con("5"), auditRate: 0 });
    expect(await outputsOf(job)).to.deep.equal([mixed(1000, value)]);
    expect((await job.settle()).spent > 0n).to.equal(true);
  };

  const setUp = async () => {
    root = mkdtempSync(join(tmpdir(), "conun-upgrade-"));
    stack.defer(() => rmSync(root, { recursive: true, force: true }));
    env = { CONUN_CONFIG_DIR: join(root, "config"), CONUN_DATA_DIR: join(root, "data") };
    const [one, other] = await membersHere(2);
    unpack(join(path, "validator.br"), join(root, "first"));
    // The recorded chain's clock is in 1970, so it is run again from its genesis, which has the release's contracts.
    rmSync(join(root, "first", "data"), { recursive: true });
    const settings = join(root, "first", "member.toml");
    writeFileSync(settings, readFileSync(settings, "utf8").replace(/^port = \d+/m, `port = ${one.port}`));
    first = (await runValidator(node, join(root, "first"), stack)).member;
    await first.founded(AbortSignal.timeout(120_000));
    await until("it has published its port", () => first.roster.seats[0].url === first.url);
    old = first.folder.genesis.deployment;

    const place = ["--name", "second", "--country", "de", "--host", "127.0.0.1", "--port", `${other.port}`];
    await typed("network", "join", first.url, ...place, "--folder", join(root, "second"));
    second = (await runValidator(node, join(root, "second"), stack)).member;
    await by(first, "add", node.accountOf(second.folder.keys));
    await until("both are validators", () => [first, second].every(({ roster }) => roster.seats.length === 2));
    const context = { out: { note: () => undefined }, signal };
    stack.adopt(await startStaff(context, first, { workers: 1, forgers: 0 }), (staff) => staff.stop());
  };
  after(() => stack.disposeAsync());

  it("changes nothing before the deciding vote, and deploys once", async () => {
    await setUp();
    {
      await using conun = await connect();
      expect(await runJob(conun, 1).catch(({ code }) => code)).to.equal("MARKET_OUTDATED");
      before = { staked: await conun.balance(old.registry) };
      await conun.deposit(con("3"));
      before.shared = await conun.balance(old.members);
    }
    const voted = await by(first, "upgrade");
    expect(voted).to.include("verified: this release's code").and.include("needs 1 more vote");
    expect(await by(first, "upgrade")).to.equal(voted);
    expect((await opened()).deployment).to.deep.equal(old);
  });

  it("refuses a vote for an upgrade that names another resolver", async () => {
    const client = await node.connectMember(first.folder, signal);
    stack.defer(() => client.close());
    const [{ motion }] = (await node.readAgenda(client, old.members, signal)).open;
    const altered = node.upgradeMotion(old, { ...node.upgradeIn(old, motion), disputeGame: old.disputeGame });
    const { id } = await node.MembersView.byClient(client, old.members).tallyOf(altered);
    await node.sendToMembers(client, old.members, ["vote", altered, id], signal);
    expect(await by(second, "members")).to.include("NOT verified");
    const { code, stderr } = await command(["network", "agree", id, "--member", second.folder.path, "--yes"], env);
    expect(code).to.not.equal(0);
    expect(stderr).to.include("cannot be verified");
  });

  it("passes by the same command, and clients and built-in workers follow", async () => {
    expect(await by(second, "upgrade"))
      .to.include("Passed")
      .and.include("conun-worker stake move");
    expect(await by(first, "upgrade")).to.include("already has this release's code");
    await until("the validators know", () => [first, second].every(({ upgrades }) => upgrades.all.length === 1));
    await using conun = await connect();
    const { deployment } = conun.client;
    expect(deployment.market).to.equal(first.upgrades.deployment.market).and.not.equal(old.market);
    await runJob(conun, 2);
    expect(await (await conun.earlier())[0].prepaid()).to.equal(con("3"));
    expect(await conun.balance(old.registry)).to.equal(before.staked);
    expect(await conun.balance(old.members)).to.equal(before.shared);
  });

  it("votes on the new market's terms from then on, and still serves the first deployment to earlier releases", async () => {
    for (const member of [first, second]) await by(member, "terms", "--requester-fee", "2.5");
    expect(await by(first, "terms")).to.include("2.5 %");
    const { networks } = await (await fetch(`${first.url}/networks.json`)).json();
    expect(networks[0].deployment).to.deep.equal(old);
  });
});
