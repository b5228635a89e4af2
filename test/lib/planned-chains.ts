import { parametersOf } from "@conun/contracts/internal/deploy";
import { coinsPerConOf, REFERENCE_PRICE } from "../../sdk/src/protocol/network-prices.ts";
import { NOBODY, ZERO_HASH } from "../../sdk/src/protocol/primitives.ts";
import { ORDINARY_STEPS } from "../../sdk/src/protocol/speeds.ts";
import type { GasTariff } from "../../sdk/src/protocol/worker-costs.ts";
import type { Measurement } from "../../sdk/src/requester/local/measure.ts";
import type { EstimateOptions } from "../../sdk/src/requester/options.ts";
import type { ChainView } from "../../sdk/src/requester/plan/plan.ts";
import { planWithCost } from "../../sdk/src/requester/plan/work.ts";
import type { ProgramTraits } from "../../sdk/src/runtimes/runtime.ts";

/** Base's minimum base fee, which is its usual one. */
export const BASE_GAS: GasTariff = {
  gasPrice: 5_000_000n,
  wordGas: 22_100n,
  coinsPerCon: coinsPerConOf(8453, undefined) as bigint,
};

function viewOf(network: keyof typeof parametersOf, gas: GasTariff): ChainView {
  const { terms, chainParameters } = parametersOf[network];
  return {
    terms: { ...terms, expiryFloor: BigInt(terms.expiryFloor), number: 1 },
    parameters: chainParameters,
    now: 1_800_000_000,
    resolver: `0x${"ab".repeat(20)}`,
    quote: { stepPrice: REFERENCE_PRICE, source: "reference", gas },
  };
}

/** What the planner sees with the shipped parameters. */
export const BASE: ChainView = viewOf("baseSepolia", BASE_GAS);
export const OWN: ChainView = viewOf("own", { ...BASE_GAS, gasPrice: 1_000_000n, coinsPerCon: 10n ** 18n });

export function tasksOf(seconds: number, speed = Number(ORDINARY_STEPS)): Measurement {
  const steps = BigInt(Math.round(seconds * speed));
  return { tasks: 9, meanSteps: steps, maxSteps: steps, seconds, speed, cut: false };
}

/** Plans a WebAssembly job. */
export function planOn(chain: ChainView, taskCount: number, measured: Measurement, options: EstimateOptions = {}) {
  const traits = { isDeterministic: true } as ProgramTraits;
  const work = { programId: ZERO_HASH, tasksRoot: ZERO_HASH, manifestDigest: ZERO_HASH, taskCount, measured, traits };
  return planWithCost(options, work, chain, { requester: NOBODY, salt: ZERO_HASH });
}
