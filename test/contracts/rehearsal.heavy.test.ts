import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  type Address,
  conunTimelockAbi,
  conunTokenAbi,
  type Deployment,
  jobMarketAbi,
  tokenSaleAbi,
  X402_ADDRESSES,
} from "@conun/contracts";
import { parseDeployment } from "@conun/contracts/internal";
import { artifactOf } from "@conun/contracts/internal/deploy";
import { expect } from "chai";
import {
  AbiCoder,
  Contract,
  ContractFactory,
  type FunctionFragment,
  Interface,
  id,
  JsonRpcProvider,
  parseEther,
  toBeHex,
  Wallet,
  ZeroAddress,
} from "ethers";
import json5 from "json5";
import { type NextStep, nextOverturnStep, nextStep, resolverStanding } from "../../scripts/contracts/resolver.ts";
import { type RunResult, run } from "../../scripts/lib/run.ts";
import { at, bin } from "../../scripts/lib/workspace.ts";
import type { Anvil } from "../lib/anvil.ts";
import { Explorer } from "./lib/explorer.ts";
import { DEVELOPMENT_KEY } from "./lib/key.ts";
import { ID, type Rehearsal, rehearse, SEPOLIA } from "./lib/rehearsal.ts";

/** Paths of all values in an object, sorted; a list of plain values is one. */
const keysOf = (value: unknown, path = ""): string[] =>
  typeof value !== "object" || value === null || (Array.isArray(value) && typeof value[0] !== "object")
    ? [path]
    : Object.entries(value)
        .flatMap(([key, part]) => keysOf(part, `${path}/${key}`))
        .sort();

describe("deployment to a public network, rehearsed under its chain id", function () {
  this.timeout(120_000);
  let anvil: Anvil;
  let folder: string;
  let deployment: Deployment;
  let script: Rehearsal["script"];
  let check: Rehearsal["check"];
  const stack = new AsyncDisposableStack();

  const rpc = async (method: string, ...params: unknown[]): Promise<string> => {
    const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
    const answer = await fetch(anvil.url, { method: "POST", headers: { "content-type": "application/json" }, body });
    const { result, error } = (await answer.json()) as { result: string; error?: { message: string } };
    if (error !== undefined) throw new Error(error.message);
    return result;
  };
  /** Changes the chain, checks, and puts everything back. */
  const checkAfter = async (change: () => Promise<unknown>): Promise<RunResult> => {
    const snapshot = await rpc("evm_snapshot");
    await change();
    const result = await check();
    await rpc("evm_revert", snapshot);
    return result;
  };

  /** Gives the sale its CON, reaches the soft cap with one purchase, and lets it end. */
  const buyOut = async (
    wallet: Wallet,
    { token, sale }: Deployment,
    { opens, closes, terms }: { readonly opens: number; readonly closes: number; readonly terms: string },
  ): Promise<void> => {
    const passTo = (time: number) => rpc("evm_mine", time);
    const send = async (contract: Contract, name: string, ...args: unknown[]) =>
      (await contract.getFunction(name)(...args)).wait();
    await send(new Contract(token, conunTokenAbi, wallet), "transfer", sale, parseEther("1750000000"));
    await passTo(opens);
    await rpc("anvil_setBalance", wallet.address, toBeHex(parseEther("13000")));
    const permit = {
      buyer: wallet.address,
      region: 0,
      limitUsd: parseEther("25000000"),
      until: closes,
      nonce: 1,
      terms,
    };
    const { inputs } = new Interface(tokenSaleAbi).getFunction("buy") as FunctionFragment;
    const Permit = (inputs[0]?.components ?? []).map(({ name, type }) => ({ name, type }));
    const domain = { name: "CONUN sale", version: "1", chainId: SEPOLIA, verifyingContract: sale as Address };
    const signature = await wallet.signTypedData(domain, { Permit }, permit);
    const value = parseEther("12500");
    await send(new Contract(sale as Address, tokenSaleAbi, wallet), "buy", permit, signature, ZeroAddress, 0, 0, {
      value,
    });
    await passTo(closes + 1);
  };

  before(async () => {
    ({ anvil, folder, deployment, script, check } = stack.use(await rehearse()));
  });
  after(() => stack.disposeAsync());

  it("has the resolver added by the timelock, one step at a time", async () => {
    const resolver = deployment.disputeGame as Address;
    const provider = new JsonRpcProvider(anvil.url, undefined, { staticNetwork: true, cacheTimeout: -1 });
    const decide = async (...args: string[]): Promise<string> => {
      const where = ["--network", "public", "--deployment", join(folder, "deployment.json")];
      const { code, stdout, stderr } = await script("contracts-resolver.ts", "add", resolver, ...args, ...where);
      return `${code} ${stdout}${stderr}`;
    };
    const stands = async (): Promise<string> => {
      const status = await new Contract(deployment.market, jobMarketAbi, provider).getFunction("resolverStatus")(
        resolver,
      );
      return resolverStanding(provider, deployment, resolver, Number(status));
    };
    const snapshot = await rpc("evm_snapshot");
    expect(await stands()).to.include("not proposed yet");
    expect(await decide()).to.match(
      new RegExp(`^0 to be sent by the proposer .*:\\nto: {3}${deployment.timelock}\\ndata: 0x01d5062a`, "s"),
    );
    expect(await decide("--send")).to.match(/^0 proposed by 0x/);
    expect(await stands()).to.include("proposed, can be added from 20");
    expect(await nextStep(provider, deployment, "add", resolver)).to.have.property("step", "wait");
    await rpc("evm_increaseTime", 864_000);
    await rpc("evm_mine");
    expect(await stands()).to.include("proposed and ready");
    expect(await decide("--send")).to.match(/^0 carried out by 0x/);
    expect(await stands()).to.include("added, jobs can name it");
    expect(await nextStep(provider, deployment, "add", resolver)).to.deep.equal({ step: "none", why: "it is added" });
    expect(await nextStep(provider, deployment, "disable", resolver)).to.have.property("step", "schedule");
    for (const what of ["add", "disable"] as const) {
      const refused = nextStep(provider, deployment, what, deployment.token).then(
        String,
        (error: Error) => error.message,
      );
      expect(await refused).to.match(what === "add" ? /is no resolver that was deployed/ : /was never added/);
    }
    const said = (step: Promise<NextStep>) => step.then(JSON.stringify, (error: Error) => error.message);
    expect(await said(nextStep(provider, deployment, "dismiss", resolver))).to.include("has to be disabled first");
    expect(await said(nextOverturnStep(provider, deployment, resolver, [7n]))).to.include("under the number 7");
    provider.destroy();
    await rpc("evm_revert", snapshot);
  });

  it("has a sale beside it, from a file that says everything, and governance handed over to votes", async () => {
    const provider = new JsonRpcProvider(anvil.url, undefined, { staticNetwork: true, cacheTimeout: -1 });
    const snapshot = await rpc("evm_snapshot");
    const deployer = new Wallet(DEVELOPMENT_KEY, provider);
    const { abi, bytecode } = artifactOf("LocalFeed");
    const feed = await new ContractFactory(abi, bytecode, deployer).deploy(8, 2000n * 10n ** 8n);
    const now = (await provider.getBlock("latest"))?.timestamp ?? 0;
    const me = deployer.address;
    const big = (amount: bigint): string => `${amount * 10n ** 18n}n`;
    const source = {
      feed: await feed.getAddress(),
      longestAge: 3900,
      feedDecimals: 8,
      assetDecimals: 18,
      capped: false,
    };
    const rules = {
      votingDelay: 86_400,
      votingPeriod: 432_000,
      lateQuorum: 172_800,
      threshold: big(1_000_000n),
      quorum: 10,
    };
    const parameters = {
      ConunSale: {
        signer: me,
        plan: {
          ...{ opens: now + 3600, secondRound: now + 90_000, closes: now + 180_000, sequencer: ZeroAddress },
          ...{ softCap: big(24_000_000n), hardCap: big(52_500_000n), tokens: big(1_750_000_000n) },
          ...{ lock: 2_592_000, longestWait: 15_552_000, terms: id("terms") },
          prices: {
            ...{ first: `${3n * 10n ** 16n}n`, second: `${285n * 10n ** 14n}n`, third: `${27n * 10n ** 15n}n` },
            ...{ above: big(10_000n), farAbove: big(100_000n) },
          },
        },
        regions: [big(1_000_000_000n)],
        assets: [{ asset: ZeroAddress, source: { ...source, least: 10 ** 10, most: 10 ** 13 } }],
      },
      ConunEconomy: {
        ...{ operation: me, team: me, development: me, reserve: me, advisors: me },
        ...{ rules, leastRules: rules, council: me, vetoUntil: now + 31_536_000 },
      },
    };
    const file = join(folder, "sale.json5");
    const out = join(folder, "with-sale.json");
    const own = join(folder, "deployment.json");
    const economy = (...args: string[]) =>
      script("contracts-economy.ts", "--network", "public", "--deployment", own, "--id", `${ID}-sale`, ...args);
    try {
      const nothing = await economy();
      expect(nothing.stderr).to.include("nothing is sold without a file that says how");
      const template = json5.parse(readFileSync(at("ignition", "sale.json5"), "utf8"));
      expect(keysOf(template), "ignition/sale.json5 names each value").to.deep.equal(keysOf(parameters));
      writeFileSync(file, JSON.stringify(parameters));
      const made = await economy("--parameters", file, "--out", out);
      expect(made.code, made.stdout + made.stderr).to.equal(0);
      const whole = parseDeployment(JSON.parse(readFileSync(out, "utf8")));
      expect(made.stdout).to.include(`100000000 to "advisors" ${whole.vaults?.advisors}`);
      const amounts = [...made.stdout.matchAll(/^ {2}(\d+) to /gm)].map(([, con]) => BigInt(con ?? 0));
      expect(
        amounts.reduce((sum, con) => sum + con, 0n),
        "all that there is",
      ).to.equal(5_000_000_000n);
      const checked = await script("contracts-check.ts", "--rpc", anvil.url, "--deployment", out);
      expect(checked.stdout + checked.stderr).to.match(/, 0 differences\n$/);

      const handOver = async (): Promise<string> => {
        const where = ["--network", "public", "--deployment", out, "--send"];
        const { stdout, stderr } = await script("contracts-handover.ts", me, ...where);
        return stdout + stderr;
      };
      expect(await handOver()).to.include("buyers cannot vote yet");
      await buyOut(deployer, whole, parameters.ConunSale.plan);
      expect(await handOver()).to.match(/^proposed by/);
      expect(await handOver()).to.match(/^proposed; run this again after/);
      await rpc("evm_increaseTime", 864_000);
      await rpc("evm_mine");
      expect(await handOver()).to.match(/^carried out by/);
      const has = new Contract(whole.timelock, conunTimelockAbi, provider).getFunction("hasRole");
      const roles = ["PROPOSER_ROLE", "CANCELLER_ROLE"].map((role) => id(role));
      const held = async (account: unknown) => Promise.all(roles.map((role) => has(role, account)));
      expect(await held(whole.governor)).to.deep.equal([true, true]);
      expect(await held(whole.veto)).to.deep.equal([false, true]);
      expect(await held(me)).to.deep.equal([false, false]);
    } finally {
      provider.destroy();
      rmSync(at("ignition", "deployments", `${ID}-sale`), { recursive: true, force: true });
      await rpc("evm_revert", snapshot);
    }
  });

  it("has the contracts for payments beside it, and is told which of x402's the chain lacks", async () => {
    const snapshot = await rpc("evm_snapshot");
    const out = join(folder, "with-pay.json");
    const pay = (from: string) =>
      script("contracts-pay.ts", "--network", "public", "--deployment", from, "--id", `${ID}-pay`, "--out", out);
    try {
      const { escrow, ...others } = X402_ADDRESSES;
      for (const address of Object.values(others)) await rpc("anvil_setCode", address, "0x00");
      const made = await pay(join(folder, "deployment.json"));
      expect(made.code, made.stdout + made.stderr).to.equal(0);
      expect(made.stdout.match(/^this chain lacks .*/gm)).to.have.length(1);
      expect(made.stdout).to.include(escrow).and.include("github.com/base/commerce-payments");
      const { payLines, payLists, ...rest } = parseDeployment(JSON.parse(readFileSync(out, "utf8")));
      expect(rest).to.deep.equal(deployment);
      expect(await rpc("eth_getCode", payLists, "latest")).to.equal(artifactOf("PayLists").deployedBytecode);
      expect((await pay(out)).stdout).to.include("nothing to deploy");

      await rpc("anvil_setCode", payLines, "0x00");
      const checked = await script("contracts-check.ts", "--rpc", anvil.url, "--deployment", out);
      expect(checked.stdout)
        .to.include(escrow)
        .and.match(/^payLines code hash: .*\n.*, 1 differences\n$/m);
    } finally {
      rmSync(at("ignition", "deployments", `${ID}-pay`), { recursive: true, force: true });
      await rpc("evm_revert", snapshot);
    }
  });

  it("names every parameter that differs from the file", async () => {
    const path = join(folder, "other.json5");
    const original = readFileSync(at("ignition", "parameters", "sepolia.json5"), "utf8");
    const changes: readonly (readonly [RegExp, string, string])[] = [
      [/unbonding: \d+/, "unbonding: 604801", "registry unbonding: expected 604801, found 604800"],
      [/providerFee: \d+/, "providerFee: 30001", "market terms providerFee: expected 30001, found 30000"],
      [/revealFloor: \d+/, "revealFloor: 1801", "market chain parameter revealFloor: expected 1801, found 1800"],
      [/timelockDelay: \d+/, "timelockDelay: 864001", "timelock delay: expected 864001, found 864000"],
      [/answerFloor: \d+/, "answerFloor: 1801", "game parameter answerFloor: expected 1801, found 1800"],
    ];
    writeFileSync(
      path,
      changes.reduce((text, [from, to]) => text.replace(from, to), original),
    );
    const { code, stdout } = await check("--parameters", path);
    expect(code).to.equal(1);
    for (const [, , line] of changes) expect(stdout).to.include(line);
  });

  it("has its sources verified by the command of the documentation", async () => {
    const text = readFileSync(at("docs/operate/deployment.md"), "utf8");
    const [, command = ""] = /exec hardhat (.*ignition verify) chain-/.exec(text) ?? [];
    const explorer = new Explorer();
    const config = at("test", "contracts", "lib", "explorer.config.ts");
    const env = {
      ...{ EXPLORER_URL: await explorer.start(), CONUN_EXPLORER_KEY: "key" },
      ...{ CONUN_RPC_URL: anvil.url, CONUN_DEPLOYER_KEY: DEVELOPMENT_KEY },
    };
    try {
      const result = await run(bin("hardhat"), ["--config", config, ...command.split(" "), ID], { env });
      expect(result.code, result.stdout + result.stderr).to.equal(0);
      expect(explorer.verified.get(deployment.market)).to.equal("JobMarket");
      expect(explorer.verified.size, [...explorer.verified.values()].join()).to.equal(12);
    } finally {
      explorer.stop();
    }
  });

  it("finds a role that somebody was given", async () => {
    const stranger = "0x00000000000000000000000000000000000000aa";
    const grant = id("grantRole(bytes32,address)").slice(0, 10);
    const data = AbiCoder.defaultAbiCoder()
      .encode(["bytes32", "address"], [id("PROPOSER_ROLE"), stranger])
      .slice(2);
    const { code, stdout } = await checkAfter(async () => {
      await rpc("anvil_setBalance", deployment.timelock, toBeHex(10n ** 18n));
      await rpc("anvil_impersonateAccount", deployment.timelock);
      await rpc("eth_sendTransaction", { from: deployment.timelock, to: deployment.timelock, data: grant + data });
    });
    expect(code).to.equal(1);
    expect(stdout.toLowerCase()).to.include(
      `timelock roles held by others: expected none, found ${id("PROPOSER_ROLE")} ${stranger}`,
    );
  });

  it("finds a changed byte of code and a changed immutable", async () => {
    const code = await rpc("eth_getCode", deployment.registry, "latest");
    const flipped = `${code.slice(0, -2)}${code.endsWith("00") ? "01" : "00"}`;
    const byCode = await checkAfter(() => rpc("anvil_setCode", deployment.registry, flipped));
    expect(byCode.code).to.equal(1);
    expect(byCode.stdout).to.match(/^registry code hash: expected 0x/m);
    const unbonding = toBeHex(604800, 32).slice(2);
    expect(code).to.include(unbonding);
    const shorter = code.replaceAll(unbonding, toBeHex(1, 32).slice(2));
    const byValue = await checkAfter(() => rpc("anvil_setCode", deployment.registry, shorter));
    expect(byValue.code).to.equal(1);
    expect(byValue.stdout).to.match(/^registry immutable \S+: expected 0x/m);
    expect(byValue.stdout).to.include("registry unbonding: expected 604800, found 1");
    expect(byValue.stdout).not.to.include("code hash");
  });

  it("finds a balance that was made from nothing", async () => {
    const balances = await checkAfter(async () => {
      // totalSupply is the third slot of OpenZeppelin's ERC20.
      await rpc("anvil_setStorageAt", deployment.token, toBeHex(2, 32), toBeHex(6n * 10n ** 27n, 32));
    });
    expect(balances.code).to.equal(1);
    expect(balances.stdout).to.include("token total supply");
  });

  it("says what is missing when it cannot check", async () => {
    const none = await script("contracts-check.ts", "--rpc", anvil.url);
    expect(none.code).to.equal(2);
    expect(none.stderr).to.include("--deployment");
    const nothing = await script("contracts-check.ts");
    expect(nothing.code).to.equal(2);
    expect(nothing.stderr).to.include("--rpc URL");
  });
});
