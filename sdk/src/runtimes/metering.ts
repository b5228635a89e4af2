// How a job's steps convert to time, for those who have not posted it: docs/reference/private-networks.md, "How usage is counted".
import { isPrivate } from "../private/spec.ts";
import type { JobSpec } from "../protocol/market.ts";
import { REFERENCE_PRICE } from "../protocol/network-prices.ts";
import { ordinaryPrice, speedOfPrice } from "../protocol/speeds.ts";
import { CONTAINER_STEPS_PER_SECOND } from "./container-program.ts";
import { WASM_TRAITS } from "./describe.ts";
import { mayRestOnPool } from "./guarantee.ts";
import { timedStepPrice } from "./price.ts";
import type { ProgramTraits } from "./runtime.ts";

/** How fast a task's steps count, and what it occupies meanwhile. */
export interface Metering {
  readonly isContainer: boolean;
  readonly stepsPerSecond: number;
  readonly threads: number;
  readonly gpus: number;
  /** False only where steps count time and the program's resources are known. */
  readonly isEstimate: boolean;
}

/** A default price is within this factor of the reference price. */
const PRICE_RANGE = 2n;

/** Whether a job may be a container whose program anybody can read. Only then does `meteringOf` need its traits. */
export const mayBePublicContainer = (spec: JobSpec): boolean => mayRestOnPool(spec) && !isPrivate(spec);

/**
 * @param traits Undefined if the program cannot be read. A default price then tells the kind of job and a container's
 *   threads, among which a GPU counts as `GPU_THREADS`.
 * @returns Undefined if neither the program nor the price tells.
 */
export function meteringOf(
  spec: JobSpec,
  traits: ProgramTraits | undefined,
  reference: bigint = REFERENCE_PRICE,
): Metering | undefined {
  if (traits?.stepsPerSecond !== undefined) {
    const { threads, gpus } = traits.resources;
    return { isContainer: true, stepsPerSecond: traits.stepsPerSecond, threads, gpus, isEstimate: false };
  }
  const price = spec.maxStepPrice;
  const ordinary = ordinaryPrice(price);
  const isWasmPrice = ordinary >= reference / PRICE_RANGE && ordinary <= reference * PRICE_RANGE;
  if (traits !== undefined || !mayRestOnPool(spec) || isWasmPrice) {
    return { isContainer: false, stepsPerSecond: speedOfPrice(price), threads: 1, gpus: 0, isEstimate: true };
  }
  const perThread = timedStepPrice(reference, WASM_TRAITS.resources, CONTAINER_STEPS_PER_SECOND);
  if (price === 0n || perThread === 0n || price % perThread !== 0n) return undefined;
  const threads = Number(price / perThread);
  return { isContainer: true, stepsPerSecond: CONTAINER_STEPS_PER_SECOND, threads, gpus: 0, isEstimate: true };
}
