import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Deployment } from "@conun/contracts";
import { parseDeployment } from "@conun/contracts/internal";
import { expect } from "chai";
import { type RunResult, run } from "../../../scripts/lib/run.ts";
import { at } from "../../../scripts/lib/workspace.ts";
import { type Anvil, startAnvil } from "../../lib/anvil.ts";
import { DEVELOPMENT_KEY } from "./key.ts";

export const SEPOLIA = 11155111;
export const ID = `rehearsal-${process.pid}`;

export interface Rehearsal extends AsyncDisposable {
  readonly anvil: Anvil;
  readonly folder: string;
  readonly deployment: Deployment;
  /** Runs a file of scripts/ with the deployer's key. */
  script(name: string, ...args: string[]): Promise<RunResult>;
  check(...args: string[]): Promise<RunResult>;
}

/** Deploys with `contracts:deploy` to a local chain that has a public network's chain id. */
export async function rehearse(): Promise<Rehearsal> {
  await using started = new AsyncDisposableStack();
  const folder = mkdtempSync(join(tmpdir(), "conun-rehearsal-"));
  for (const path of [folder, at("ignition", "deployments", ID)]) {
    started.defer(() => rmSync(path, { recursive: true, force: true }));
  }
  const anvil = await startAnvil("--chain-id", String(SEPOLIA));
  started.defer(() => anvil.stop());
  const script = (name: string, ...args: string[]): Promise<RunResult> =>
    run(process.execPath, ["--conditions=conun-source", at("scripts", name), ...args], {
      env: {
        CONUN_RPC_URL: anvil.url,
        CONUN_DEPLOYER_KEY: DEVELOPMENT_KEY,
        HARDHAT_IGNITION_CONFIRM_DEPLOYMENT: "false",
      },
    });
  const check = (...args: string[]): Promise<RunResult> =>
    script("contracts-check.ts", "--rpc", anvil.url, "--deployment", join(folder, "deployment.json"), ...args);

  const result = await script(
    "contracts-deploy.ts",
    "--network",
    "public",
    "--id",
    ID,
    "--out",
    join(folder, "deployment.json"),
  );
  expect(result.code, result.stdout + result.stderr).to.equal(0);
  const deployment = parseDeployment(JSON.parse(readFileSync(join(folder, "deployment.json"), "utf8")));
  const all = started.move();
  return { anvil, folder, deployment, script, check, [Symbol.asyncDispose]: () => all.disposeAsync() };
}
