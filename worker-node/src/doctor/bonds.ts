import { roughAmount, roughCon } from "@conun/cli-kit/internal";
import { type Client, fromUnits, getAllotment, getAllotmentOf, type Hex } from "@conun/sdk";
import { min, stakeToReserve } from "@conun/sdk/internal";
import type { LoadedConfig } from "../config/load.ts";
import { readWorkload, reservedFor, workloadText } from "../simulate/workload.ts";
import { riskLimit } from "../strategy/exposure.ts";
import { type CheckResult, warn } from "./check.ts";

/** Warns of stake that holds no default batch, or too few for a coordinator's nodes. */
export async function bonds(
  loaded: LoadedConfig,
  client: Client,
  operator: Hex,
  signal: AbortSignal,
): Promise<CheckResult[]> {
  const allocatedTo = async (market: Hex | undefined): Promise<bigint> => {
    const allotmentId = market === undefined ? 0 : await getAllotmentOf(client, { operator, market, signal });
    return allotmentId === 0 ? 0n : fromUnits((await getAllotment(client, { allotmentId, signal })).units);
  };
  const votes = await allocatedTo(client.deployment.market);
  const proofs = await allocatedTo(client.deployment.disputeGame);
  const workload = await readWorkload(client, loaded, signal);
  const { isOptimistic, bond } = workload.batch;
  const allocated = isOptimistic ? proofs : votes;
  const limit = loaded.config.stake.riskLimit;
  const usable = min(allocated, riskLimit(limit, votes + proofs) ?? allocated);
  const reserved = reservedFor(workload);
  // A missing allocation has its own check.
  if (allocated === 0n || usable >= (workload.nodeThreads ? reserved : bond)) return [];
  const amount = roughAmount(limit === "half" ? stakeToReserve(reserved) : reserved, "up");
  const todo =
    usable === limit
      ? "Raise stake.max_at_risk."
      : `The owner can raise the allocation: conun-worker stake allocate ${operator} ${amount} --for ${isOptimistic ? "proofs" : "votes"}.`;
  return [
    warn("stake", `only ${roughCon(usable, "down")} can be reserved at a time`, `${workloadText(workload)} ${todo}`),
  ];
}
