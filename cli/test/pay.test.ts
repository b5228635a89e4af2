import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { httpProvider } from "@conun/contracts/internal/deploy";
import { type Address, con, exitCode } from "@conun/sdk";
import { Conun, conunPaths, developmentAddress, saveNetwork } from "@conun/sdk/node";
import { MemoryPayStore, Till } from "@conun/sdk/pay";
import { expect } from "chai";
import { hubCommand } from "../src/commands/pay/hub/run.ts";
import { watchCommand } from "../src/commands/pay/till/books.ts";
import { chargeCommand } from "../src/commands/pay/till/charge.ts";
import { loadConfig } from "../src/config.ts";
import type { Context } from "../src/globals.ts";
import { type LocalMarket, startLocalMarket } from "../src/local/market.ts";
import { type LocalPay, setUpLocalPay } from "../src/local/pay.ts";
import { type Output, processOutput } from "../src/output/output.ts";
import { createProgram } from "../src/program.ts";
import { conun } from "./lib/cli.ts";

const APP = "https://app.example/";
const WALLET = developmentAddress(0);

interface Told {
  readonly order: { code: string };
  readonly link: string;
  readonly button: string;
  readonly code: string;
  readonly payment: { code: string; guarantee: string; state: string; number: number };
  readonly sale: { guarantee: string; number: number };
  readonly devices: readonly { kind: string; id: string; amount: string }[];
  readonly [other: string]: unknown;
}

describe("conun pay", function () {
  this.timeout(120_000);
  const stage = new AsyncDisposableStack();
  let folder = "";
  let market: LocalMarket;
  let local: LocalPay;
  let chain: Conun;
  let merchant: Address;
  /** Names a hub that drops every connection. */
  let away: string[] = [];
  const path = (...parts: string[]) => join(folder, ...parts);
  const env = () => ({ CONUN_CONFIG_DIR: path("config"), CONUN_DATA_DIR: path("data") });
  const pay = (...argv: string[]) => conun(["pay", ...argv], env());
  const json = async (...argv: string[]): Promise<Told> => {
    const { code, stdout, stderr } = await pay(...argv, "--output", "json", "--yes");
    expect(code, stderr).to.equal(0);
    return JSON.parse(stdout);
  };
  const refusal = async (...argv: string[]) => (await pay(...argv, "--yes")).stderr;
  const charge = async (amount: string, ...more: string[]) =>
    (await json("till", "charge", amount, ...more, "--no-wait")).order.code;
  const balance = async (...more: string[]) => BigInt((await json("balance", ...more)).balance as string);
  const waitingTill = (amount: string, ...options: string[]) =>
    running(env(), (context) =>
      chargeCommand(context, amount, "Tea", optionsOf(["pay", "till", "charge"], [amount, ...options])),
    );
  const ofMerchant = () => ["--wallet", path("merchant.json"), "--password-file", path("password")];

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), "conun-cli-pay-"));
    stage.defer(() => rm(folder, { recursive: true, force: true }));
    const deaf = stage.use(createServer((socket) => socket.resetAndDestroy()).listen(0, "127.0.0.1"));
    await once(deaf, "listening");
    away = ["--hub", `http://127.0.0.1:${(deaf.address() as AddressInfo).port}`];
    const { signal } = new AbortController();
    market = stage.adopt(await startLocalMarket({ signal }), (one) => one.stop());
    const prepared = await setUpLocalPay(market, { dollarsFor: [WALLET], signal });
    const started = await prepared.start({ hubPort: 0, gatewayPort: 0, onError: () => undefined, signal });
    local = stage.adopt(started, (one) => one.stop());
    const { deployment, storage } = market;
    const pay = { hub: local.hub.url, getCon: "https://pool.example/con" };
    const network = { name: "local", rpc: [market.chain.rpc], storage: [storage.url], deployment, pay };
    await saveNetwork(network, { paths: conunPaths(env()) });
    chain = stage.use(await Conun.connect({ network }));
    await httpProvider(market.chain.rpc).request({ method: "evm_setAutomine", params: [true] });
    await writeFile(path("password"), "a long password of a test", { mode: 0o600 });
    merchant = JSON.parse((await conun(["wallet", "new", ...ofMerchant(), "--output", "json"], env())).stdout).address;
  });
  after(() => stage.disposeAsync());

  it("says where CON can be had, and what is missing first", async () => {
    expect((await pay("get")).stdout).to.match(/https:\/\/pool\.example\/con[\s\S]*wallet fund ADDRESS/);
    expect(await refusal("balance")).to.match(/no payment channel[\s\S]*pay deposit/);
    expect(await refusal("till", "charge", "1")).to.match(/no POS terminal[\s\S]*pay till open/);
    expect(await refusal("order", "nonsense")).to.contain("PAY_CODE_INVALID");
    expect(await refusal("deposit", "1,5")).to.contain("AMOUNT_INVALID");
    expect(await refusal("deposit", "99999999999")).to.match(/BALANCE_TOO_LOW[\s\S]*conun pay get/);
  });

  it("fills a purse only when that is confirmed, in CON and in dollars", async () => {
    const before = await chain.balance();
    expect((await pay("deposit", "50")).stderr).to.contain("CONFIRMATION_MISSING");
    expect((await pay("deposit", "50", "--dry-run", "--yes")).stdout).to.contain("would deposit 50 CON");
    await json("deposit", "50");
    expect([await balance(), before - (await chain.balance())]).to.deep.equal([con("50"), con("50")]);
    expect((await pay("deposit", "7", "--token", local.dollar, "--yes")).stdout).to.contain("holds 7 PLAY");
  });

  it("pays an order once, and the till that waits says so", async () => {
    await json("till", "open", "--name", "Café", ...ofMerchant());
    await using till = waitingTill("3.5", "--app", APP);
    const [link] = await till.says(/https:\S+/);
    const { stdout } = await pay("order", link, "--yes");
    expect(stdout).to.contain(`paid 3.5 CON for "Tea" to ${merchant}, who calls itself "Café"`);
    await till.says(new RegExp(`paid 3.5 CON for "Tea" by ${WALLET} .sale 1.`));
    expect((await pay("order", link, "--yes")).stdout).to.contain("already paid");
    expect(await balance()).to.equal(con("46.5"));
    expect(await refusal("order", await charge("47"))).to.match(/PAY_FUNDS_SHORT[\s\S]*pay deposit.*pay get/);
  });

  it("pays without the phone's connection: the till scans, and the phone reads its guarantee", async () => {
    await using till = waitingTill("1");
    const [order] = await till.says(/^.+/);
    const { payment } = await json("order", order, "--offline", ...away);
    expect(payment.state).to.equal("open");
    till.type("something else\n");
    await till.says(/not accepted/);
    till.type(`${payment.code}\n`);
    const [, guarantee = ""] = await till.says(/is offline:\n(.+)\npaid 1 CON/);
    expect((await json("confirm", guarantee, ...away)).payment.state).to.equal("paid");
    expect(await balance("--offline")).to.equal(con("45.5"));
  });

  it("pays without the till's connection, and cancels what reached nobody", async () => {
    const { payment } = await json("order", await charge("2", ...away));
    expect(await json("till", "take", payment.guarantee, ...away)).to.include({ repeated: false });
    expect((await pay("till", "take", payment.guarantee)).stdout).to.contain("already recorded");
    expect(await refusal("cancel", String(payment.number))).to.contain("has arrived");

    const lost = await pay("order", await charge("4"), "--yes", ...away);
    expect([lost.code, await balance("--offline")]).to.deep.equal([exitCode.timeout, con("39.5")]);
    await json("cancel", /pay cancel (\d+)/.exec(lost.stderr)?.[1] ?? "");
    expect(await balance()).to.equal(con("43.5"));
    expect((await pay("history")).stdout).to.match(/4 CON +cancelled[\s\S]*3\.5 CON +paid.*"Tea"/);
  });

  it("sells by a link whose text stays text, refunds, and lists the day", async () => {
    const { link, button } = await json("till", "link", "5", '=<b>"Ticket"', "--app", APP);
    expect(button).to.match(/^<a href="https:[^<>]+>Pay 5 CON: =&#60;b&#62;&#34;Ticket&#34;<\/a>$/);
    await json("order", link);
    expect(await json("order", link)).to.include({ repeated: true });
    expect(await json("order", link, "--again")).to.include({ repeated: false, balance: `${con("33.5")}` });
    {
      await using watch = running(env(), (context) => watchCommand(context, { after: 3 }));
      await watch.says(/sale 4.\n.*paid 5 CON.*sale 5/);
    }

    const before = await chain.balance();
    expect(await json("till", "refund", "5", "--amount", "1")).to.include({ repeated: false });
    expect(await json("till", "refund", "5", "--amount", "1")).to.include({ repeated: true });
    expect(await refusal("till", "refund", "5", "--amount", "0,500")).to.match(
      /"0,500" is not an amount.*without commas/s,
    );
    expect(await refusal("till", "refund", "6")).to.contain("no such sale");
    expect((await chain.balance()) - before).to.equal(con("1"));
    const { stdout } = await pay("till", "day", "--time-zone", noonZone());
    expect(
      stdout
        .trimEnd()
        .split("\r\n")
        .map((row) => row.split(",", 3).slice(1).join()),
    ).to.deep.equal([...["kind,amount", "sale,3.5", "sale,1", "sale,2", "sale,5", "sale,5", "refund,-1"]]);
  });

  it("has anybody collect an exported guarantee, refunds out of the wallet then, and closes", async () => {
    const before = await chain.balance(merchant);
    const { code, takings } = await json("till", "export");
    expect(await json("till", "collect", code, "--till", path("none"))).to.include({ merchant, collected: takings });
    expect((await pay("till", "collect", "--yes")).stdout).to.contain("has already received everything");
    await json("till", "refund", "2", ...ofMerchant());
    expect((await chain.balance(merchant)) - before).to.equal(BigInt(takings as string) - con("1"));

    expect(await json("till", "close")).to.include({ state: "closed", sales: 5 });
    expect(await refusal("till", "charge", "1")).to.contain("PAY_CLOSED");
    const { stderr } = await pay("till", "open", "--yes");
    const [, aside = ""] = /--till (.+)/.exec(stderr) ?? [];
    expect([(await json("till", "status")).sales, (await json("till", "status", "--till", aside)).sales]).to.eql([
      0, 5,
    ]);
  });

  it("approves a till on another device", async () => {
    const approve = async (request: string) => (await json("till", "approve", request)).approval as string;
    const terms = { store: new MemoryPayStore(), client: chain.client, hub: local.hub.url };
    const { id } = await Till.open({ ...terms, merchant: { address: WALLET, approve } });
    expect((await pay("lost", id, "--yes")).stdout).to.contain("the terminal is closed");
  });

  it("brings rests back: of this purse, and of a lost phone", async () => {
    const before = await chain.balance();
    expect(await json("withdraw")).to.include({ returned: `${con("33.5")}` });
    await json("deposit", "9", "--purse", path("phone"));
    const phone = (await json("lost")).devices.find(({ amount }) => amount === `${con("9")}`);
    expect(await json("lost", phone?.id.slice(0, 12) ?? "")).to.include({ kind: "purse", returned: `${con("9")}` });
    expect((await chain.balance()) - before).to.equal(con("33.5"));
    expect(await refusal("order", await charge("1"), "--purse", path("phone"))).to.contain("PAY_CLOSED");
  });

  it("runs a hub within its owner's limits, and winds it down", async () => {
    expect(await refusal("hub", "--stablecoin", `${local.dollar},risk=1`)).to.contain('"risk=1" is not a valid limit');
    const limits = ["--fee", "2", "--cover", "5", "--total-cover", "5", "--merchant", WALLET];
    await using hub = running(env(), (context) =>
      hubCommand({ ...context, yes: true }, optionsOf(["pay", "hub"], [...limits, "--port", "0"])),
    );
    const [url] = await hub.says(/http:\S+/);
    const open = (name: string) => ["till", "open", "--till", path(name), "--hub", url];
    expect(await refusal(...open("stranger"), ...ofMerchant())).to.contain("owner's list");
    expect((await pay(...open("first"), "--yes")).stdout).to.match(/can take 5 CON[\s\S]*keeps 2 %/);
    expect(await refusal(...open("second"))).to.contain("no collateral left");
    expect((await pay("hub", "wind-down", "--hub", url, "--yes")).stdout).to.match(/winding down[\s\S]*0 CON, ends/);
    await json("till", "close", "--till", path("first"));
    expect((await pay("hub", "status", "--hub", url)).stdout).to.contain("wound down");
  });

  it("takes a rest back without the hub, after 30 days", async () => {
    const withdraw = ["withdraw", "--token", local.dollar, "--yes", ...away];
    await local.stop();
    expect((await pay(...withdraw)).stderr).to.match(/PAY_HUB_UNREACHABLE[\s\S]*--without-hub/);
    expect((await pay(...withdraw, "--without-hub")).stdout).to.contain("run this again from");
    expect((await pay("lost", "--without-hub")).stdout).to.contain("holds 7 PLAY");
    await market.pass(31 * 86_400);
    expect((await pay(...withdraw, "--without-hub")).stdout).to.contain("7 PLAY went back");
  });
});

/** A time zone in which no day ends for hours. */
function noonZone(): string {
  const behind = new Date().getUTCHours() - 12;
  return `Etc/GMT${behind < 0 ? "" : "+"}${behind}`;
}

/** Options as a command's function gets them. */
function optionsOf(names: readonly string[], options: string[]): never {
  let command = createProgram(new AbortController().signal);
  for (const name of names) command = command.commands.find((one) => one.name() === name) as typeof command;
  command.action(() => undefined).parse(options, { from: "user" });
  return command.opts() as never;
}

/** A command that waits, with a keyboard and a screen of its own: others run meanwhile. */
function running(env: Record<string, string>, work: (context: Context) => Promise<void>) {
  const before = { env: process.env, stdin: Object.getOwnPropertyDescriptor(process, "stdin") as PropertyDescriptor };
  const keys = new PassThrough();
  Object.defineProperty(process, "stdin", { value: keys, configurable: true });
  process.env = { ...process.env, ...env };
  let screen = "";
  const note = (line: string): void => {
    screen += `${line}\n`;
  };
  const out: Output = { ...processOutput("text", "text"), live: false, note, result: (_, text) => note(text) };
  const stop = new AbortController();
  const context = { config: loadConfig({}, undefined), out, dryRun: false, yes: false, signal: stop.signal };
  let isOver = false;
  const ended = work(context)
    .catch((error: unknown) => note(String(error)))
    .finally(() => {
      isOver = true;
    });
  return {
    type: (text: string) => keys.write(text),
    async says(pattern: RegExp): Promise<RegExpExecArray> {
      while (!isOver && !pattern.test(screen)) await sleep(20);
      return pattern.exec(screen) ?? expect.fail(screen);
    },
    async [Symbol.asyncDispose]() {
      stop.abort();
      await ended;
      process.env = before.env;
      Object.defineProperty(process, "stdin", before.stdin);
    },
  };
}
