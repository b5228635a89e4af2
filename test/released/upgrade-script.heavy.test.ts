import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { con, toUnits, transfer } from "@conun/sdk";
import { Conun, developmentSigner, filePassword, writeKeystore } from "@conun/sdk/node";
import { createStorageService } from "@conun/storage-node";
import { expect } from "chai";
import { run } from "../../scripts/lib/run.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { DEVELOPMENT_KEY } from "../contracts/lib/key.ts";
import { mixed, mixer, mixerInput, readMixed } from "../lib/programs.ts";
import { until } from "../lib/until.ts";
import { PASSWORD_FILE, WorkerProcess } from "../lib/worker.ts";
import { fixtureOf, resumeChain } from "./lib/fixtures.ts";

const { path, facts } = fixtureOf("c4cdf50f", "payments");

describe("contracts:upgrade, on the contracts that c4cdf50f deployed", function () {
  this.timeout(120_000);

  it("upgrades step by step, and a running worker follows after `stake move`", async () => {
    await using stack = new AsyncDisposableStack();
    const folder = mkdtempSync(join(tmpdir(), "conun-upgrade-"));
    stack.defer(() => rmSync(folder, { recursive: true, force: true }));
    const chain = stack.adopt(await resumeChain(join(path, "payments-chain.br"), facts.time), (one) => one.stop());
    const storage = stack.adopt(createStorageService({ dataDir: null, httpPort: 0, keeper: true }), (one) =>
      one.stop(),
    );
    await storage.start();
    const connect = async (deployment) =>
      stack.use(
        await Conun.connect({ rpc: chain.url, deployment, storage: storage.url, signer: developmentSigner(0) }),
      );
    const [owner, operator] = [developmentSigner(7), developmentSigner(8)];
    await transfer((await connect(facts.deployment)).client, { to: owner.address, amount: con("100") });
    const settings = { name: "worker", owner, operator, rpc: chain.url, deployment: facts.deployment };
    const worker = stack.adopt(await WorkerProcess.create(folder, settings, "password"), (one) => one.stop());
    const [file, password, wallet] = ["deployment.json", PASSWORD_FILE, "wallet.json"].map((name) =>
      join(folder, "worker", name),
    );
    await writeKeystore(wallet, owner.privateKey, [filePassword(password)], { scryptN: 4096 });

    const env = { CONUN_DATA_DIR: join(folder, "data"), CONUN_CONFIG_DIR: join(folder, "config") };
    const node = async (script, words, more = {}) => {
      const { code, stdout, stderr } = await run(
        process.execPath,
        ["--conditions=conun-source", at(script), ...words],
        { env: { ...env, ...more } },
      );
      expect(code, stderr).to.equal(0);
      return stdout;
    };
    const asOwner = ["--config", join(folder, "worker.toml"), "--wallet", wallet, "--wallet-password-file", password];
    const stake = async (...words) =>
      JSON.parse(await node("worker-node/src/main.ts", ["stake", ...words, ...asOwner, "--yes", "--output", "json"]));
    const files = ["--deployment", file, "--out", file, "--record", join(folder, "upgrade.json")];
    const step = (...words) =>
      node("scripts/contracts-upgrade.ts", ["--network", "public", ...files, ...words], {
        CONUN_RPC_URL: chain.url,
        CONUN_DEPLOYER_KEY: DEVELOPMENT_KEY,
      });

    await stake("setup", "100");
    await worker.start();
    expect(await step("--send")).to.include("deployed the market");
    expect(await step("--send"))
      .to.include("verified")
      .and.include("proposed by");
    expect(await step("--send")).to.include("carried out by");
    expect(await step()).to.include("executed, and written");
    const deployment = JSON.parse(readFileSync(file, "utf8"));
    expect(deployment.previous.map(({ market }) => market)).to.deep.equal([facts.deployment.market]);

    const context = () => worker.log;
    await until("the worker tells its owner", () => worker.log.includes("conun-worker stake move"), {
      context,
      seconds: 60,
    });
    const { scopes } = await stake("move");
    const half = `${toUnits(con("50"))}`;
    expect(scopes.map(({ address, allottedUnits }) => [address, allottedUnits])).to.deep.equal([
      [deployment.market, half],
      [deployment.disputeGame, half],
    ]);
    await until("the worker switches", () => worker.log.includes("switching to the new one"), { context, seconds: 60 });
    const job = await (await connect(deployment)).map(mixer, [mixerInput(1000, 1)], { budget: con("5"), auditRate: 0 });
    const results = await Array.fromAsync(job.results());
    expect(results.map(({ output }) => readMixed(output))).to.deep.equal([mixed(1000, 1)]);
    expect((await job.settle()).spent > 0n).to.equal(true);
  });
});
