import { type Deployment, disputeGameAbi, jobMarketAbi, workerRegistryAbi } from "@conun/contracts";
import type { FullParameters } from "@conun/contracts/internal/deploy";
import type { Provider } from "ethers";
import { type Comparison, reader } from "./differences.ts";
import { resolverStanding } from "./resolver.ts";

/** Compares the game's parameters and ties to the other contracts, and notes whether jobs can name it. */
export async function checkResolver(
  compare: Comparison,
  provider: Provider,
  deployment: Deployment,
  parameters: FullParameters,
): Promise<void> {
  const { disputeGame, market, machine, registry } = deployment;
  if (disputeGame === undefined) return;
  const game = reader(provider, disputeGame, disputeGameAbi);
  await compare.getters("game", game, { market, machine });
  compare.fields("game parameter", parameters.gameParameters, await game("parameters"));
  const entrusted = await reader(provider, registry, workerRegistryAbi)("entrustedTo", disputeGame);
  compare.equal("game's allocations entrusted to", market, entrusted);
  const status = Number(await reader(provider, market, jobMarketAbi)("resolverStatus", disputeGame));
  compare.notes.push(await resolverStanding(provider, deployment, disputeGame, status));
}
