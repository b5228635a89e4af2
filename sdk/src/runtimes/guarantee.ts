import { decodeExtension } from "../protocol/extension.ts";
import type { JobSpec } from "../protocol/market.ts";
import { NOBODY } from "../protocol/primitives.ts";
import type { ProgramTraits } from "./runtime.ts";

/** Why a job's results can be believed, and who can read its data. See docs/concepts/trust-model.md. */
export interface Guarantee {
  readonly kind: "fraud-proof" | "votes" | "pool";
  readonly isPrivate: boolean;
  /** One sentence about `kind`. */
  readonly verification: string;
  /** One sentence about `isPrivate`. */
  readonly privacy: string;
}

const VERIFICATION = {
  "fraud-proof": "Fraud proofs: anyone who recomputes a wrong result can refute it on chain.",
  votes: "Votes: a result is accepted when enough workers agree on it, and cannot be refuted afterwards.",
  pool: "Trust in the pool: results are spot-checked, but a wrong one cannot be refuted on chain and is still paid.",
} as const;

const PRIVACY = {
  private: "Private: only you and the pool's members can read the program, inputs and outputs.",
  public: "Public: anyone who reaches the network can read the program, inputs and outputs.",
} as const;

/** Whether a specification leaves room for a container job or a private one. Any other job is public WebAssembly. */
export const mayRestOnPool = (spec: JobSpec): boolean => spec.resolver === NOBODY && decodeExtension(spec).pool !== 0;

/** The guarantee of a job. For one that is posted, `job.guarantee()` looks its program up. */
export function guaranteeOf(
  { resolver }: Pick<JobSpec, "resolver">,
  { isDeterministic, isPrivate = false }: Pick<ProgramTraits, "isDeterministic"> & { isPrivate?: boolean | undefined },
): Guarantee {
  const kind = isPrivate || !isDeterministic ? "pool" : resolver === NOBODY ? "votes" : "fraud-proof";
  return { kind, isPrivate, verification: VERIFICATION[kind], privacy: PRIVACY[isPrivate ? "private" : "public"] };
}
