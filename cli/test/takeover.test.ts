import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { conunTokenAbi } from "@conun/contracts";
import { SUPPLY } from "@conun/contracts/internal/deploy";
import { findEngines, type Genesis, type Member, openFolder, startMember } from "@conun/network-node/internal";
import { con } from "@conun/sdk";
import { expect } from "chai";
import { Contract, encryptKeystoreJsonSync, JsonRpcProvider, Transaction, Wallet } from "ethers";
import { describeWithEngines, membersHere } from "../../network-node/test/lib/network.ts";
import { type OldChain, sell, stake, startSale } from "../../network-node/test/lib/old-chain.ts";
import { guard } from "../src/local/guard.ts";
import { conun } from "./lib/cli.ts";

describe("conun network takeover", function () {
  this.timeout(240_000);
  const folderBefore = process.cwd();
  let home: string;
  let old: OldChain;
  let made: string;
  let founded: string;
  const run = (...argv: string[]) =>
    conun(argv, { CONUN_CONFIG_DIR: join(home, "c"), CONUN_DATA_DIR: join(home, "d") });
  const say = async (...argv: string[]): Promise<string> => {
    const { code, stdout, stderr } = await run(...argv);
    expect(code, `${argv.join(" ")}\n${stdout}${stderr}`).to.equal(0);
    return stderr + stdout;
  };
  const fail = async (...argv: string[]): Promise<string> => {
    const { code, stderr } = await run(...argv, "--log-format", "json");
    expect(code, argv.join(" ")).to.not.equal(0);
    const error = JSON.parse(stderr.trim().split("\n").at(-1) ?? "{}");
    return `${error.code}: ${error.message}`;
  };
  const source = () => ["--rpc", old.node.url, "--deployment", "old.json"];
  const GENESIS = "heirs/seoul/genesis.json";

  before(async () => {
    home = mkdtempSync(join(tmpdir(), "conun-takeover-"));
    process.chdir(home);
    old = await startSale();
    await sell(old);
    await stake(old);
    writeFileSync("old.json", JSON.stringify(old.deployment));
    made = await say("network", "takeover", "make", ...source(), "--out", "con.json");
    const port = String((await membersHere(1))[0]?.port);
    founded = await say("network", "new", "heirs", "--here", "1", "--port", port, "--takeover", "con.json");
  });
  after(async () => {
    process.chdir(folderBefore);
    await old?.node.stop();
    rmSync(home, { recursive: true, force: true });
  });

  it("makes a file, and says what comes of it", () => {
    expect(made).to.match(/supply +4999999877 CON/);
    expect(made).to.match(/600 CON +0x\w{40} +treasury: balance/);
    expect(made).to.contain("The old token continues to exist.");
    expect(founded).to.contain("1 CON for each of 1 founder comes out of the validators' shared funds");
  });

  it("checks it offline, against the chain, and against the genesis", async () => {
    const { hash } = (await old.node.request("eth_getBlockByNumber", "latest", false)) as { hash: string };
    const offline = await say("network", "takeover", "check", "con.json", "--account", old.buyer);
    expect(offline).to.contain(hash).and.contain("gets 5 CON, and locked 100000 CON").and.contain("any explorer");
    const all = await say("network", "takeover", "check", "con.json", "--rpc", old.node.url, "--genesis", GENESIS);
    expect(all).to.contain("The block belongs to this chain").and.contain("allocates exactly these amounts");
  });

  it("refuses a genesis that is of other balances, or was changed", async () => {
    await old.work.give(old.buyer, 1n);
    await say("network", "takeover", "make", ...source(), "--out", "later.json");
    const later = await fail("network", "takeover", "check", "later.json", "--genesis", GENESIS);
    expect(later).to.match(/^TAKEOVER_INVALID: .*its Takeover is another one/);
    const genesis = JSON.parse(readFileSync(GENESIS, "utf8")) as Genesis;
    const { transactions, execution, deployment } = genesis;
    const stranger = Wallet.createRandom();
    const { type, chainId, maxFeePerGas } = Transaction.from(transactions[0]);
    const added = await stranger.signTransaction({ type, chainId, maxFeePerGas, nonce: transactions.length });
    const alloc = { ...(execution.alloc as object), [stranger.address]: { balance: "0x1" } };
    for (const [change, why] of [
      [{ transactions: transactions.slice(0, -1) }, "do not give out the list"],
      [{ transactions: [...transactions, added] }, "not those of its founder"],
      [{ execution: { ...execution, alloc } }, "different balances"],
      [{ deployment: { ...deployment, token: deployment.market } }, "ConunToken is another one"],
      [{ deployment: { ...deployment, takeover: undefined } }, "takes over no token"],
      [{ transactions: ["0x00"] }, "damaged"],
    ] as const) {
      writeFileSync("changed.json", JSON.stringify({ ...genesis, ...change }));
      expect(await fail("network", "takeover", "check", "con.json", "--genesis", "changed.json")).to.contain(why);
    }
  });

  it("says what is wrong with its input", async () => {
    const make = ["network", "takeover", "make"];
    expect(await fail(...make, ...source(), "--out", "con.json")).to.match(/^OUTPUT_EXISTS/);
    expect(await fail(...make, ...source(), "--out", "no/con.json")).to.contain("no folder");
    expect(await fail(...make, "--token", old.buyer, "--out", "x.json")).to.contain("needs an endpoint");
    expect(await fail(...make, ...source(), "--token", old.buyer, "--out", "x.json")).to.contain("deployment's token");
    expect(await fail("network", "takeover", "check", "old.json")).to.contain("not a takeover file");
    writeFileSync("half.json", readFileSync("con.json").subarray(0, 5000));
    expect(await fail("network", "new", "other", "--here", "1", "--takeover", "half.json")).to.contain(
      "it is incomplete",
    );
    const giving = ["--takeover", "con.json", "--give", `${old.buyer}=1`];
    expect(await fail("network", "new", "other", "--here", "1", ...giving)).to.contain("no CON to give");
    expect(await fail("vesting", "release", ...source())).to.contain("Name an allocation");
  });

  describeWithEngines("the network", () => {
    let member: Member;
    let provider: JsonRpcProvider;
    const token = (name: string, ...args: unknown[]): Promise<bigint> =>
      new Contract(member.folder.genesis.deployment.token, conunTokenAbi, provider).getFunction(name)(...args);
    const there = () => ["--rpc", `${member.url}/rpc`, "--deployment", "new.json"];

    before(async () => {
      const [folder, engines] = await Promise.all([openFolder("heirs/seoul"), findEngines()]);
      const logger = { debug: () => undefined, info: () => undefined, warn: () => undefined };
      member = await startMember({ folder, engines, guard, logger, signal: new AbortController().signal });
      await member.founded(AbortSignal.timeout(120_000));
      provider = new JsonRpcProvider(`${member.url}/rpc`, undefined, { cacheTimeout: -1 });
      writeFileSync("new.json", JSON.stringify(folder.genesis.deployment));
      const { address, privateKey } = new Wallet(folder.keys.account);
      const keystore = encryptKeystoreJsonSync({ address, privateKey }, "a password", { scrypt: { N: 16 } });
      writeFileSync("wallet.json", keystore, { mode: 0o600 });
      writeFileSync("password", "a password", { mode: 0o600 });
    });
    after(async () => {
      provider?.destroy();
      await member?.stop();
    });

    it("has the old supply, of which a buyer, a staker and a vault's heir have theirs, and the founder gas", async () => {
      const { deployer, exchange } = member.folder.genesis.deployment;
      const founder = new Wallet(member.folder.keys.account).address;
      expect(await token("totalSupply")).to.equal(SUPPLY - con(123));
      const holders = [old.buyer, old.staker, founder, deployer, exchange];
      expect(await Promise.all(holders.map((one) => token("balanceOf", one)))).to.deep.equal(
        [5, 970, 0, 0, 1].map(con),
      );
      expect(await token("balanceOf", old.heir)).to.equal(await old.token.read("balanceOf", old.heir));
      expect(await provider.getBalance(founder)).to.equal(con(1));
    });

    it("keeps what was bought locked, and releases what has vested since", async () => {
      const release = ["vesting", "release", ...there(), "--wallet", "wallet.json", "--password-file", "password"];
      expect(await say("vesting", "show", ...there(), "--holder", old.buyer)).to.match(
        /100000 CON +0 CON +0 CON .*at once/,
      );
      expect(await say(...release, "--holder", old.buyer)).to.contain("nothing is due");
      expect(await say(...release, "--holder", old.heir)).to.contain("released to");
      // Three of twelve months are over.
      expect((await token("balanceOf", old.heir)) / con(1e6)).to.equal(62n);
    });
  });
});
