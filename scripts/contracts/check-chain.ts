import { type Deployment, disputeGameAbi } from "@conun/contracts";
import { type GasParameters, measureGas } from "@conun/contracts/deploy";
import { type FullParameters, whyUnfit } from "@conun/contracts/internal/deploy";
import type { EIP1193Provider } from "@nomicfoundation/ignition-core";
import { isError, type JsonRpcApiProvider } from "ethers";
import { type Comparison, reader } from "./differences.ts";

/** The gas that the game was deployed with; undefined where no contract of today's tells it. */
export async function deployedGas(
  provider: JsonRpcApiProvider,
  { disputeGame }: Deployment,
): Promise<GasParameters | undefined> {
  if (disputeGame === undefined) return undefined;
  try {
    const told = (await reader(provider, disputeGame, disputeGameAbi)("gasParameters")) as { toObject(): object };
    const numbers = Object.entries(told.toObject()).map(([name, value]) => [name, Number(value)]);
    return Object.fromEntries(numbers) as GasParameters;
  } catch (error) {
    if (isError(error, "CALL_EXCEPTION") || isError(error, "BAD_DATA")) return undefined;
    throw error;
  }
}

/** Compares a deployment with the rules that its chain has today: an upgrade may have made moves dearer. */
export async function checkChain(
  compare: Comparison,
  provider: JsonRpcApiProvider,
  { gasParameters }: FullParameters,
  deployed: GasParameters | undefined,
): Promise<void> {
  const node: EIP1193Provider = { request: ({ method, params = [] }) => provider.send(method, params as unknown[]) };
  const unfit = await whyUnfit(node);
  compare.holds("chain", unfit === undefined, "one on which CONUN works", `another. ${unfit}`);
  if (deployed === undefined) return;
  if (gasParameters !== undefined) compare.fields("gas parameter", gasParameters, deployed);
  for (const [name, needed] of Object.entries(await measureGas(node))) {
    const found = deployed[name as keyof GasParameters];
    compare.holds(`gas parameter ${name} by the chain's rules`, found >= needed, `at least ${needed}`, String(found));
  }
}
