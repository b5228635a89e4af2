// Upgrades a deployment to this release's market through the timelock, one step at a time: `pnpm contracts:upgrade
// --network NAME [--deployment FILE] [--record FILE] [--out FILE] [--send]`. With --send it deploys the new contracts and
// writes them to the record, by default ignition/deployments/upgrade-<market>.json. Given that file, it verifies them and
// prints the timelock's next transaction, which --send sends. Once that is executed, it writes the new deployment.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { parseArgs } from "node:util";
import { type Deployment, jobMarketAbi } from "@conun/contracts";
import { decodeUpgrade, encodeUpgrade, upgradeCalls, withUpgrades } from "@conun/contracts/internal";
import { deployUpgrade, isUpToDate, upgradeDecision, upgradeFault } from "@conun/contracts/internal/deploy";
import type { BrowserProvider } from "ethers";
import { reader } from "./contracts/differences.ts";
import { publish } from "./contracts/ignite.ts";
import { nextStepOf, STATUS } from "./contracts/resolver.ts";
import { STEP_OPTIONS, tellNext, withDeployment } from "./contracts/steps.ts";
import { main } from "./lib/main.ts";
import { at } from "./lib/workspace.ts";

const say = (line: string): boolean => process.stdout.write(`${line}\n`);

/** The record: the upgrade once it is deployed, and until then the transactions that were sent. */
interface Recorded {
  readonly upgrade?: string;
  readonly sent?: readonly string[];
}

async function deploy(
  provider: BrowserProvider,
  deployment: Deployment,
  file: string,
  sent: readonly string[],
): Promise<void> {
  mkdirSync(dirname(file), { recursive: true });
  const write = (record: Recorded): void => writeFileSync(file, `${JSON.stringify(record, undefined, 2)}\n`);
  const upgrade = await deployUpgrade(await provider.getSigner(), deployment, {
    sent,
    onSent: (sent) => write({ sent }),
  });
  write({ upgrade: encodeUpgrade(upgrade) });
  say(`deployed the market ${upgrade.market}; publish ${file}, so that others can verify it`);
}

await main(async () => {
  const text = { type: "string" } as const;
  const { values } = parseArgs({ options: { ...STEP_OPTIONS, record: text, out: text } });
  await withDeployment(values, async (provider, deployment) => {
    if (await isUpToDate(provider, deployment)) return void say("nothing to do: the market has this release's code");
    const file = values.record ?? at("ignition", "deployments", `upgrade-${deployment.market}.json`);
    const record: Recorded = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
    const recorded = decodeUpgrade(record.upgrade);
    if (recorded === undefined) {
      if (record.upgrade !== undefined) throw new Error(`${file} does not hold an upgrade`);
      if (!values.send) return void say("the new contracts are not deployed yet: run this with --send");
      await deploy(provider, deployment, file, record.sent ?? []);
      return void say("run this again for the timelock's next transaction");
    }
    // Not by the operation's id: a governor schedules the same calls with a salt of its own.
    const status = await reader(provider, recorded.market, jobMarketAbi)("resolverStatus", recorded.disputeGame);
    const isExecuted = Number(status) === STATUS.added;
    const fault = await upgradeFault(provider, deployment, recorded);
    if (fault !== undefined) throw new Error(`the upgrade in ${file} cannot be verified: ${fault}`);
    say(`verified: the market ${recorded.market} has this release's code and the current parameters`);
    if (isExecuted) {
      const written = publish(withUpgrades(deployment, [recorded]), values.out);
      return void say(`executed, and written to ${written}; owners of workers now run: conun-worker stake move`);
    }
    const next = await nextStepOf(provider, deployment.timelock, upgradeDecision(recorded));
    if (deployment.governor !== undefined && next.step === "schedule") {
      say(`calls for a proposal, if the governor has taken over:\n${JSON.stringify(upgradeCalls(recorded))}`);
    }
    await tellNext(provider, deployment.timelock, next, values.send);
  });
}, 2);
