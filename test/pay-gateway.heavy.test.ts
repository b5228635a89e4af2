import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Address, CON, getBalance, getJobState } from "@conun/sdk";
import { developmentAddress } from "@conun/sdk/node";
import { expect } from "chai";
import { encryptKeystoreJson } from "ethers";
import { startForgers } from "../cli/src/local/forgers.ts";
import { balanceOf, x402Buyer } from "../pay-node/test/lib/buyer.ts";
import { post } from "../pay-node/test/lib/gateway.ts";
import { openPayMarket, type PayMarket } from "./lib/pay-market.ts";
import { type Program, start } from "./lib/process.ts";
import { until } from "./lib/until.ts";

const DOLLARS = 1_000_000n;
const RUN = { program: "primes", input: "1000", steps: 1_000_000 };

describe("conun gateway and conun pay fetch", function () {
  this.timeout(300_000);
  let pay: PayMarket;
  let network: string[];
  let gateway: Program;
  let url: string;

  const conun = (...args: string[]): Program =>
    start("cli/src/main.ts", [...args, ...network], { name: args[0] ?? "", folder: pay.market.folder });
  async function open(): Promise<void> {
    const proxy = ["--url", "https://run.example.org", "--trusted-proxy", "127.0.0.1"];
    gateway = conun("gateway", "--port", "0", "--stablecoin", `${pay.dollar}=0.05`, ...proxy, "--output", "json");
    ({ url } = JSON.parse(await gateway.line()));
  }
  async function buyer(scheme: "exact" | "auth-capture") {
    const { address, privateKey } = await pay.account({ dollars: DOLLARS });
    const { fetch } = x402Buyer(privateKey, pay.market.node.url, scheme, pay.dollar);
    return {
      run: (body: object) => fetch(`${url}/run`, post(body)),
      balance: () => balanceOf(pay.client, pay.dollar, address as Address),
    };
  }

  before(async () => {
    // Time enough to challenge, and to restart during a dispute, on a busy machine.
    pay = await openPayMarket({ minWindow: 60 }, { answerFloor: 120, gameFloor: 240 });
    const { folder, node, storage, deployment } = pay.market;
    writeFileSync(join(folder, "deployment.json"), JSON.stringify(deployment));
    network = ["--rpc", node.url, "--deployment", join(folder, "deployment.json"), "--storage", storage.url];
    await open();
  });
  after(async () => {
    await gateway?.end("SIGKILL");
    await pay?.close();
  });

  it("names its public address in its offers", async () => {
    const { resource } = await (await fetch(`${url}/run`, post(RUN))).json();
    expect(resource.url).to.equal("https://run.example.org/run");
  });

  it("gives payments back and closes their job after it was killed", async () => {
    const buyers = [await buyer("exact"), await buyer("auth-capture")];
    const balances = () => Promise.all(buyers.map(({ balance }) => balance()));
    const funds = () => getBalance(pay.client, { address: developmentAddress(0) });
    const before = await funds();
    const asked = Promise.allSettled(buyers.map(({ run }) => run(RUN)));
    await until("the job", async () => (await balances()).every((one) => one < DOLLARS) && (await funds()) < before);
    await gateway.end("SIGKILL");
    await asked;
    await open();
    const context = () => gateway.log;
    await until("the payments", async () => (await balances()).every((one) => one === DOLLARS), { context });
    await until("the budget", async () => (await funds()) === before, { context });
  });

  it("hands out the right result where its worker lies, and finishes the dispute after it was killed", async () => {
    const options = { signal: new AbortController().signal, onError: () => undefined };
    const forgers = await startForgers(pay.market.workplace, [await pay.market.account()], options);
    try {
      const { result, receipt } = await (await (await buyer("exact")).run(RUN)).json();
      expect([result.output, receipt.checked]).to.deep.equal(["168\n", { corrected: 1 }]);
      await until("the warning", () => gateway.log.includes("GATEWAY_RESULT_WRONG"));
      const forgery = async () =>
        (await getJobState(pay.client, { jobId: receipt.jobId })).batches.get(0n).assignments[0];
      await until(
        "the challenge",
        async () => (await forgery()).contests > 0 || (await forgery()).status !== "revealed",
      );
      await gateway.end("SIGKILL");
      await open();
      await until("the verdict", async () => (await forgery()).status !== "revealed", { context: () => gateway.log });
      expect((await forgery()).status).to.equal("refuted");
    } finally {
      await forgers.stop();
    }
  });

  it("runs a script for conun pay fetch, which pays nothing unasked, and tells what it earned", async () => {
    await pay.hire();
    const { privateKey, address } = await pay.account({ con: 5n * CON });
    const [wallet, password] = [join(pay.market.folder, "wallet.json"), join(pay.market.folder, "password")];
    writeFileSync(password, pay.market.password, { mode: 0o600 });
    writeFileSync(
      wallet,
      await encryptKeystoreJson({ address, privateKey }, pay.market.password, { scrypt: { N: 1024 } }),
      { mode: 0o600 },
    );
    const program = { language: "python", source: "print(6 * int(input()))" };
    const data = ["--data", JSON.stringify({ program, input: "7" }), "--wallet", wallet, "--password-file", password];
    const fetched = async (code: number, ...more: string[]): Promise<Program> => {
      const command = conun("pay", "fetch", `${url}/run`, ...data, ...more);
      expect(await command.ended, command.log).to.equal(code);
      return command;
    };
    expect((await fetched(2)).log).to.match(/CONFIRMATION_MISSING.*Pay up to 0\.0\d+ CON .* deposit of 1 CON/);
    const { result, payment } = JSON.parse((await fetched(0, "--max", "1", "--yes")).out);
    expect(result).to.include({ output: "42\n" });
    expect((await fetched(0, "--refund")).out).to.match(/^0\.99\d+ CON refunded/);
    expect(await getBalance(pay.client, { address: address as Address })).to.equal(5n * CON - BigInt(payment.units));
    expect(await gateway.end("SIGINT")).to.equal(0);
    expect(gateway.log).to.match(/earned .* 2 sales brought/);
  });
});
