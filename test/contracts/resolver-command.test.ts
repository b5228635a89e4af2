import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Address, Deployment } from "@conun/contracts";
import { getAccount, toUnits, writeContract } from "@conun/sdk";
import { expect } from "chai";
import { JsonRpcProvider } from "ethers";
import { type NextStep, nextOverturnStep, nextStep } from "../../scripts/contracts/resolver.ts";
import { run } from "../../scripts/lib/run.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { refuteBySilence } from "../../sdk/test/dispute/lib/opponents.ts";
import { BOND, GameStage } from "../../sdk/test/dispute/lib/stage.ts";
import { DEVELOPMENT_KEY } from "./lib/key.ts";

const NOTICE = 90 * 86_400;

describe("contracts:resolver, for a resolver that has refuted a right result", function () {
  this.timeout(120_000);
  let stage: GameStage;
  let provider: JsonRpcProvider;
  let deployment: Deployment;
  let resolver: Address;
  let folder: string;

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "conun-resolver-"));
    stage = await GameStage.start();
    provider = new JsonRpcProvider(stage.anvil.url, undefined, { staticNetwork: true, cacheTimeout: -1 });
    deployment = stage.deployment as Deployment;
    resolver = deployment.disputeGame as Address;
    writeFileSync(join(folder, "deployment.json"), JSON.stringify(deployment));
    await refuteBySilence(stage, await stage.reveal({ tasks: [{ turns: 3, value: 5 }] }));
  });
  after(async () => {
    provider?.destroy();
    await stage?.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  /** Exit code and output of the command, which sends. */
  async function decide(what: string, ...slashes: string[]): Promise<string> {
    const command = ["--conditions=conun-source", at("scripts", "contracts-resolver.ts"), what, resolver, ...slashes];
    const where = ["--network", "public", "--deployment", join(folder, "deployment.json"), "--send"];
    const env = { CONUN_RPC_URL: stage.anvil.url, CONUN_DEPLOYER_KEY: DEVELOPMENT_KEY };
    const { code, stdout, stderr } = await run(process.execPath, [...command, ...where], { env });
    return `${code} ${stdout}${stderr}`;
  }
  async function disable(): Promise<void> {
    const proposer = await provider.getSigner();
    for (;;) {
      const next = await nextStep(provider, deployment, "disable", resolver);
      if (!("data" in next)) return;
      await (await proposer.sendTransaction({ to: deployment.timelock, data: next.data })).wait();
    }
  }
  const said = (step: Promise<NextStep>) => step.then(JSON.stringify, (error: Error) => error.message);

  it("overturns the slash once the resolver is disabled, and dismisses it after its notice", async () => {
    const { client } = await stage.worker();
    const staked = async () => (await getAccount(client, { owner: client.address as Address })).stake;
    const slashed = await staked();
    expect(await decide("overturn", "1")).to.match(/^0 proposed by 0x/);
    expect(await said(nextOverturnStep(provider, deployment, resolver, [1n]))).to.include("has to be disabled first");
    await disable();
    expect(await decide("overturn", "1")).to.match(/^0 carried out by 0x/);
    await writeContract(client, "market", "restore", [1n], {});
    expect((await staked()) - slashed).to.equal(toUnits(BOND));
    expect(await said(nextOverturnStep(provider, deployment, resolver, [1n]))).to.include("has carried it out");

    expect(await said(nextStep(provider, deployment, "dismiss", resolver))).to.include(
      "may judge what was begun until",
    );
    await stage.pass(NOTICE);
    expect(await decide("dismiss")).to.match(/^0 proposed by 0x/);
    expect(await decide("dismiss")).to.match(/^0 carried out by 0x/);
    expect(await said(nextStep(provider, deployment, "dismiss", resolver))).to.include("it is disabled");
  });
});
