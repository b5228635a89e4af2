import { execFile } from "node:child_process";
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { con, type Hex, transfer } from "@conun/sdk";
import { saveNetwork } from "@conun/sdk/node";
import { expect } from "chai";
import { scriptOf } from "../../test/lib/command.ts";
import { startSigner } from "../../test/lib/signer.ts";
import { Stage } from "./lib/stage.ts";

const MAIN = scriptOf("worker-node/src/main.ts");
const OWNER = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";

describe("conun-worker, the command", function () {
  this.timeout(300_000);
  let folder: string;
  let stage: Stage;

  before(async () => {
    stage = await Stage.open();
    folder = mkdtempSync(join(tmpdir(), "conun-worker-cli-"));
    writeFileSync(join(folder, "password"), "correct horse\n", { mode: 0o600 });
    await saveNetwork(
      { name: "local", rpc: [stage.node.url], storage: [stage.storage.url], deployment: stage.deployment },
      { path: join(folder, "local-network.json") },
    );
  });
  after(async () => {
    await stage?.close();
    rmSync(folder, { recursive: true, force: true });
  });

  function run(
    args: readonly string[],
    env: Record<string, string> = {},
  ): Promise<{ code: number; out: string; err: string }> {
    const clean = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("CONUN_")));
    const places = { CONUN_CONFIG_DIR: folder, CONUN_DATA_DIR: folder, CONUN_PASSWORD_FILE: join(folder, "password") };
    return new Promise((resolve) => {
      const child = execFile(
        process.execPath,
        ["--conditions=conun-source", MAIN, ...args],
        { env: { ...clean, ...places, ...env } },
        (_error, out, err) => resolve({ code: child.exitCode ?? -1, out, err }),
      );
      child.stdin?.end();
    });
  }
  const json = async (...args: string[]) => {
    const { out } = await run([...args, "--output", "json"]);
    return JSON.parse(out) as Record<string, unknown>;
  };

  it("tells wrong usage from other failures by its exit code", async () => {
    const codes = await Promise.all([
      run(["bogus"]),
      run(["status", "--output", "yaml"]),
      run(["start", "--cores", "0"]),
      run(["status"], { CONUN_WORK_CORES: "many" }),
      run(["doctor"], { CONUN_NETWORK: "nowhere" }),
      run(["--help"]),
    ]);
    expect(codes.map(({ code }) => code)).to.deep.equal([2, 2, 2, 2, 1, 0]);
    expect(codes[3]?.err).to.match(/CONFIG_INVALID.*work\.cores/s);
    expect(codes.slice(0, 4).map(({ out }) => out)).to.deep.equal(["", "", "", ""]);
  });

  it("refuses to start without a key, and says what to do", async () => {
    const { code, err } = await run(["start"]);
    expect(code).to.equal(10);
    expect(err).to.match(/KEYSTORE_MISSING.*conun-worker init/s);
    const status = await run(["status"]);
    expect(status).to.include({ code: 10, out: "" });
    expect(status.err).to.match(/KEYSTORE_MISSING.*conun-worker init/s);
  });

  it("makes a key that only its owner can read, once, and the consent for an owner", async () => {
    const first = await json("init");
    expect(first).to.include({ madeKey: true, madeConfig: true });
    const keyFile = String(first.keyFile);
    if (process.platform !== "win32") expect(statSync(keyFile).mode & 0o777).to.equal(0o600);
    const stored = readFileSync(keyFile, "utf8");
    const again = await json("init", "--owner", OWNER, "--con-price", "44 KRW");
    expect(again).to.include({ madeKey: false, operator: first.operator, owner: OWNER });
    expect(readFileSync(String(again.configFile), "utf8")).to.contain('[cost]\ncon_price = "44 KRW"');
    expect(again.signature).to.match(/^0x[0-9a-f]{130}$/);
    expect(again.command)
      .to.contain(`--operator ${String(first.operator)}`)
      .and.contain(String(again.signature));
    expect(readFileSync(keyFile, "utf8")).to.equal(stored);
    const wrong = await run(["init", "--owner", OWNER], { CONUN_PASSWORD_FILE: "/nonexistent" });
    expect(wrong.code).to.equal(10);
  });

  it("names in doctor what is missing", async () => {
    const { code, out } = await run(["doctor", "--output", "json"]);
    expect(code).to.equal(1);
    const report = JSON.parse(out) as { checks: { name: string; level: string; todo?: string }[] };
    const levels = (name: string) => report.checks.filter((check) => check.name === name).map(({ level }) => level);
    expect(levels("gas")).to.deep.equal(["fail"]);
    expect(levels("stake")).to.deep.equal(["fail"]);
    for (const name of ["config", "key", "password", "sandbox", "rpc", "clock"])
      expect(levels(name)[0], name).to.be.oneOf(["ok", "warn"]);
    expect(levels("contracts")).to.deep.equal(["ok", "ok", "ok"]);
    expect(levels("storage")).to.deep.equal(["ok"]);
    expect([...levels("logs"), ...levels("requests"), ...levels("prices")]).to.deep.equal(["ok", "ok", "ok"]);
    expect(report.checks.filter(({ level }) => level !== "ok").every(({ todo }) => todo !== undefined)).to.equal(true);
    const watching = (await json("doctor", "--watch")) as typeof report;
    expect(watching.checks.filter(({ level }) => level === "fail").map(({ name }) => name)).to.deep.equal(["gas"]);
  });

  it("warns once in doctor of a removed key in a stored file", async () => {
    const file = join(folder, "stored.toml");
    writeFileSync(file, "[work]\nreplay_share = 0.1\n");
    const { out } = await run(["doctor"], { CONUN_WORKER_CONFIG: file, CONUN_NETWORK: "nowhere" });
    expect(out).to.match(/^ok +config: .*stored\.toml/m);
    expect(out.match(/^warn +config: work\.replay_share is no longer a setting/gm), out).to.have.length(1);
  });

  it("tries the password in doctor, and names the file of a wrong one", async () => {
    const file = join(folder, "wallet-password");
    writeFileSync(file, "another horse\n", { mode: 0o600 });
    const { out } = await run(["doctor"], { CONUN_PASSWORD_FILE: file, CONUN_NETWORK: "nowhere" });
    expect(out).to.match(/^fail {2}password: .*does not open.*\n +-> It was read from .*wallet-password/m);
  });

  it("notices in doctor that the network is another one than its addresses are for", async () => {
    const old = join(folder, "old-deployment.json");
    writeFileSync(old, JSON.stringify({ ...stage.deployment, market: OWNER }));
    const { code, out } = await run(["doctor", "--deployment", old, "--output", "json"]);
    expect(code).to.equal(1);
    const { checks } = JSON.parse(out) as { checks: { name: string; level: string; detail: string; todo?: string }[] };
    const [found, ...more] = checks.filter(({ name }) => ["contracts", "gas", "stake"].includes(name));
    expect(more).to.deep.equal([]);
    expect(found?.level).to.equal("fail");
    expect(found?.detail).to.match(/not on this chain/);
    expect(found?.todo).to.match(/conun dev/);
  });

  it("watches only where there is something to watch", async () => {
    const { disputeGame, ...votes } = stage.deployment;
    expect(disputeGame).to.match(/^0x/);
    const file = join(folder, "votes-deployment.json");
    writeFileSync(file, JSON.stringify(votes));
    const { code, err } = await run(["watch", "--deployment", file]);
    expect(code).to.equal(2);
    expect(err).to.match(/NOTHING_TO_WATCH.*accept\.resolvers/s);
    const wrong = await run(["watch", "--share", "2"]);
    expect(wrong.code).to.equal(2);
    expect(wrong.err).to.match(/CONFIG_INVALID.*watch\.share/s);
  });

  it("tells earnings from the chain where the subgraph does not run, and says so", async () => {
    const { code, out } = await run(["earnings", "--owner", OWNER, "--subgraph", "http://127.0.0.1:1/"]);
    expect(code).to.equal(0);
    expect(out)
      .to.match(/earned +0 CON with 0 batches/)
      .and.match(/market pays +no batch got a result/);
    expect(out).to.match(/From the chain's events up to block \d+\. The subgraph cannot be reached\./);
    const told = await json("earnings", "--owner", OWNER, "--from-block", String(stage.deployment.block + 1));
    expect(told).to.include({ owner: OWNER, credit: "0", source: "chain", fallback: "No subgraph is named." });
    expect(told).to.not.have.any.keys("cursor", "direct");
  });

  it("answers why there is no work before the worker ever ran", async () => {
    const why = (await json("why")) as { obstacles: { todo: string }[] };
    const todo = why.obstacles.map((obstacle) => obstacle.todo).join("\n");
    expect(todo).to.contain("conun-worker start").and.contain("init --owner").and.contain("native tokens");
    expect(await json("status")).to.include({ running: false });
  });

  it("answers what a worker that does not run has left open", async () => {
    const at = Math.floor(Date.now() / 1000) + 3600;
    const result = { job: OWNER, batch: "0", status: "revealed", why: "the window runs", at, bond: `${10n ** 17n}` };
    const disputes = { running: [], answerSeconds: 1800 };
    const rest = { updatedAt: Date.now(), chain: { blockTime: 0 }, account: { credit: "0" } };
    const state = join(folder, "worker");
    mkdirSync(state, { recursive: true });
    writeFileSync(join(state, "status.json"), JSON.stringify({ version: 1, commitments: [result], disputes, ...rest }));
    const { out } = await run(["why"]);
    rmSync(join(state, "status.json"));
    expect(out).to.match(/The worker does not run; 1 result stays open until .*Z, or up to 0\.1 CON can be lost\./);
  });

  it("offers a home PC a fleet, and stakes there only if it stays on, has a defender or has stake already", async () => {
    const home = stage.folder();
    const network = { rpc: [stage.node.url], storage: [], deployment: stage.deployment, money: { playMoney: false } };
    await saveNetwork({ name: "town", ...network }, { path: join(home, "networks.json") });
    const env = { CONUN_CONFIG_DIR: home, CONUN_DATA_DIR: home, CONUN_NETWORK: "town", CONUN_RUN_MODE: "auto" };
    const [owner, first, second] = [9, 10, 11].map((index) => stage.wallet(index));
    await transfer(stage.requester, { to: owner.address as Hex, amount: con("100") });
    const signer = await startSigner([owner, first, second].map(({ privateKey }) => privateKey));
    const stake = (operator, ...words: string[]) =>
      run(
        [
          ...["stake", ...words, "--yes", "--signer", signer.url, "--signer-account", operator.address],
          ...["--wallet-signer", signer.url, "--wallet-account", owner.address],
        ],
        env,
      );
    const refusal = /MAY_BE_SWITCHED_OFF.*conun-worker join URL.*--stays-on/s;
    try {
      expect((await run(["init", "--owner", owner.address], env)).err).to.match(refusal);
      expect(existsSync(join(home, "keystores"))).to.equal(false);
      expect((await stake(first, "setup", "10")).err).to.match(refusal);
      expect(signer.asked).not.to.include("eth_signTransaction");
      expect((await stake(first, "setup", "10", "--stays-on")).out).to.match(/staked +10 CON/);
      expect((await stake(first, "setup", "20")).out).to.match(/staked +20 CON/);
      await stake(second, "defender", first.address);
      expect((await stake(second, "setup", "10")).out).to.match(/staked +30 CON/);
      expect((await run(["init", "--signer", signer.url, "--signer-account", second.address], env)).err).to.contain(
        "join a fleet instead of staking",
      );
    } finally {
      await signer.stop();
    }
  });

  it("works with keys that external signers have: the operator's and the owner's", async () => {
    const [owner, operator] = [stage.wallet(7), stage.wallet(8)];
    await transfer(stage.requester, { to: owner.address as Hex, amount: con("100") });
    const signers = await Promise.all([owner, operator].map(({ privateKey }) => startSigner([privateKey])));
    const [ownerUrl = "", operatorUrl = ""] = signers.map(({ url }) => url);
    try {
      const theirs = ["--signer", operatorUrl, "--state-dir", join(folder, "signed")];
      const setup = await run(["stake", "setup", "100", ...theirs, "--wallet-signer", ownerUrl, "--yes"]);
      expect(setup.code, setup.err).to.equal(0);
      expect(setup.out).to.include(operator.address);
      expect(signers[0]?.asked).to.include("eth_signTransaction");
      expect(signers[1]?.asked).to.include("eth_signTypedData");
      const { checks } = (await json("doctor", ...theirs)) as { checks: { name: string; detail: string }[] };
      expect(checks.find(({ name }) => name === "key")?.detail).to.include(operator.address);
      expect(await json("init", ...theirs)).to.include({ madeKey: false, operator: operator.address });
    } finally {
      await Promise.all(signers.map((signer) => signer.stop()));
    }
  });

  it("turns containers on and off, and `doctor` says why they cannot run", async () => {
    const allow = (pool: string) => ["containers", "allow", "--pool", pool, "--requester", OWNER];
    expect((await run(allow("lab"))).err).to.include("takes a pool's number");
    expect(await json(...allow("3"))).to.deep.include({ pools: [3], requesters: [OWNER.toLowerCase()] });
    const { out } = await run(["doctor"], { CONUN_CONTAINERS_PODMAN: join(folder, "no-podman") });
    expect(out).to.match(/^fail {2}containers: .*podman.*\n +-> Install Podman/im);
    expect(await json("containers", "off")).to.deep.include({ pools: [], requesters: [] });
  });

  it("offers a folder and withdraws it, but none that is missing or holds the key", async () => {
    const data = import.meta.dirname;
    expect(await json("containers", "mount", `genomes=${data}`)).to.deep.include({ mounts: [`genomes=${data}`] });
    for (const [mount, message] of [
      [`../x=${data}`, "must be like genomes="],
      [`x=${join(folder, "absent")}`, "There is no folder"],
      [`x=${folder}`, "holds the worker's own"],
    ])
      expect((await run(["containers", "mount", mount])).err).to.include(message);
    expect(await json("containers", "unmount", "genomes")).to.deep.include({ mounts: [] });
  });

  it("refuses a key that others can read", async function () {
    if (process.platform === "win32") this.skip();
    chmodSync(join(folder, "password"), 0o644);
    const { code, err } = await run(["init", "--owner", OWNER]);
    chmodSync(join(folder, "password"), 0o600);
    expect(code).to.equal(10);
    expect(err).to.match(/EXPOSED/);
  });
});
