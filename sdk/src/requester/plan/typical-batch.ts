import type { Client } from "../../client/client.ts";
import { NOBODY, ZERO_HASH } from "../../protocol/primitives.ts";
import { isProvable, PROVABLE_STEPS } from "../../protocol/slots.ts";
import { ORDINARY_STEPS } from "../../protocol/speeds.ts";
import type { TypicalBatch } from "../../protocol/stake-needs.ts";
import { viewChain } from "./chain-view.ts";
import { allowsEarly } from "./early.ts";
import { expectedWindow } from "./judge.ts";
import { AMPLE_PRICE, type ChainView, planJob } from "./plan.ts";
import { planPrices } from "./prices.ts";

const TYPICAL_JOB = { taskCount: 100_000, taskSeconds: 10 } as const;

/** What stake recommendations go by. */
export function typicalBatch(chain: ChainView): TypicalBatch {
  const { taskCount, taskSeconds: seconds } = TYPICAL_JOB;
  const steps = BigInt(seconds) * ORDINARY_STEPS;
  const measured = { tasks: 1, meanSteps: steps, maxSteps: steps, seconds, cut: false };
  const work = { programId: ZERO_HASH, tasksRoot: ZERO_HASH, manifestDigest: ZERO_HASH, taskCount, measured };
  // `conun job map` posts smaller jobs of such tasks early where it can, which gives them the highest bond.
  const isEarly = allowsEarly({ postEarly: "starter" }, chain) && planPrices({}, chain.quote).stepPrice <= AMPLE_PRICE;
  const options = isEarly ? { batchSize: 1, limits: { steps: PROVABLE_STEPS } } : {};
  const spec = planJob(options, work, chain, { requester: NOBODY, salt: ZERO_HASH });
  return {
    bond: spec.bond,
    threadSeconds: spec.batchSize * seconds,
    windowSeconds: expectedWindow({ spec, measured }),
    isOptimistic: isProvable(spec),
  };
}

/** The same at the network's present prices and load. */
export const getTypicalBatch = async (client: Client, signal?: AbortSignal): Promise<TypicalBatch> =>
  typicalBatch(await viewChain(client, { signal }));
