import { decodeExtension, encodeExtension } from "./extension.ts";
import type { JobSpec } from "./market.ts";
import type { Address, Hex } from "./primitives.ts";

/** Who keeps a job's outputs, and signs the receipts on which its results are paid; undefined if it names nobody. */
export const keeperOf = (spec: Pick<JobSpec, "extension">): Address | undefined => decodeExtension(spec).attester;

/** The `extension` of a specification of version 1 that names a keeper, or nobody. */
export const keeperExtension = (keeper: Address | undefined): Hex => encodeExtension({ attester: keeper });
