import type { Deployment } from "@conun/contracts";
import { succeeds, type Upgrade, upgradeId, withUpgrades } from "@conun/contracts/internal";
import { concat, id, toBeHex } from "ethers";
import { postJson } from "../rpc/post.ts";
import { parseAnswer } from "../rpc/transport.ts";
import { type Report, WAIT_MS } from "./survey.ts";

/** Whether the timelock has executed an upgrade, according to one validator's chain. */
async function isExecuted(url: string, timelock: string, upgrade: Upgrade, signal: AbortSignal): Promise<boolean> {
  const data = concat([id("isOperationDone(bytes32)").slice(0, 10), upgradeId(upgrade)]);
  const question = { id: 1, jsonrpc: "2.0", method: "eth_call", params: [{ to: timelock, data }, "latest"] };
  const posted = await postJson(`${url}/rpc`, JSON.stringify(question), signal).catch(() => undefined);
  return parseAnswer(posted?.text ?? "")?.result === toBeHex(1, 32);
}

/**
 * The deployment after the upgrades that validators announce. An announcement only says what to ask: an upgrade counts
 * if the chains of `needed` validators show that the timelock has executed it.
 *
 * @throws The signal's reason.
 */
export async function followUpgrades(
  deployment: Deployment,
  reports: readonly Pick<Report, "url" | "upgrades">[],
  needed: number,
  signal: AbortSignal | undefined,
): Promise<Deployment> {
  const announced = reports.flatMap(({ upgrades }) => upgrades.find((one) => succeeds(one, deployment)) ?? []);
  for (const upgrade of new Map(announced.map((one) => [upgradeId(one), one])).values()) {
    const enough = new AbortController();
    const ends = AbortSignal.any([enough.signal, AbortSignal.timeout(WAIT_MS.first), ...(signal ? [signal] : [])]);
    let confirmations = 0;
    await Promise.all(
      reports.map(async ({ url }) => {
        if ((await isExecuted(url, deployment.timelock, upgrade, ends)) && ++confirmations >= needed) enough.abort();
      }),
    );
    signal?.throwIfAborted();
    if (enough.signal.aborted) return followUpgrades(withUpgrades(deployment, [upgrade]), reports, needed, signal);
  }
  return deployment;
}
