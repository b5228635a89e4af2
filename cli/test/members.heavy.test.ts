// One story, in order: each step finds the network as the last one has left it. No node is ever started again.
import { existsSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { listen } from "@conun/cli-kit/internal";
import { conunTokenAbi, membersAbi } from "@conun/contracts";
import { accountOf, type Member, type MemberFolder, marketMotion, openFolder } from "@conun/network-node/internal";
import { con } from "@conun/sdk";
import { expect } from "chai";
import { Contract, JsonRpcProvider, Wallet } from "ethers";
import { newKeys } from "../../network-node/src/folder/keys.ts";
import { seatOf, toStruct } from "../../network-node/src/folder/seat.ts";
import { Roster } from "../../network-node/src/member/roster.ts";
import {
  describeWithEngines,
  membersHere,
  startNetwork,
  type TestNetwork,
} from "../../network-node/test/lib/network.ts";
import { until } from "../../test/lib/until.ts";
import { conun } from "./lib/cli.ts";

/** No resolver is even asked for a name with an empty part. */
const NOWHERE = "no..such.invalid";
const FRIEND = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";

describeWithEngines("members that decide who is a member", function () {
  this.bail(true);
  let network: TestNetwork;
  let [a, b, c, d, e] = [] as unknown as [MemberFolder, MemberFolder, MemberFolder, MemberFolder, MemberFolder];
  const newcomers: Member[] = [];
  let provider: JsonRpcProvider;

  /** Waits until each node that runs has what any had: commands ask their own. */
  const level = async (): Promise<void> => {
    const heads = () => [...network.members, ...newcomers].flatMap(({ chain }) => chain.current?.head().number ?? []);
    const newest = Math.max(...heads());
    await eventually("all have the newest block", () => Math.min(...heads()) >= newest);
  };
  const typed = async (...words: string[]) => {
    await level();
    const [config, data] = [join(network.path, "config"), join(network.path, "data")];
    return conun(["network", ...words], { CONUN_CONFIG_DIR: config, CONUN_DATA_DIR: data }).finally(level);
  };
  const by = async ({ path }: MemberFolder, ...words: string[]): Promise<string> => {
    const { code, stdout, stderr } = await typed(...words, "--member", path);
    expect(code, stderr).to.equal(0);
    return stderr + stdout;
  };
  const refused = async ({ path }: MemberFolder, ...words: string[]): Promise<string> => {
    const { code, stderr } = await typed(...words, "--member", path);
    expect(code).to.not.equal(0);
    return stderr;
  };
  const eventually = <T>(what: string, ask: () => Promise<T | undefined | false> | T | false) =>
    until(what, ask, { context: () => network.log.join("\n") });
  const hasTold = ({ settings }: MemberFolder, words: string) =>
    eventually(words, () => network.log.some((line) => line.startsWith(settings.name) && line.includes(words)));
  const contract = (runner: JsonRpcProvider | Wallet = provider) =>
    new Contract(a.genesis.deployment.members, membersAbi, runner);
  const seats = async (): Promise<string[]> => {
    await level();
    return Array.from((await contract().getFunction("members")()) as { account: string }[], ({ account }) => account);
  };
  const accounts = (...folders: MemberFolder[]) => folders.map(({ keys }) => accountOf(keys));
  /** Blocks come quickly after a transaction. */
  const makesBlock = async ({ keys }: MemberFolder): Promise<void> => {
    const wallet = new Wallet(keys.account, provider);
    let block = (await (await wallet.sendTransaction({ to: FRIEND, value: 1 })).wait())?.blockNumber as number;
    while (
      (await eventually("a block comes", async () => (await provider.getBlock(block)) ?? undefined)).miner !==
      wallet.address
    )
      block++;
  };
  const joinAs = (url: string, name: string, port: unknown, folder: string) =>
    typed(
      "join",
      url,
      ...["--name", name, "--country", "de", "--host", "127.0.0.1", "--port", `${port}`, "--folder", folder],
    );

  before(async () => {
    network = await startNetwork(3);
    [a, b, c] = network.folders as [MemberFolder, MemberFolder, MemberFolder];
    provider = network.provider();
  });
  after(async () => {
    provider?.destroy();
    await network?.stop();
  });

  it("refuses to join where a second member tells another genesis", async () => {
    const forged = JSON.stringify({ ...a.genesis, transactions: [] });
    const server = createServer(async (request, response) => {
      if (request.url === "/genesis.json") return void response.end(forged);
      const [body, headers] = [Buffer.concat(await request.toArray()), { "content-type": "application/json" }];
      response.end(await (await fetch(`${network.members[0]?.url}/rpc`, { method: "POST", body, headers })).text());
    });
    const liar = await listen(server, 0, "127.0.0.1");
    const folder = join(network.path, "misled");
    const { stderr } = await joinAs(liar.url, "misled", 20_000, folder).finally(() => liar.stop());
    expect(stderr).to.contain("disagree about the genesis");
    expect(existsSync(folder)).to.equal(false);
  });

  it("seats a newcomer that most have voted for, and it makes blocks", async () => {
    const ports = (await membersHere(2)).map(({ port }) => port);
    const url = network.members[0]?.url as string;
    const told = await joinAs(url, "berlin", ports[0], join(network.path, "d"));
    const other = await joinAs(url, a.settings.name, ports[1], join(network.path, "e"));
    [d, e] = await Promise.all([openFolder(join(network.path, "d")), openFolder(join(network.path, "e"))]);
    const account = accountOf(d.keys);
    expect(told.stderr).to.contain(`${b.settings.name} confirms it`);
    expect(told.stdout).to.contain(`network add ${account}`);
    expect(other.stdout).to.contain(`network replace ${a.settings.name} ${accountOf(e.keys)}`);
    newcomers.push(await network.start(d));

    expect(await refused(d, "add", account)).to.contain("is not in the validator set");
    expect(await refused(a, "add", account.toLowerCase())).to.contain("has no checksum");
    expect(await by(a, "add", account)).to.contain("needs 1 more vote");
    expect(await by(b, "add", account)).to.contain("It was sent 1 CON for gas");
    await hasTold(d, "has joined the validator set");
    expect(await seats()).to.have.members(accounts(a, b, c, d));
    await makesBlock(d);
  });

  it("pays once, by a motion that all can read and whose votes can be taken back", async () => {
    expect(await refused(a, "pay", FRIEND, "5000000000", "--yes")).to.contain("ERC20InsufficientBalance");
    await by(a, "pay", FRIEND, "7", "--yes");
    await by(d, "pay", FRIEND, "7", "--yes");
    const listed = await by(c, "members");
    expect(listed).to.contain(`pay 7 CON of the validators' shared CON to ${FRIEND}`);
    expect(listed).to.contain(`for it: ${a.settings.name}, berlin; it needs 1 more vote`);
    const id = /network agree (\w+)/.exec(listed)?.[1] as string;
    expect(await refused(b, "agree", id)).to.contain("Vote to pay 7 CON");
    await by(d, "withdraw");
    expect(await by(b, "agree", id, "--yes")).to.contain("needs 1 more vote");
    expect(await by(c, "agree", id, "--yes")).to.contain("Passed");
    expect(await by(d, "pay", FRIEND, "7", "--yes")).to.contain("has already passed");
    const token = new Contract(a.genesis.deployment.token, conunTokenAbi, provider);
    expect(await token.getFunction("balanceOf")(FRIEND)).to.equal(con("7"));
  });

  it("does not let a call hide beside a harmless one", async () => {
    const { deployment } = a.genesis;
    const harmless = marketMotion(deployment, "voidResolver", deployment.disputeGame);
    const motion = { ...harmless, calls: [...harmless.calls, { to: deployment.token, data: "0x12345678" }] };
    const members = contract(network.wallet(1));
    const { id } = await members.getFunction("tallyOf")(motion);
    await (await members.getFunction("vote")(motion, id)).wait();
    const said = await by(a, "agree", id, "--dry-run");
    expect(said)
      .to.contain("No command creates this kind of motion")
      .and.contain(`call ${deployment.token} with 0x12345678`);
  });

  it("lets a removal wait that would stop the chain, and votes out a member that is away", async () => {
    await network.members[2]?.stop();
    // Its command goes through another member's node.
    expect(await by(c, "remove", b.settings.name, "--yes")).to.contain("With 3 validators none may fail");
    expect(await by(a, "remove", b.settings.name, "--yes")).to.contain("remains a validator for now");
    await eventually("all but one have answered", async () =>
      (await by(d, "members")).includes(`no answer from ${c.settings.name}.`),
    );
    expect(await seats()).to.have.length(4);

    await by(a, "remove", c.settings.name, "--yes");
    expect(await by(d, "remove", c.settings.name, "--yes")).to.contain("Passed");
    await hasTold(b, "no longer a validator");
    expect(await seats()).to.have.members(accounts(a, d));
  });

  it("changes the market's terms within their bounds", async () => {
    expect(await refused(a, "terms", "--requester-fee", "6", "--yes")).to.contain("requesterFee");
    expect(await by(a, "terms", "--requester-fee", "2.5", "--yes")).to.contain("the requester fee from 2 % to 2.5 %");
    await by(d, "terms", "--requester-fee", "2.5%", "--yes");
    expect(await by(b, "terms")).to.match(/requester fee\W+2.5 %\nprovider fee\W+3 %/);
  });

  it("disables a game", async () => {
    const game = a.genesis.deployment.disputeGame as string;
    expect(await refused(a, "resolver", "add", game, "--yes")).to.contain("ResolverKnown");
    for (const member of [a, d]) await by(member, "resolver", "disable", game, "--yes");
    expect(await refused(a, "resolver", "disable", game, "--yes")).to.contain("ResolverVoid");
  });

  it("publishes what member.toml says where the contract says otherwise", async () => {
    const { profile } = toStruct(seatOf({ ...a.settings, host: NOWHERE }, a.keys));
    await (await contract(network.wallet()).getFunction("publish")(profile)).wait();
    await hasTold(a, "has published");
    expect(await by(d, "members"))
      .to.contain(network.members[0]?.url)
      .and.not.contain(NOWHERE);
  });

  it("gives a seat to new keys, whose node finds a member that it has never heard of", async () => {
    const roster = new Roster(e);
    await roster.set([...roster.seats, seatOf({ ...a.settings, host: NOWHERE }, newKeys())]);
    newcomers.push(await network.start(e));
    expect(await by(d, "replace", a.settings.name, accountOf(e.keys))).to.contain("Passed");
    await hasTold(a, "no longer a validator");
    const last = await provider.getBlockNumber();
    await eventually("the old key has signed its last block", async () => (await provider.getBlockNumber()) > last + 1);
    await Promise.all(network.members.slice(0, 2).map((member) => member.stop()));
    provider = new JsonRpcProvider(`${newcomers[0]?.url}/rpc`, undefined, { cacheTimeout: -1, pollingInterval: 100 });
    expect(await seats()).to.have.members(accounts(d, e));
    await makesBlock(e);
  });

  it("lets a member leave, but not the last one", async () => {
    expect(await by(e, "leave", "--yes")).to.contain("Passed");
    await eventually("it has left", async () => (await seats()).length === 1);
    expect(await refused(d, "leave", "--yes")).to.contain("The last validator cannot leave");
    const crashes = newcomers.map(({ chain }) => chain.crashes);
    expect(crashes, network.log.join("\n")).to.deep.equal([0, 0]);
  });
});
