import { execFileSync } from "node:child_process";
import { conunTimelockAbi, conunTokenAbi } from "@conun/contracts";
import { SUPPLY } from "@conun/contracts/internal/deploy";
import { con } from "@conun/sdk";
import { httpStorage } from "@conun/sdk/storage";
import { expect } from "chai";
import { Contract, Interface, id, Wallet } from "ethers";
import { until } from "../../test/lib/until.ts";
import { headOf } from "../src/consensus/head.ts";
import type { MemberFolder } from "../src/folder/folder.ts";
import type { OwnDeployment } from "../src/folder/genesis.ts";
import { newReceipts } from "../src/gateway/new-receipts.ts";
import type { Member } from "../src/member/member.ts";
import { describeWithEngines, startNetwork, type TestNetwork } from "./lib/network.ts";

const FRIEND = Wallet.createRandom().address as `0x${string}`;

describeWithEngines("a network of two members", () => {
  let network: TestNetwork;
  let deployment: OwnDeployment;
  const view = (to: string, abi: object, name: string, ...args: unknown[]) =>
    new Contract(to, abi as never, network.provider()).getFunction(name).staticCall(...args);
  const conOf = (account: string, blockTag?: number): Promise<bigint> =>
    view(deployment.token, conunTokenAbi, "balanceOf", account, { blockTag });
  const pay = async (from: number) => (await network.wallet(from).sendTransaction({ to: FRIEND, value: 1 })).wait();

  before(async () => {
    network = await startNetwork(2, { grants: [{ account: FRIEND, con: con("7") }] });
    deployment = (network.folders[0] as MemberFolder).genesis.deployment;
  });
  after(() => network?.stop());

  it("begins with all CON given out, and all power with the members", async () => {
    const holders = [FRIEND, network.wallet().address, deployment.exchange, deployment.deployer, deployment.members];
    const given = ["7", "1000000", "200", "0", "4997999793"].map((amount) => con(amount));
    expect(await Promise.all(holders.map((holder) => conOf(holder)))).to.deep.equal(given);
    for (const role of ["PROPOSER_ROLE", "CANCELLER_ROLE"]) {
      const holds = (account: string) => view(deployment.timelock, conunTimelockAbi, "hasRole", id(role), account);
      expect([await holds(deployment.members), await holds(deployment.deployer)]).to.deep.equal([true, false]);
    }
  });

  it("pays all gas to the members, so that each coin outside the exchange is a CON in it", async () => {
    await Promise.all([pay(0), pay(1)]);
    const block = await network.provider().send("eth_getBlockByNumber", ["finalized", false]);
    const { number, burned } = headOf(block);
    const coinsOf = (account: string) => network.provider().getBalance(account, number);
    const outside = await Promise.all([FRIEND, network.wallet(0).address, network.wallet(1).address].map(coinsOf));
    const held = await conOf(deployment.exchange, number);
    // Less than a gwei of what the founder has paid came with a member's first fees.
    expect(Number(outside.reduce((sum, coins) => sum + coins, burned) - held)).to.be.within(0, 1e9);
    expect((await coinsOf(deployment.exchange)) + held >= SUPPLY).to.equal(true);
  });

  it("reads the same gas and logs from raw receipts as geth reports, for each type of transaction", async () => {
    const [provider, wallet] = [network.provider(), network.wallet()];
    const first = await wallet.getNonce();
    const data = new Interface(conunTokenAbi).encodeFunctionData("transfer", [Wallet.createRandom().address, 1]);
    const requests = [
      { type: 0, to: FRIEND },
      { type: 1, to: deployment.token, data },
      // Logs 100,000 bytes, so that geth's answer arrives in several parts.
      { type: 2, data: "0x620186a05fa0" },
    ];
    const hashes = [];
    // The first nonce goes last, so that they share a block.
    for (const [index, request] of [...requests.entries()].reverse()) {
      hashes.push((await wallet.sendTransaction({ ...request, nonce: first + index, gasLimit: 1_000_000 })).hash);
    }
    const { chain } = network.members[0] as Member;
    const receiptsOf = newReceipts(chain);
    const found = new Map();
    await until("all are mined", async () => {
      for (const [hash, receipt] of await receiptsOf(new Set(hashes))) found.set(hash, receipt);
      return found.size === hashes.length;
    });
    for (const hash of hashes) {
      await provider.waitForTransaction(hash);
      const { gasUsed, logs } = await provider.send("eth_getTransactionReceipt", [hash]);
      expect(found.get(hash)).to.deep.equal({ gasUsed, logs: logs.map(({ topics, data }) => ({ topics, data })) });
    }
    expect(hashes.map((hash) => found.get(hash).logs.length)).to.deep.equal([1, 1, 0]);
  });

  it("makes blocks while a member's storage process is stuck, and has its content again after it is killed", async () => {
    const member = network.members[0] as Member;
    const storage = httpStorage({ url: `${member.url}/storage` });
    const { cid } = await storage.put(Uint8Array.of(1, 2, 3));
    const pid = member.storage.current?.pid as number;
    process.kill(pid, "SIGSTOP");
    const receipt = await pay(0).finally(() => process.kill(pid, "SIGKILL"));
    expect(receipt?.status).to.equal(1);
    await until("it runs again", () => member.storage.crashes === 1 && member.storage.current !== undefined);
    expect([...(await storage.get(cid))]).to.deep.equal([1, 2, 3]);
    expect(member.chain.crashes).to.equal(0);
    expect(network.log.join("\n")).to.contain("The storage process has ended (SIGKILL)");
  });

  for (const engine of ["geth", "cometbft"]) {
    it(`goes on, with the same blocks, when a member's ${engine} is killed`, async function () {
      if (process.platform !== "linux") return this.skip();
      const { blockNumber, blockHash } = (await pay(1)) as { blockNumber: number; blockHash: string };
      const [member] = network.members.slice(1);
      const before = member?.chain.crashes as number;
      const own = ["-P", String(process.pid), "-f", `${engine} .*${member?.folder.path}`];
      process.kill(Number(execFileSync("pgrep", own, { encoding: "utf8" })), "SIGKILL");
      await until("it runs again", () => member?.chain.crashes === before + 1 && member.chain.current !== undefined);
      expect((await pay(0))?.blockNumber).to.be.above(blockNumber);
      expect((await network.provider(1).getBlock(blockNumber))?.hash).to.equal(blockHash);
      expect(network.log.join("\n")).to.contain(`${engine} has ended (SIGKILL)`);
    });
  }
});
