import type { JobSpec } from "./market.ts";
import { type Address, address, type Hex, ZERO_HASH } from "./primitives.ts";

/** Workers ask for each of their results at each look, and a checksum takes a hash. */
const keepers = new WeakMap<object, Address>();

/** Who keeps a job's outputs, and signs the receipts on which its results are paid; undefined if it names nobody. */
export function keeperOf(spec: Pick<JobSpec, "extension">): Address | undefined {
  if (spec.extension === ZERO_HASH) return undefined;
  const keeper = keepers.get(spec) ?? address(`0x${spec.extension.slice(-40)}`, "extension");
  keepers.set(spec, keeper);
  return keeper;
}

/** The `extension` of a specification that names a keeper, or nobody. */
export function keeperExtension(keeper: Address | undefined): Hex {
  return `0x${(keeper ?? "0x").slice(2).toLowerCase().padStart(64, "0")}`;
}
