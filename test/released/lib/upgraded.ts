import type { Deployment } from "@conun/contracts";
import { withUpgrades } from "@conun/contracts/internal";
import { deployUpgrade, upgradeDecision } from "@conun/contracts/internal/deploy";
import { JsonRpcProvider } from "ethers";

/** Upgrades the market of a development chain, whose first account governs it without delay. */
export async function upgraded(url: string, deployment: Deployment): Promise<Deployment> {
  const provider = new JsonRpcProvider(url, undefined, { cacheTimeout: -1, batchMaxCount: 1, pollingInterval: 50 });
  try {
    const governor = await provider.getSigner(0);
    const upgrade = await deployUpgrade(governor, deployment, { pollingMs: 20 });
    const decision = upgradeDecision(upgrade);
    for (const data of [decision.schedule(0), decision.execute]) {
      await (await governor.sendTransaction({ to: deployment.timelock, data })).wait();
    }
    return withUpgrades(deployment, [upgrade]);
  } finally {
    provider.destroy();
  }
}
