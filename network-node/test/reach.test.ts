import { mkdtempSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  type Address,
  type Client,
  type ConunError,
  con,
  createClient,
  getBalance,
  toUnits,
  transfer,
} from "@conun/sdk";
import type { MemberNotice, NetworkMember } from "@conun/sdk/internal";
import { findNetwork, followMembers } from "@conun/sdk/members";
import { Conun, conunPaths, openNetwork, saveNetwork } from "@conun/sdk/node";
import { createWorker } from "@conun/worker-node/internal";
import { deposit, employ } from "@conun/worker-node/internal/cli";
import { expect } from "chai";
import { parseEther, toBeHex, toQuantity, Wallet } from "ethers";
import { primesPath } from "../../cli/src/installed.ts";
import { conun } from "../../cli/test/lib/cli.ts";
import { until } from "../../test/lib/until.ts";
import type { MemberFolder } from "../src/folder/folder.ts";
import type { OwnDeployment } from "../src/folder/genesis.ts";
import { type Conduct, type Front, openFront } from "./lib/front.ts";
import { describeWithEngines, membersHere, startNetwork, type TestNetwork } from "./lib/network.ts";

const FRIEND = Wallet.createRandom().address as Address;
/** Seems far away, by the question that measures it: the other two are asked first. */
const FAR: Conduct = { says: ({ method }) => (method === "eth_blockNumber" ? sleep(200) : undefined) };

const failureOf = (work: Promise<unknown>): Promise<ConunError> =>
  work.then(
    () => expect.fail("it has worked"),
    (error: ConunError) => error,
  );

describeWithEngines("clients of three members, each behind a proxy", () => {
  let network: TestNetwork;
  let deployment: OwnDeployment;
  let [a, b, c] = [] as unknown as [Front, Front, Front];
  let notices: MemberNotice[];
  let stage: AsyncDisposableStack;
  let env: Record<"CONUN_CONFIG_DIR" | "CONUN_DATA_DIR", string>;
  const onNotice = (notice: MemberNotice): void => void notices.push(notice);
  const told = (kind: MemberNotice["kind"]): string[] =>
    notices.filter((one) => one.kind === kind).map(({ url }) => url);
  const rpcOf = (...fronts: Front[]): string[] => fronts.map(({ url }) => `${url}/rpc`);
  const open = (name: string) => openNetwork(name, { paths: conunPaths(env), onNotice });
  /** A client to which the first member is near, and does as it is told. */
  const connect = async (conduct: Conduct = {}, fronts = [a, b, c]): Promise<Client> => {
    [a.conduct, b.conduct, c.conduct] = [conduct, {}, FAR];
    const signer = new Wallet(network.wallet().privateKey);
    const client = await createClient({ rpc: rpcOf(...fronts), deployment, signer, pool: { onNotice } });
    return stage.adopt(client, () => client.close());
  };
  /** On a busy machine the first member may be passed over for a while. */
  const untilTold = (kind: MemberNotice["kind"], ask: () => Promise<unknown>) =>
    until(`it has ${kind}`, async () => await ask().then(() => told(kind).length > 0));
  const lying = (method: string, result: unknown): Conduct => ({
    says: (question) => (question.method === method ? { result } : undefined),
  });

  before(async () => {
    const members = await membersHere(3);
    [a, b, c] = (await Promise.all(members.map(({ port }) => openFront(port as number)))) as [Front, Front, Front];
    const fronted = members.map((member, i) => ({ ...member, url: [a, b, c][i]?.url }));
    network = await startNetwork(3, { members: fronted, grants: [{ account: FRIEND, con: con("7") }] });
    deployment = (network.folders[0] as MemberFolder).genesis.deployment;
  });
  after(async () => {
    await network?.stop();
    await Promise.all([a, b, c].map((front) => front?.stop()));
  });
  beforeEach(() => {
    const folder = mkdtempSync(join(network.path, "user-"));
    env = { CONUN_CONFIG_DIR: join(folder, "config"), CONUN_DATA_DIR: join(folder, "data") };
    [notices, stage] = [[], new AsyncDisposableStack()];
    for (const front of [a, b, c]) front.conduct = {};
  });
  afterEach(() => stage.disposeAsync());

  describe("learn the network", () => {
    it("from any member, and ask last one that does not answer", async () => {
      b.conduct = { fails: "silent" };
      const found = await findNetwork(`${c.url}/`);
      expect(found.deployment).to.deep.equal(deployment);
      expect(found.members.map(({ url }) => url)).to.deep.equal([a.url, b.url, c.url]);
      expect([found.rpc.at(-1), found.storage.at(-1)]).to.deep.equal([`${b.url}/rpc`, `${b.url}/storage`]);
    });

    it("from the others when the member that was named is gone, by its address or by a name", async () => {
      await open(a.url);
      await saveNetwork({ name: "ours", rpc: rpcOf(a, b), storage: [], deployment }, { paths: conunPaths(env) });
      await open("ours");
      a.conduct = { fails: "refuses" };
      for (const name of [a.url, "ours"]) expect((await open(name)).rpc.slice(0, 2)).to.have.members(rpcOf(b, c));
      const shown = await conun(["job", "list", "--all", "--network", a.url], env);
      expect(shown.code, shown.stderr).to.equal(0);
      expect((await failureOf(findNetwork(a.url))).code).to.equal("NETWORK_UNREACHABLE");
    });

    it("not from a member that tells other contracts than the rest, or the id of another chain", async () => {
      a.conduct = { describes: (text) => text.replace(deployment.token, FRIEND) };
      b.conduct = { fails: "refuses" };
      expect((await failureOf(findNetwork(a.url))).code).to.equal("NETWORK_DISPUTED");
      a.conduct = { describes: (text) => text.replaceAll('"chainId":4021', '"chainId":1') };
      expect((await failureOf(findNetwork(a.url))).message).to.contain("the id of another chain, 1");
    });

    it("and refuse an address that serves another network than before", async () => {
      await open(a.url);
      a.conduct = { describes: (text) => text.replace(deployment.market, FRIEND) };
      b.conduct = { fails: "refuses" };
      const { code, stderr } = await conun(["job", "list", "--all", "--network", a.url], env);
      expect(code).to.equal(2);
      expect(stderr).to.contain("serves another network than before").and.contain(env.CONUN_DATA_DIR);
    });
  });

  describe("believe", () => {
    it("what two say, and leave out and name who says something else", async () => {
      const client = await connect(lying("eth_call", toBeHex(con("1000"), 32)));
      await untilTold("lied", async () => expect(await getBalance(client, { address: FRIEND })).to.equal(con("7")));
      expect(told("lied")).to.deep.equal(rpcOf(a));
      expect(client.rpc?.health()[0]?.lied).to.contain("eth_call");
      [b.conduct, c.conduct] = [{ fails: "refuses" }, { fails: "refuses" }];
      expect((await failureOf(getBalance(client, { address: FRIEND }))).code).to.equal("CHAIN_UNAVAILABLE");
    });

    it("no member that hides events", async () => {
      const { provider } = await connect(lying("eth_getLogs", []));
      const filter = { address: deployment.token, fromBlock: 0 };
      await untilTold("lied", async () => expect(await provider.getLogs(filter)).to.not.deep.equal([]));
      expect(told("lied")).to.deep.equal(rpcOf(a));
    });

    it("no receipt of one alone, and get past one that keeps a transaction back and asks for a fortune", async () => {
      const { hash } = await until("a block has transactions", async () => {
        return (await network.provider().getBlock(1, true))?.prefetchedTransactions[0];
      });
      const client = await connect({
        says: async ({ method }, ask) => {
          if (method === "eth_sendRawTransaction") return { result: hash };
          if (method === "eth_getTransactionReceipt") return ask({ method, params: [hash] });
          return /estimateGas|PriorityFee|TransactionCount/.test(method)
            ? { result: toQuantity(10n ** 15n) }
            : undefined;
        },
      });
      const to = Wallet.createRandom().address as Address;
      const { receipt } = await transfer(client, { to, amount: 5n });
      expect(await getBalance(client, { address: to, block: receipt.blockNumber })).to.equal(5n);
      expect([receipt.hash === hash, receipt.cost < parseEther("0.01")]).to.deep.equal([false, true]);
    });

    it("no member that stands still", async () => {
      const head = await until("there are blocks", async () => (await network.provider().getBlockNumber()) > 6 && 6);
      const { provider } = await connect({
        says: ({ method, params }, ask) =>
          method === "eth_blockNumber"
            ? { result: "0x1" }
            : ask({ method, params: params.map((one) => (one === "latest" ? "0x1" : one)) }),
      });
      await untilTold("behind", async () => expect((await provider.getBlock("latest"))?.number).to.be.at.least(head));
      expect(told("behind")).to.include(`${a.url}/rpc`);
      expect(told("lied")).to.deep.equal([]);
    });

    it("members of different releases, whose blocks have other fields", async () => {
      const says: Conduct["says"] = async (question, ask) =>
        question.method === "eth_getBlockByNumber"
          ? { result: { ...Object((await ask(question)).result), novelty: 1 } }
          : undefined;
      const { provider } = await connect({ says }, [a, b]);
      expect([(await provider.getBlock(1))?.number, told("lied")]).to.deep.equal([1, []]);
    });

    it("neither of two that differ", async () => {
      const client = await connect(lying("eth_call", toBeHex(1, 32)), [a, b]);
      expect((await failureOf(getBalance(client, { address: FRIEND }))).message).to.contain(
        "No other validator confirms",
      );
    });

    it("the only one that answers, and say so", async () => {
      const client = await connect();
      [b.conduct, c.conduct] = [{ fails: "refuses" }, { fails: "silent" }];
      expect(await getBalance(client, { address: FRIEND })).to.equal(con("7"));
      expect(told("alone")).to.deep.equal(rpcOf(a));
      expect((await failureOf(followMembers(client, []))).code).to.equal("CHAIN_UNAVAILABLE");
      [a.conduct, b.conduct] = [{ fails: "silent" }, {}];
      expect(await getBalance(client, { address: FRIEND })).to.equal(con("7"));
    });
  });

  describe("work", () => {
    it("a job to its end past a member that denies reveals, and follow one that has moved", async () => {
      const { rpc, members } = await findNetwork(a.url);
      const mover = network.folders[2] as MemberFolder;
      const moved = await openFront(mover.settings.port);
      stage.defer(moved.stop);
      await network.members[2]?.stop();
      await network.start({ ...mover, settings: { ...mover.settings, url: moved.url } });
      await until("it has said so", () => network.members[0]?.roster.seats.some(({ url }) => url === moved.url));
      const [owner, operator, { signal }] = [
        await connect(),
        new Wallet(Wallet.createRandom().privateKey),
        new AbortController(),
      ];
      const gas = network.wallet(1).sendTransaction({ to: operator.address, value: parseEther("10") });
      await deposit(owner, con("1000"), signal);
      await employ(owner, operator, { market: deployment.disputeGame as Address, units: toUnits(con("1000")) }, signal);
      await (await gas).wait();

      const no = { error: { code: 3, message: "execution reverted", data: "0x" } };
      a.conduct = { says: ({ method }) => (method === "eth_estimateGas" ? no : undefined) };
      moved.conduct = FAR;
      const followed: (readonly NetworkMember[])[] = [];
      const worker = await createWorker({
        ...{ operator, rpc, deployment, members, config: { work: { cores: 1 }, log: { level: "error" } } },
        ...{ dataDir: join(env.CONUN_DATA_DIR, "worker"), lockDir: join(env.CONUN_DATA_DIR, "locks") },
        onMembers: (now) => void followed.push(now),
      });
      stage.defer(() => worker.stop());
      await worker.start();
      await until("it has followed", () => followed[0]);
      expect(worker.status().chain.endpoints.map(({ origin }) => origin)).to.have.members([a.url, b.url, moved.url]);

      const signer = new Wallet(network.wallet(1).privateKey);
      await using requester = await Conun.connect({ network: await open(b.url), signer });
      const job = await requester.map(readFileSync(primesPath()), ["1000"], { budget: con("5") });
      const outputs: string[] = [];
      for await (const { output } of job.results()) outputs.push(Buffer.from(output).toString().trim());
      expect(outputs).to.deep.equal(["168"]);
      expect((await job.wait()).done).to.equal(true);
    });
  });
});
