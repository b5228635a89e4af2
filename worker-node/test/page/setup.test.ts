import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { listen, type Serving } from "@conun/cli-kit/internal";
import { type Address, con, getAccount, getBalance, getOwnerOf, toUnits, transfer } from "@conun/sdk";
import { keystoreAddress } from "@conun/sdk/node";
import { expect } from "chai";
import { PageMachine } from "../lib/page-process.ts";
import { Stage } from "../lib/stage.ts";

const password = "a long password";

describe("an owner without a terminal", function () {
  this.timeout(300_000);
  this.bail(true);
  let stage: Stage;
  let app: Serving;
  let machine: PageMachine;
  let [owner, operator] = [] as unknown as [Address, Address];
  const staked = async () => (await getAccount(stage.requester, { owner })).stake;

  before(async () => {
    stage = await Stage.open();
    const network = {
      id: "test",
      rpc: [stage.node.url],
      deployment: stage.deployment,
      playMoney: false,
    };
    const server = createServer(({ url }, response) =>
      url === "/app/networks.json"
        ? response.end(JSON.stringify({ networks: [network] }))
        : response.writeHead(404).end(),
    );
    app = await listen(server, 0, "127.0.0.1");
    machine = new PageMachine(stage.folder(), { CONUN_RUN_MODE: "auto" });
    await Promise.all([machine.knowSpeed(), machine.click()]);
  });
  after(async () => {
    await machine?.switchOff();
    await app?.stop();
    await stage?.close();
  });

  it("is asked for a network, and nothing is written for one that is not there", async () => {
    expect(await machine.at("begin")).to.include({ network: "", maySit: true });
    expect(await machine.refuses({ act: "begin", role: "machine", network: "local" })).to.equal("NETWORK_UNKNOWN");
    expect(await machine.refuses({ act: "begin", role: "machine", network: app.url })).to.equal("NETWORK_UNREACHABLE");
    const invitation = `${app.url}invite/s3cret`;
    expect(await machine.refuses({ act: "begin", role: "machine", network: invitation })).to.equal(
      "INVITATION_REFUSED",
    );
    expect(await machine.refuses({ act: "join", line: "conun://half", withMachine: false })).to.equal(
      "JOIN_CODE_WRONG",
    );
    expect(await machine.refuses({ act: "stake", password })).to.equal("STEP_PAST");
    const staked = { act: "begin", role: "machine", network: `${app.url}app/` } as const;
    expect(await machine.refuses(staked)).to.equal("MAY_BE_SWITCHED_OFF");
    expect(await machine.at("begin")).to.include({ maySit: true });
    expect(existsSync(join(machine.home, "worker.toml"))).to.equal(false);
  });

  it("names it by the address of its web app, is asked for its prices, and is given commands for a wallet that is elsewhere", async () => {
    await machine.does({ act: "staysOn" });
    await machine.does({ act: "begin", role: "cafe", network: `${app.url}app/?network=test` });
    expect((await machine.at("prices")).asks).to.deep.equal(["con", "coin", "kwh"]);
    expect(await machine.refuses({ act: "prices", answers: { con: "much KRW" } })).to.equal("AMOUNT_INVALID");
    await machine.does({ act: "prices", answers: { con: "44 KRW", coin: "4,400,000 KRW", kwh: "150 KRW" } });
    expect(readFileSync(join(machine.home, "worker.toml"), "utf8"))
      .to.contain('coins_per_con = "0.00001"')
      .and.contain('"150 KRW"');
    expect(await machine.refuses({ act: "nameWallet", address: "0x12" })).to.equal("ARGUMENT_INVALID");
    await machine.does({ act: "nameWallet", address: stage.wallet(1).address });
    await machine.does({ act: "plan", con: "5" });
    const [add, authorise] = (await machine.at("consent")).commands;
    expect(add).to.equal(`conun-worker stake add 5 --network test@127.0.0.1:${app.port}`);
    expect(authorise).to.match(/^conun-worker stake authorise .* --amount 5 .* --signature 0x/);
    await machine.does({ act: "back" });
    expect(await machine.at("begin")).to.include({ role: "cafe", maySit: false });
  });

  it("sees a mistake in the configuration on a page that stays open", async () => {
    const file = join(machine.home, "worker.toml");
    const valid = readFileSync(file);
    writeFileSync(file, "idle_minutes = 0,2");
    const [{ step }, { machines }] = await Promise.all([machine.view(), machine.report()]).finally(() =>
      writeFileSync(file, valid),
    );
    expect(step.problem).to.contain(file).and.contain("(line 1)");
    expect(machines[0]?.reasons).to.deep.equal([{ code: "config", what: step.problem, todo: "" }]);
  });

  it("begins again, and gets a wallet whose password is not on the disk", async () => {
    await machine.does({ act: "begin", role: "machine", network: `${app.url}app/#/earn` });
    operator = await keystoreAddress(join(machine.home, "keystores", "operator.json"));
    expect(statSync(join(machine.home, "keystores", "operator-password")).mode & 0o077).to.equal(0);
    await machine.at("wallet");
    expect(await machine.refuses({ act: "newWallet", password: "short" })).to.equal("PASSWORD_EMPTY");
    expect(await machine.refuses({ act: "importWallet", keystore: "{}", password })).to.equal("KEYSTORE_INVALID");
    await machine.does({ act: "newWallet", password });
    await machine.at("backup");
    const { file } = await machine.does({ act: "backup" });
    expect(file?.text)
      .to.equal(readFileSync(join(machine.home, "wallet.json"), "utf8"))
      .and.not.contain(password);
    owner = await keystoreAddress(join(machine.home, "wallet.json"));
  });

  it("goes on where it was after the page has ended, and a second click finds the page that runs", async () => {
    await machine.close();
    await machine.click();
    await machine.at("backup");
    expect(await machine.click()).to.include({ already: true });
    expect(await machine.refuses({ act: "newWallet", password })).to.equal("STEP_PAST");
    await machine.does({ act: "backedUp" });
  });

  it("is told what to send and what can be lost, and stakes once when just that has come", async () => {
    await machine.does({ act: "plan" });
    expect((await machine.at("money")).offer).to.include({ verdict: "no-work" });
    expect(await machine.refuses({ act: "plan", con: "much" })).to.equal("AMOUNT_INVALID");
    await machine.does({ act: "plan", con: "300" });
    const { wanted, offer } = await machine.at("money");
    expect(offer.exposure).to.deep.equal({ now: 0, atOnce: 150, inAll: 300, unbondingSeconds: 60 });
    expect(wanted).to.include({ to: owner, con: "300" });
    await transfer(stage.requester, { to: owner, amount: con("300") });
    await stage.requester.tx?.send({ to: owner, data: "0x", value: con(wanted.coins ?? "0"), kind: "gas" });
    await machine.at("stake");
    expect(await machine.refuses({ act: "stake", password: "another one" })).to.equal("PASSWORD_WRONG");
    await machine.does({ act: "stake", password });
    expect(await machine.refuses({ act: "stake", password })).to.equal("STEP_PAST");
    expect([await staked(), await getOwnerOf(stage.requester, { operator })]).to.deep.equal([
      toUnits(con("300")),
      owner,
    ]);
    const { funds } = await machine.at("run", (step) => step.funds);
    expect(funds).to.include({ staked: 300, wallet: 0 }).and.not.have.property("refill");
  });

  it("saves all of the changed settings or none, and none that a variable overrides", async () => {
    const file = join(machine.home, "worker.toml");
    const before = readFileSync(file, "utf8");
    for (const wrong of [{ "run.hours": "22-7" }, { "work.max_memory_mib": "1e3" }, { "work.cores": "1" }]) {
      const changes = { "run.idle_minutes": "10", ...wrong };
      expect(await machine.refuses({ act: "settings", changes })).to.equal("ARGUMENT_INVALID");
    }
    expect(readFileSync(file, "utf8")).to.equal(before);
    await machine.does({ act: "settings", changes: { "run.idle_minutes": "10" } });
    expect(readFileSync(file, "utf8")).to.equal(before.replace("[run]\n", "[run]\nidle_minutes = 10\n"));
  });

  it("gets all of it back, and the gas that the operator has left", async () => {
    await machine.does({ act: "takeOut", password });
    const { funds } = await machine.at("run", (step) => step.funds);
    expect(funds?.leaving.map(({ con }) => con)).to.deep.equal([300]);
    await stage.pass(60);
    await machine.does({ act: "takeOut", password });
    expect([await staked(), await getBalance(stage.requester, { address: owner })]).to.deep.equal([0n, con("300")]);
    expect((await stage.requester.provider.getBalance(operator)) <= con("0.001")).to.equal(true);
  });
});
