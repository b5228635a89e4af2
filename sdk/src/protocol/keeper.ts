import type { JobSpec } from "./market.ts";
import { type Address, address, type Hex, ZERO_HASH } from "./primitives.ts";

/** Who keeps a job's outputs, and signs the receipts on which its results are paid; undefined if it names nobody. */
export function keeperOf({ extension }: Pick<JobSpec, "extension">): Address | undefined {
  return extension === ZERO_HASH ? undefined : address(`0x${extension.slice(-40)}`, "extension");
}

/** The `extension` of a specification that names a keeper, or nobody. */
export function keeperExtension(keeper: Address | undefined): Hex {
  return `0x${(keeper ?? "0x").slice(2).toLowerCase().padStart(64, "0")}`;
}
